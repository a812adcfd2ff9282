import { elsewhereCode, finishedCode, kickedCode, kickedForGoodCode } from './protocol.ts'
import type { Command } from './protocol.ts'
import type { State } from './state.ts'
import type { Texts } from './texts/texts.ts'

/** Describes a command to the user. */
export function wordsOf(command: Command, { people }: State, { commands }: Texts): string {
  if (command.type === 'message') return commands.message(command.message)
  if (command.type === 'newpoll') return commands.newpoll(command.question)
  if (command.type === 'kick') return commands.kick(people.get(command.user)?.name ?? '')
  const { type } = command
  if (type === 'vote' || type === 'open' || type === 'finish' || type === 'abortpoll') return commands[type]
  // All others are for assemblies.
  return commands.desk
}

/**
 * Returns the heading and explanation for a final close code (src/meeting/disconnects.ts), or null for an unknown one.
 * Code 0 means that the user left.
 */
export function goneWords(code: number, { gone }: Texts): readonly [words: string, more: string] | null {
  const told: Record<number, [words: string, more: string]> = {
    0: [gone.left, gone.leftMore],
    4500: [gone.refused, gone.refusedMore],
    [finishedCode]: [gone.over, ''],
    4502: [gone.underWay, ''],
    4503: [gone.early, ''],
    [elsewhereCode]: [gone.elsewhere, gone.elsewhereMore],
    [kickedCode]: [gone.kicked, gone.kickedMore],
    [kickedForGoodCode]: [gone.kicked, gone.kickedForGoodMore],
    4506: [gone.deleted, ''],
    4507: [gone.unreadable, ''],
    4509: [gone.noProxy, gone.noProxyMore],
  }
  return told[code] ?? null
}

/** A person's display name; a proxy is named before the member they represent. */
export const nameOf = ({ name, proxy }: { name: string; proxy?: string }, texts: Texts): string =>
  proxy === undefined ? name : texts.proxyFor(proxy, name)
