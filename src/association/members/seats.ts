// Stores the offices and terms of a group's members. No rule of voting or of the minutes reads them.

import type { ISql } from 'postgres'
import type { Actor } from '../../secretariat/keys/log.ts'
import { noGroup, noMember, Refusal } from '../refusal.ts'
import { isMemberOn, lockRoll } from '../roll.ts'
import { today } from '../settings.ts'
import { readPresentMembers, replaceMembers } from './groups.ts'
import { includesOffice, type NamedGroup, officesIn, type Seat, type SeatFields } from './seat-data.ts'

export const readNamedGroups = (sql: ISql): Promise<NamedGroup[]> =>
  sql<
    NamedGroup[]
  >`select id, name, is_board "isBoard" from plenum.member_group order by not is_board, lower(name)`

export async function requireGroup(sql: ISql, group: number): Promise<NamedGroup> {
  const known = (await readNamedGroups(sql)).find(({ id }) => id === group)
  if (!known) throw noGroup()
  return known
}

/** For each group, all offices that it has had, in the order in which they were first entered. */
async function readOffices(sql: ISql): Promise<Map<number, string[]>> {
  const groups = await sql<
    { id: number; offices: string[] }[]
  >`select id, to_json(offices) offices from plenum.member_group`
  return new Map(groups.map(({ id, offices }) => [id, offices]))
}

async function noteOffices(tx: ISql, group: number, seats: readonly SeatFields[]): Promise<void> {
  const known = (await readOffices(tx)).get(group) ?? []
  const offices = new Set([...known, ...seats.flatMap(({ office }) => officesIn(office))])
  if (offices.size > known.length)
    await tx`update plenum.member_group set offices = ${[...offices]}::text[] where id = ${group}`
}

/** A row for each of a group's present members, in the order of their offices. Without a group: the seats of all groups that have an entry. */
export async function readSeats(sql: ISql, group?: number): Promise<Seat[]> {
  const seats = await sql<Seat[]>`
    select group_id "group", member_id member, fullname as name, coalesce(office, '') office,
      to_char(held_since, 'YYYY-MM-DD') since, due_year due,
      (select id from membership_meeting where id = elected_in) "electedIn"
    from plenum.group_member ${group === undefined ? sql`` : sql`left`} join plenum.seat using (group_id, member_id)
      join plenum.member using (member_id) join membership_member on user_id = member_id
    where ${isMemberOn(sql, today(sql))} and ${group === undefined ? sql`true` : sql`group_id = ${group}`}
    order by fullname, member_id`
  const offices = await readOffices(sql)
  const placeOf = (seat: Seat): number => {
    const held = officesIn(seat.office)
    const place = offices.get(seat.group)?.findIndex((office) => includesOffice(held, office)) ?? -1
    return place === -1 ? Number.MAX_SAFE_INTEGER : place
  }
  return seats
    .map((seat) => ({ seat, place: placeOf(seat) }))
    .sort((one, other) => one.place - other.place)
    .map(({ seat }) => seat)
}

/** A seat counts as soon as it is stored. A day that is stored already passes, as the form after an election cannot change it. */
async function refuseDaysAhead(tx: ISql, group: number, seats: SeatChanges['seats']): Promise<void> {
  const ahead = await tx`
    select from json_to_recordset(${JSON.stringify(seats)}::text::json) g (member int, since date)
      left join plenum.seat on group_id = ${group} and member_id = member
    where since > ${today(tx)} and since is distinct from held_since`
  if (ahead.count > 0)
    throw new Refusal(400, 'sinceAhead', 'since lies in the future: enter a seat once it has begun')
}

/** Whether one of `seats` gets an office in which somebody who has left is still stored. */
async function takesLeaversOffice(
  tx: ISql,
  group: number,
  seats: SeatChanges['seats'],
  present: readonly number[],
): Promise<boolean> {
  const stored = await tx<{ member: number; office: string }[]>`
    select member_id member, office from plenum.seat where group_id = ${group} and office is not null`
  const left = stored.flatMap(({ member, office }) => (present.includes(member) ? [] : officesIn(office)))
  return seats.some(({ member, office }) => {
    const held = officesIn(stored.find((one) => one.member === member)?.office ?? '')
    return officesIn(office).some((one) => includesOffice(left, one) && !includesOffice(held, one))
  })
}

/** A seat without `electedIn` keeps the election that it has. */
export type SeatChanges = Readonly<{
  seats: readonly (SeatFields & { member: number; electedIn?: number | null })[]
  leaving: readonly number[]
}>

/** Puts the members of `seats` into the group, and takes those who are `leaving` out. All other present members stay as they are. */
export async function storeSeats(
  tx: ISql,
  group: number,
  { seats, leaving }: SeatChanges,
  organiser: Actor,
): Promise<void> {
  await lockRoll(tx)
  await requireGroup(tx, group)
  const seated = seats.map(({ member }) => member)
  const known = await tx`select from plenum.member where member_id = any(${seated}::int[])`
  if (known.count < seated.length) throw noMember()
  await refuseDaysAhead(tx, group, seats)
  const present = await readPresentMembers(tx, group)
  const [{ moves }] = await tx<[{ moves: boolean }]>`
    select not ${seated}::int[] <@ ids or ${leaving}::int[] && ids moves
    from (select array(select member_id from plenum.group_member where group_id = ${group}) ids) stored`
  const members = [...present, ...seated].filter((id) => !leaving.includes(id))
  if (moves || (await takesLeaversOffice(tx, group, seats, present)))
    await replaceMembers(tx, group, members, organiser)
  await tx`
    insert into plenum.seat as s (group_id, member_id, office, held_since, due_year, elected_in)
    select ${group}, member, nullif(office, ''), since, due, "electedIn"
    from json_to_recordset(${JSON.stringify(seats)}::text::json) g (member int, office text, since date, due int, "electedIn" int)
    on conflict (member_id, group_id) do update set office = excluded.office, held_since = excluded.held_since,
      due_year = excluded.due_year, elected_in = coalesce(excluded.elected_in, s.elected_in)`
  await noteOffices(tx, group, seats)
}

/** The record that stays gets the seats of the one that is given up, where it has none of its own. */
export async function copySeats(tx: ISql, from: number, to: number): Promise<void> {
  await tx`
    insert into plenum.seat as s (group_id, member_id, office, held_since, due_year, elected_in)
    select group_id, ${to}, office, held_since, due_year, elected_in from plenum.seat where member_id = ${from}
    on conflict (member_id, group_id) do update set office = coalesce(s.office, excluded.office),
      held_since = coalesce(s.held_since, excluded.held_since), due_year = coalesce(s.due_year, excluded.due_year),
      elected_in = coalesce(s.elected_in, excluded.elected_in)`
}
