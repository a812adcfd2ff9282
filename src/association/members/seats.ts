// Stores the offices and terms of a group's members. No rule of voting or of the minutes reads them.

import type { ISql } from 'postgres'
import type { Actor } from '../../secretariat/keys/log.ts'
import { noGroup, noMember } from '../refusal.ts'
import { isMemberOn, lockRoll } from '../roll.ts'
import { today } from '../settings.ts'
import { storeGroup } from './groups.ts'
import type { NamedGroup, Seat, SeatFields } from './seat-data.ts'

export const readNamedGroups = (sql: ISql): Promise<NamedGroup[]> =>
  sql<
    NamedGroup[]
  >`select id, name, is_board "isBoard" from plenum.member_group order by not is_board, lower(name)`

export async function requireGroup(sql: ISql, group: number): Promise<NamedGroup> {
  const known = (await readNamedGroups(sql)).find(({ id }) => id === group)
  if (!known) throw noGroup()
  return known
}

/** A row for each of a group's present members, offices first. Without a group: the seats of all groups that have an entry. */
export const readSeats = (sql: ISql, group?: number): Promise<Seat[]> => sql<Seat[]>`
  select group_id "group", member_id member, fullname as name, coalesce(office, '') office,
    to_char(held_since, 'YYYY-MM-DD') since, due_year due,
    (select id from membership_meeting where id = elected_in) "electedIn"
  from plenum.group_member ${group === undefined ? sql`` : sql`left`} join plenum.seat using (group_id, member_id)
    join plenum.member using (member_id) join membership_member on user_id = member_id
  where ${isMemberOn(sql, today(sql))} and ${group === undefined ? sql`true` : sql`group_id = ${group}`}
  order by lower(office), fullname, member_id`

/** A seat without `electedIn` keeps the election that it has. */
export type SeatChanges = Readonly<{
  seats: readonly (SeatFields & { member: number; electedIn?: number | null })[]
  leaving: readonly number[]
}>

/** Puts the members of `seats` into the group, and takes those who are `leaving` out. All others stay as they are. */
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
  const rows = await tx<
    { id: number }[]
  >`select member_id id from plenum.group_member where group_id = ${group}`
  const before = new Set(rows.map(({ id }) => id))
  // A seat that was hidden belongs to an earlier time in the group.
  const ended = [...leaving, ...seated.filter((id) => !before.has(id))]
  await tx`delete from plenum.seat where group_id = ${group} and member_id = any(${ended}::int[])`
  await tx`
    insert into plenum.seat as s (group_id, member_id, office, held_since, due_year, elected_in)
    select ${group}, member, nullif(office, ''), since, due, "electedIn"
    from json_to_recordset(${JSON.stringify(seats)}::text::json) g (member int, office text, since date, due int, "electedIn" int)
    on conflict (member_id, group_id) do update set office = excluded.office, held_since = excluded.held_since,
      due_year = excluded.due_year, elected_in = coalesce(excluded.elected_in, s.elected_in)`
  if (seated.every((id) => before.has(id)) && !leaving.some((id) => before.has(id))) return
  const members = [...new Set([...before, ...seated])].filter((id) => !leaving.includes(id))
  await storeGroup(tx, group, { members }, organiser)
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
