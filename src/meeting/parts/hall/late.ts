// A check-in that leaves somebody no way to vote in the running question counts from the next one. Otherwise it would
// cancel their vote in advance or their proxy's, and raise the number of those present.

import type { Millis } from '../../../hub/telling.ts'
import { both, type Change } from '../../model/change.ts'
import type { MemberId } from '../../model/member.ts'
import { type Poll, questionOf } from '../../model/poll.ts'
import type { InAssembly, Meeting } from '../../model/view.ts'
import { boundTo, hallVoteOf } from '../../voting/ledger.ts'
import { revokeOnJoin } from '../../voting/mandate.ts'
import { takesPaper } from '../../voting/right.ts'
import { changeVote } from './count.ts'
import type { Way } from './data.ts'

export const cameLate = (poll: Poll | null, person: MemberId): boolean =>
  poll?.hall?.late?.includes(person) === true

const canVoteBy = (poll: Poll, way: Way): boolean =>
  !poll.isPastDeadline && (way !== 'paper' || takesPaper(poll))

/** Whether this check-in would count only from the next question. */
export function isTooLate({ poll, assembly }: InAssembly, person: MemberId, way: Way, now: Millis): boolean {
  const question = questionOf(poll)
  if (!question || question.manner || boundTo(question.ledger, person).length > 0) return false
  // Whoever was there before the deadline has had their chance.
  return now >= question.endsAt ? !assembly.parts.hall.has(person) : !canVoteBy(question, way)
}

/** Null if the running question knows this already. */
export function markLate({ poll }: InAssembly, person: MemberId): Change | null {
  if (!poll || cameLate(poll, person)) return null
  return changeVote(poll.id, { ...hallVoteOf(poll), late: [...(poll.hall?.late ?? []), person] })
}

/** Lets in the latecomers who can vote after all, by another way or with more time. Null if there are none. */
export function admitLate(meeting: InAssembly): Change | null {
  const { poll, assembly } = meeting
  const late = poll?.hall?.late ?? []
  const admitted = late.filter((person) => {
    const way = assembly.parts.hall.get(person)
    return poll && way && canVoteBy(poll, way)
  })
  if (!poll || admitted.length === 0) return null
  const vote = { ...hallVoteOf(poll), late: late.filter((person) => !admitted.includes(person)) }
  const [unmarked, revoked] = [changeVote(poll.id, vote, [], admitted), revokeOnJoin(meeting, admitted)]
  return revoked ? both(unmarked, revoked) : unmarked
}

/** At a question's end, ends the proxies that the arrival of its latecomers would have ended. */
export const revokeForLate = (meeting: Meeting, poll: Poll): Change | null =>
  revokeOnJoin(meeting, poll.hall?.late?.filter((one) => meeting.assembly?.parts.hall.has(one)) ?? [])
