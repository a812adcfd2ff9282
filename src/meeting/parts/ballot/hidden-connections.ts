// A page sends its ballots when its phone is locked, and again when it wakes. So the time at which a voter's connection
// ends or returns would tell which ballot is theirs (docs/secrecy.md, Locked phones).

import type { Millis } from '../../../hub/telling.ts'
import type { MemberId } from '../../model/member.ts'
import type { Meeting } from '../../model/view.ts'
import { boundTo } from '../../voting/ledger.ts'

/** Whether nothing may be logged, stored or shown of lost connections and returns. */
export const hidesConnections = ({ poll }: Meeting): boolean =>
  poll?.secret !== undefined && poll.secret.phase !== 'papers'

/**
 * Whether an attendee stays until the vote ends, however long their connection is lost. That begins with their first
 * paper: if they departed then, their return to the open ballot box would be recorded.
 */
export function staysUntilCount(meeting: Meeting, person: MemberId): boolean {
  const { poll } = meeting
  if (!poll?.secret) return false
  return hidesConnections(meeting) || boundTo(poll.ledger, person).length > 0
}

/** A locked phone can keep its connection for a while, and a silent one is noticed after 75 seconds. */
export const hiddenAfterCountMs = 90_000

/** Whether a connection that is lost now may belong to a phone that was locked while the box was open. */
export const hidesLosses = (meeting: Meeting, now: Millis): boolean =>
  hidesConnections(meeting) || now < (meeting.hiddenUntil ?? -Infinity)

/** Whether somebody without a connection is an attendee only because a secret vote was just counted. */
export function isHeldAfterCount(meeting: Meeting, person: MemberId): boolean {
  const presence = meeting.attendees.get(person)?.presence
  const isHeld = presence?.type === 'away' && presence.until <= (meeting.hiddenUntil ?? -Infinity)
  return isHeld && !staysUntilCount(meeting, person)
}
