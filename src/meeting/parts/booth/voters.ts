// The booth casts a vote online, in the name of the person for whom it acts. So the ledger knows nothing of it.

import type { MemberId } from '../../model/member.ts'
import { questionOf } from '../../model/poll.ts'
import { type InAssembly, subscriberOf } from '../../model/view.ts'
import { peopleIn } from '../../voting/census.ts'
import { boundTo } from '../../voting/ledger.ts'
import { rightTo } from '../../voting/right.ts'

/** Those who are checked in to vote at the booth. */
export const boothVoters = ({ assembly }: InAssembly): MemberId[] =>
  Array.from(assembly.parts.hall).flatMap(([member, way]) => (way === 'booth' ? [member] : []))

/** Whether somebody has a vote to cast or to change in the running question, once they are checked in for the booth. */
export function hasBoothVote(meeting: InAssembly, person: MemberId): boolean {
  const { rules, mandates, parts } = meeting.assembly
  const question = questionOf(meeting.poll)
  const { phase = null } = question?.secret ?? {}
  if (!question || question.manner || question.isPastDeadline || phase === 'closed') return false
  const late = question.hall?.late?.filter((one) => one !== person)
  const people = { ...peopleIn(meeting, question), hall: new Map(parts.hall).set(person, 'booth'), late }
  return [person, ...mandates.heldBy(person), ...boundTo(question.ledger, person)].some((member) => {
    const { state, voter, by } = rightTo(meeting, question, member, people)
    if (state === 'drawn' || state === 'cast') return by === person
    return (
      phase !== 'urn' && voter === person && (state === 'open' || (state === 'due' && rules.latecomersVote))
    )
  })
}

/** Whether the booth may cast this person's votes now. */
export const isAtBooth = ({ assembly: { parts } }: InAssembly, person: MemberId): boolean =>
  parts.booth.at === person && parts.hall.get(person) === 'booth'

/**
 * Whether the booth draws this person's secret papers. All are given out before the urn opens, so it cannot wait for
 * each voter to come. Whoever has a page of their own draws them there.
 */
export function drawsAtBooth(meeting: InAssembly, person: MemberId): boolean {
  const attendee = meeting.attendees.get(person)
  const isConnected = attendee !== undefined && subscriberOf(attendee) !== null
  return isAtBooth(meeting, person) || (meeting.assembly.parts.hall.get(person) === 'booth' && !isConnected)
}
