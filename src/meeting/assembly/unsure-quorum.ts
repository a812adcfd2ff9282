// After a secret count, those who are not connected stay attendees for a while. Without a count nobody is asked about
// them, so no declaration or assent may rest on that.

import { isRejection, type Rejection } from '../../hub/rejection.ts'
import { refuse } from '../model/rejections.ts'
import type { Attendee, Meeting } from '../model/view.ts'
import { isHeldAfterCount } from '../parts/ballot/hidden-connections.ts'
import { hasArrived } from '../voting/census.ts'
import { votesByConnection } from '../voting/sleepers.ts'
import { countAssembly } from './state.ts'

const maxNamed = 10

/** The order in which they went could be that of their ballots. */
const heldVoters = (meeting: Meeting): Attendee[] =>
  Array.from(meeting.awaited.away)
    .filter((id) => isHeldAfterCount(meeting, id) && votesByConnection(meeting, id))
    .sort((one, other) => one - other)
    .flatMap((id) => meeting.attendees.get(id) ?? [])
    .filter(hasArrived)

/** A copy of a meeting between two votes, as it would be if these had departed. */
export function without(meeting: Meeting, people: readonly Attendee[]): Meeting {
  const attendees = new Map(meeting.attendees)
  for (const { id } of people) attendees.delete(id)
  const { assembly } = meeting
  const copy: Meeting = {
    ...meeting,
    attendees,
    ...(assembly && { assembly: { ...assembly, counting: new Set(), untold: new Set() } }),
  }
  countAssembly(copy, 0)
  return copy
}

/** Those who are not connected, if the meeting has its quorum only with them. */
export function unsureQuorum(meeting: Meeting): Attendee[] {
  const held = !meeting.poll && meeting.assembly?.census?.quorate ? heldVoters(meeting) : []
  return held.length > 0 && !without(meeting, held).assembly?.census?.quorate ? held : []
}

/** For a question that has its quorum, which may be its own. `put` puts it to a meeting, and insists on that quorum. */
export function unsureQuorumRefusal(meeting: Meeting, put: (to: Meeting) => object): Rejection | null {
  const held = heldVoters(meeting)
  if (held.length === 0) return null
  const otherwise = put(without(meeting, held))
  if (!isRejection(otherwise) || !otherwise.code?.startsWith('noQuorum')) return null
  const names = held.slice(0, maxNamed).map(({ name }) => name)
  return refuse('quorumUnsure', { names: [...names, ...(held.length > maxNamed ? ['…'] : [])].join(', ') })
}
