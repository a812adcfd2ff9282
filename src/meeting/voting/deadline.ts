// The deadline of a question counts only if the server was there to take votes until then. That of a plain poll never moves.

import type { Millis } from '../../hub/telling.ts'
import { type Change, changeOf } from '../model/change.ts'
import { type LineDraft, systemLine } from '../model/lines.ts'
import type { Poll } from '../model/poll.ts'

/** Pages try to reconnect at least every 15 seconds, so a deadline this soon after a restart is missed too. */
const reconnectMs = 20_000
/** A server that has not acted on a deadline for this long was suspended, or could not write. */
const unnoticedMs = 10_000
const afterOutageMs = 60_000

/** Whether a poll has a deadline that an outage would move. */
export const hasMovableDeadline = ({ kind, manner, secret, isTimeUp }: Poll): boolean =>
  kind !== 'plain' && !manner && !isTimeUp && secret?.phase !== 'closed'

/** Whether the deadline fell into an outage, and is about to be moved. Votes that come before that are in time. */
export function hasMissedDeadline(poll: Poll, now: Millis): boolean {
  const { endsAt, loadedAt = -Infinity } = poll
  return hasMovableDeadline(poll) && (endsAt < loadedAt + reconnectMs || endsAt + unnoticedMs < now)
}

/** Gives a poll this much time from `now` on. */
export function setDeadline(
  poll: Poll,
  now: Millis,
  { endsInMs, line, isLastCall }: { endsInMs: number; line: LineDraft; isLastCall?: boolean | undefined },
): Change {
  const minutes = (now + endsInMs - poll.endsAt) / 60_000
  const lastCall = isLastCall && { isLastCall }
  return changeOf(
    { lines: [line], assembly: { extension: { poll: poll.id, minutes, ...lastCall } } },
    { type: 'pollExtended', endsInMs, ...lastCall },
  )
}

export const resumeAfterOutage = (poll: Poll, now: Millis): Change =>
  setDeadline(poll, now, {
    endsInMs: afterOutageMs,
    line: systemLine('pollResumed', { number: poll.number }),
    isLastCall: poll.secret?.isLastCall,
  })

/** Stores that the deadline has passed while the hall is still counting, so that a later restart does not move it. */
export const noteTimeUp = ({ id }: Poll): Change =>
  changeOf({ lines: [], assembly: { timeUp: id } }, { type: 'timeUp' })
