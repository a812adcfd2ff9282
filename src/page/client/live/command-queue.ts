import * as commandQueue from '../kit/talk/command-queue.ts'
import type { FreshFor, Moment } from '../kit/talk/command-queue.ts'
import type { Command } from './protocol.ts'

export type Entry = commandQueue.Entry<Command>
export type CommandQueue = commandQueue.CommandQueue<Command>

/** A chair's lost command is resent without confirmation for this long. */
export const deskMs = 60_000

/** Queues a command. A vote replaces unsent votes for the same member. */
export function enqueue(queue: CommandQueue, id: string, command: Command, now: Moment): CommandQueue {
  const others =
    command.type === 'vote'
      ? queue.filter(
          (entry) =>
            entry.command.type !== 'vote' || entry.command.for !== command.for || entry.sentAt !== null,
        )
      : queue
  return commandQueue.enqueue(others, id, command, now)
}

/**
 * A vote that need not wait for those in flight, since they are for other members. A holder's phone may be locked before
 * the first is answered.
 */
export function furtherVote(queue: CommandQueue): Entry | null {
  const members = new Set<number | undefined>()
  for (const entry of queue) {
    const { command, onWire, asks, tries } = entry
    if (command.type !== 'vote' || members.has(command.for) || asks || tries > 0) return null
    if (!onWire) return entry
    members.add(command.for)
  }
  return null
}

/** Messages, votes, and the commands that pages send automatically in a secret vote. */
const lasting: readonly Command['type'][] = ['message', 'vote', 'paper', 'sealurn', 'countersign']

/** `rememberedMs` is how long the server remembers completed commands. */
export const freshFor =
  (rememberedMs: number): FreshFor<Command> =>
  (command) => {
    // Notes replace their item's whole text, so sending them late or twice does no harm.
    if ('notes' in command) return Infinity
    return lasting.includes(command.type) ? rememberedMs : Math.min(deskMs, rememberedMs)
  }

/**
 * Returns the unsent votes that are not for the current poll. Sent ones are kept: on a resend, the server says whether
 * it counted them.
 */
export function lateVotes(queue: CommandQueue, poll: number | null): Entry[] {
  return queue.filter(
    ({ command, sentAt, asks }) =>
      command.type === 'vote' && command.poll !== poll && (sentAt === null || asks),
  )
}

/** Returns the user's own single answer in a command, or null. */
export function givenBy(entry: Entry | undefined): { poll: number; answer: number } | null {
  const { command } = entry ?? {}
  if (command?.type !== 'vote' || command.for !== undefined || typeof command.vote !== 'number') return null
  return { poll: command.poll, answer: command.vote }
}
