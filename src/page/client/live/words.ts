import { elsewhereCode, finishedCode, kickedCode, kickedForGoodCode } from './protocol.ts'
import type { Command, Result } from './protocol.ts'
import { named } from './refusals.ts'
import { sumOf } from './results.ts'
import type { State } from './state.ts'
import { t } from './texts.ts'

/** Describes a command to the user. */
export function wordsOf(command: Command, { people }: State): string {
  if (command.type === 'message') return command.message
  if (command.type === 'newpoll') return t('commands.newpoll', { question: command.question })
  if (command.type === 'kick') return t('commands.kick', { name: people.get(command.user)?.name ?? '' })
  if (command.type === 'vote') return t('commands.vote', named(command))
  const { type } = command
  if (type === 'open' || type === 'finish' || type === 'abortpoll') return t(`commands.${type}`)
  // All others are for assemblies.
  return t('commands.desk')
}

/**
 * Returns the heading and explanation for a final close code (src/meeting/model/disconnects.ts), or null for an unknown one.
 * Code 0 means that the user left.
 */
export function goneWords(code: number): readonly [words: string, more: string] | null {
  const told: Record<number, [words: string, more: string]> = {
    0: [t('gone.left'), t('gone.leftMore')],
    4500: [t('gone.refused'), t('gone.refusedMore')],
    [finishedCode]: [t('gone.over'), ''],
    4502: [t('gone.underWay'), ''],
    4503: [t('gone.early'), ''],
    [elsewhereCode]: [t('gone.elsewhere'), t('gone.elsewhereMore')],
    [kickedCode]: [t('gone.kicked'), t('gone.kickedMore')],
    [kickedForGoodCode]: [t('gone.kicked'), t('gone.kickedForGoodMore')],
    4506: [t('gone.deleted'), ''],
    4507: [t('gone.unreadable'), ''],
    4509: [t('gone.noProxy'), t('gone.noProxyMore')],
    4510: [t('gone.copy'), t('gone.copyMore')],
  }
  return told[code] ?? null
}

/** A person's display name; a proxy is named before the member they represent. */
export const nameOf = ({ name, proxy }: { name: string; proxy?: string }): string =>
  proxy === undefined ? name : t('proxyFor', { proxy, name })

/** How a poll ended, in one sentence. */
export function resultSentence({ answers, tally, ending }: Result): string {
  if (!tally) return t('endings.aborted')
  const all = sumOf(tally)
  const parts = answers.flatMap((answer, index) =>
    tally[index] === null ? [] : t('share', { answer, votes: tally[index] ?? 0 }),
  )
  return `${t('results', { n: all, parts: t.list(parts) })} ${t(`endings.${ending}`)}`
}
