import type { Millis } from '../../hub/telling.ts'
import { closingOf } from '../parts/ballot/state.ts'
import type { Meeting } from '../model/view.ts'
import type { Job } from './jobs.ts'

// In a cluster, a vote may wait for a takeover and reach the owner after the deadline, so the node that
// receives it marks whether it was in time. It counts as long as the poll has not ended, and the owner waits
// before ending the poll (`CatchUp`).

/** Marks a vote or ballots that this node has received before the deadline. */
export function markInTime(job: Job, meeting: Meeting | null, clock: () => Millis): Job {
  const poll = meeting?.poll
  // Ballots arrive without a connection, even at a node that has not seen the meeting, and cannot be cast
  // twice.
  if (job.type === 'cast') return !poll || clock() < closingOf(poll) ? { ...job, isInTime: true } : job
  if (job.type !== 'command' || job.command.type !== 'vote' || !poll || clock() >= poll.endsAt) return job
  return { ...job, command: { ...job.command, isInTime: true } }
}

/** A takeover may last this long. */
const takeoverMs = 15_000

/** Whether this is a vote that has to wait for an owner, because it might be too late to send it again. */
export function isUrgent(command: { type: string }, meeting: Meeting | null, now: Millis): boolean {
  const leftMs = (meeting?.poll?.endsAt ?? now) - now
  return command.type === 'vote' && leftMs > 0 && leftMs < takeoverMs
}
