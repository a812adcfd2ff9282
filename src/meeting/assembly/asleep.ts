import * as v from 'valibot'
import type { MemberId } from '../model/member.ts'
import type { Meeting } from '../model/view.ts'
import { missing } from '../model/rejections.ts'
import { hidesConnections } from '../parts/ballot/hidden-connections.ts'
import type { MissingPersons } from './data.ts'
import { personRows } from './missing.ts'
import { unsureQuorum } from './unsure-quorum.ts'
import { peopleIn, standingOf } from '../voting/census.ts'
import { lostVoters, proxiesOf } from '../voting/sleepers.ts'

// A page says when it is hidden, so that the chair can call its member. That decides nothing and is not stored: it
// lasts as long as the connection, and only the node that has the connection knows it.

export type Sleep = { type: 'sleep'; asleep: boolean }

export const SleepFields = v.object({ asleep: v.boolean(missing('asleep')) })

type Named = { id: MemberId; name: string }

/** `people` has the first few by name. */
type Listed = { count: number; people: Named[] }

/**
 * The attendees whose pages are asleep. `lost` has the voters who have lost the connection or are not back, and are not checked in.
 * `unsure` has those of them on whom the quorum depends just after a secret count.
 */
export type Asleep = Listed & { lost?: Listed & { persons: MissingPersons }; unsure?: Listed }

type Sleeper = Readonly<{ member: MemberId; isAsleep: boolean; isScreen: boolean }>

const maxListed = 30

/** The order of connections could tell in which order people voted. */
const listed = (people: readonly Named[]): Listed => ({
  count: people.length,
  people: people
    .toSorted((one, other) => one.id - other.id)
    .slice(0, maxListed)
    .map(({ id, name }) => ({ id, name })),
})

export function asleepIn(meeting: Meeting, clients: Iterable<Sleeper>): Asleep {
  if (hidesConnections(meeting)) return listed([])
  const { attendees, departed } = meeting
  const people = peopleIn(meeting)
  const hidden = Array.from(clients).flatMap(({ member, isAsleep, isScreen }) =>
    isAsleep && !isScreen && standingOf(people, member) === 'present' ? (attendees.get(member) ?? []) : [],
  )
  const lost = lostVoters(meeting).flatMap((id) => departed.get(id) ?? attendees.get(id) ?? [])
  // A vote on devices has its own list of the missing.
  const isOnDevices = meeting.poll !== null && !meeting.poll.manner
  if (lost.length === 0 || isOnDevices) return listed(hidden)
  const persons = personRows(meeting, new Map(lost.map(({ id }) => [id, proxiesOf(meeting, id).length])))
  const unsure = unsureQuorum(meeting)
  return {
    ...listed(hidden),
    lost: { ...listed(lost), persons },
    ...(unsure.length > 0 && { unsure: listed(unsure) }),
  }
}
