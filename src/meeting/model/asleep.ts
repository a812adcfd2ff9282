import * as v from 'valibot'
import type { MemberId } from './member.ts'
import type { Meeting } from './view.ts'
import { missing } from './rejections.ts'

// A page says when it is hidden, so that the chair can call its member. That decides nothing and is not stored: it
// lasts as long as the connection, and only the node that has the connection knows it.

export type Sleep = { type: 'sleep'; asleep: boolean }

export const SleepFields = v.object({ asleep: v.boolean(missing('asleep')) })

/** The attendees whose pages are asleep. `people` has the first few by name. */
export type Asleep = { count: number; people: { id: MemberId; name: string }[] }

type Sleeper = Readonly<{ member: MemberId; isAsleep: boolean; isScreen: boolean }>

const maxListed = 30

export function asleepIn({ attendees }: Meeting, clients: Iterable<Sleeper>): Asleep {
  const people = Array.from(clients).flatMap(({ member, isAsleep, isScreen }) => {
    const attendee = isAsleep && !isScreen && attendees.get(member)
    return attendee ? [{ id: member, name: attendee.name }] : []
  })
  return { count: people.length, people: people.slice(0, maxListed) }
}
