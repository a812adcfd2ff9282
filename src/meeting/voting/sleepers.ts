// A locked phone loses its connection, but its member is still there. Every poll waits for
// such a member, until they return or a chair marks them as gone.

import type { Millis } from '../../hub/telling.ts'
import { both, type Change, change } from '../model/change.ts'
import type { MemberId } from '../model/member.ts'
import type { Poll } from '../model/poll.ts'
import type { Meeting } from '../model/view.ts'
import { arrivingMs } from '../model/arriving.ts'
import { hasArrived, peopleIn, standingOf } from './census.ts'
import { isSleeper, sleepersFor } from './right.ts'
import { isEntitled } from './roll.ts'

/** Records that no question has to wait for these people, until they connect again. */
export function stopAwaiting(meeting: Meeting, people: Iterable<MemberId>): Change {
  const members = Array.from(people).filter((person) => isSleeper(meeting, person))
  if (members.length === 0) return change({ lines: [] })
  return change({ lines: [], gone: members }, { type: 'gone', members })
}

/** The sleepers whose return the running question is waiting for. An open ballot box gives out no more papers. */
export function awaitedSleepers(meeting: Meeting, poll: Poll): MemberId[] {
  if ((poll.secret?.phase ?? 'papers') !== 'papers') return []
  const votes = Array.from(meeting.awaited.voters)
  return Array.from(new Set(votes.flatMap((member) => sleepersFor(meeting, poll, member))))
}

/** The members whose valid proxies a person holds. */
export const proxiesOf = ({ assembly }: Meeting, person: MemberId): MemberId[] =>
  assembly?.mandates.heldBy(person).filter((principal) => assembly.valid.has(principal)) ?? []

/** Whether somebody would bring a vote, their own or a proxy, and is not kept present by a check-in. */
export function votesByConnection(meeting: Meeting, person: MemberId): boolean {
  const { assembly } = meeting
  if (!assembly?.roll || assembly.parts.hall.has(person)) return false
  return isEntitled(assembly.roll, person) || proxiesOf(meeting, person).length > 0
}

/** The sleepers who would not count as present if a question were put now. */
export const sleepingVoters = (meeting: Meeting): MemberId[] =>
  [...meeting.departed.keys(), ...meeting.attendees.keys()].filter(
    (id) => isSleeper(meeting, id) && votesByConnection(meeting, id),
  )

/** These, and those who may have departed by the time that the chair puts the question. */
export const lostVoters = (meeting: Meeting): MemberId[] => [
  ...sleepingVoters(meeting),
  ...Array.from(meeting.awaited.away).filter(
    (person) => hasArrived(meeting.attendees.get(person)) && votesByConnection(meeting, person),
  ),
]

/** Those who looked at the page too long ago to be on their way. */
export const longAsleep = (meeting: Meeting, now: Millis): MemberId[] =>
  Array.from(meeting.departed.values())
    .filter(({ asleepSince = Infinity }) => asleepSince < now - arrivingMs)
    .map(({ id }) => id)

/** At the opening they are no sleepers, nor are those whose proxy's holder is here. */
export function forgetVisitors(meeting: Meeting, now: Millis): Change {
  const people = peopleIn(meeting)
  const represented = [...meeting.departed.keys()].filter((id) => typeof standingOf(people, id) === 'number')
  return stopAwaiting(meeting, new Set([...longAsleep(meeting, now), ...represented]))
}

/** Does that in the change which opens a meeting without rules. An assembly does it as its roll is fixed. */
export function withVisitorsForgotten(meeting: Meeting, made: Change, now: Millis): Change {
  const opens = made.facts.some((fact) => fact.type === 'stateChanged' && fact.state === 'open')
  return opens && !meeting.assembly ? both(made, forgetVisitors(meeting, now)) : made
}
