import * as commandQueue from '../kit/talk/command-queue.ts'
import type { FreshFor, Moment } from '../kit/talk/command-queue.ts'
import type { Command } from './protocol.ts'

export type Entry = commandQueue.Entry<Command>
export type CommandQueue = commandQueue.CommandQueue<Command>

/** A chair's lost command is resent without confirmation for this long. */
const deskMs = 60_000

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

/** Messages, votes, and the commands that pages send automatically in a secret vote. */
const lasting: readonly Command['type'][] = ['message', 'vote', 'paper', 'sealurn', 'countersign']

/** `rememberedMs`: for how long the server knows what it has done. */
export const freshFor =
  (rememberedMs: number): FreshFor<Command> =>
  ({ type }) =>
    lasting.includes(type) ? rememberedMs : Math.min(deskMs, rememberedMs)

/**
 * Votes that have come too late, now that this poll is under way, or none. One that was sent is not: the server knows
 * whether it has counted it, and says so when it gets it again.
 */
export function lateVotes(queue: CommandQueue, poll: number | null): Entry[] {
  return queue.filter(
    ({ command, sentAt, asks }) =>
      command.type === 'vote' && command.poll !== poll && (sentAt === null || asks),
  )
}

/** The answer that a command gives for oneself; null where it gives none, or marks several. */
export function givenBy(entry: Entry | undefined): { poll: number; answer: number } | null {
  const { command } = entry ?? {}
  if (command?.type !== 'vote' || command.for !== undefined || typeof command.vote !== 'number') return null
  return { poll: command.poll, answer: command.vote }
}
