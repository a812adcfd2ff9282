import type { ISql } from 'postgres'
import { groupLimits } from '../../secretariat/group-data.ts'
import { groupUses } from '../../meeting/api.ts'
import type { GroupData, Person } from '../data.ts'
import type { Actor } from '../../secretariat/keys/log.ts'
import { findGroup, groupsIn, type KnownGroup, namedGroups } from '../list/groups.ts'
import { limits } from '../list/remark.ts'
import type { Listed } from '../list/types.ts'
import { noGroup, Refusal } from '../refusal.ts'
import { giveKeys, isMemberOn, lockRoll, requireKnownMembers } from '../roll.ts'
import { renameChosenGroup } from './import-choices.ts'
import { today } from '../settings.ts'

/** The board comes first. Somebody who has left stays in a group unseen until `replaceMembers`, so that a wrong import can be undone. */
export const listGroups = (sql: ISql): Promise<GroupData[]> => sql<GroupData[]>`
  with present as materialized (select member_id from plenum.member where ${isMemberOn(sql, today(sql))}),
    uses as materialized (select distinct group_id, id, name from ${groupUses(sql)} u join membership_meeting on id = meeting_id where state = 0)
  select id, name, listed_as "listedAs", is_board "isBoard", to_json(array(select member_id from plenum.group_member where group_id = g.id
      intersect select member_id from present order by 1)) members,
    to_json(array(select name from uses where group_id = g.id::text order by id)) "usedBy"
  from plenum.member_group g order by not is_board, lower(name)`

export const readGroupNames = (sql: ISql): Promise<KnownGroup[]> =>
  sql<KnownGroup[]>`select id, name, listed_as "listedAs" from plenum.member_group`

export async function readBoardGroup(sql: ISql): Promise<{ id: number; name: string }> {
  const [board] = await sql<
    [{ id: number; name: string }]
  >`select id, name from plenum.member_group where is_board`
  return board
}

export const readBoard = async (sql: ISql): Promise<Person[]> =>
  await sql<Person[]>`
    select user_id id, fullname as name, number
    from plenum.group_member join plenum.member using (member_id) join membership_member on user_id = member_id
    where group_id = (select id from plenum.member_group where is_board) and ${isMemberOn(sql, today(sql))}
    order by fullname, user_id`

function tooManyGroups(): Refusal {
  const most = groupLimits.groups
  return new Refusal(409, 'tooManyGroups', `an association has at most ${most} groups`, { most })
}

/** A preview may show more groups than can be stored, as from a wrong column, but not more than a list can have rows. */
export function requirePlannableGroups(list: readonly Listed[]): void {
  const names = new Set<string>()
  for (const name of namedGroups(list)) if (names.add(name).size > limits.members) throw tooManyGroups()
}

async function requireLimits(tx: ISql): Promise<void> {
  const { groups, board } = groupLimits
  if ((await readGroupNames(tx)).length > groups) throw tooManyGroups()
  if ((await readBoard(tx)).length > board)
    throw new Refusal(409, 'board', `a board has at most ${board} members`)
}

type GroupChange = Readonly<{ name?: string; members?: number[]; isBoard?: true }>

/** Makes way for another board. An empty one that nothing names is deleted, as pages have never shown it. */
async function retireBoard(tx: ISql): Promise<void> {
  await tx`
    delete from plenum.member_group g where is_board and not exists (select from plenum.group_member where group_id = g.id)
      and not exists (select from ${groupUses(tx)} u where group_id = g.id::text)
      and not exists (select from plenum.seat where group_id = g.id)
      and not exists (select from plenum.organiser where group_id = g.id)
      and not exists (select from plenum.inherited_group where group_id = g.id)`
  await tx`update plenum.member_group set is_board = false where is_board`
}

/** The members of a group who have not left the association. */
export async function readPresentMembers(sql: ISql, group: number): Promise<number[]> {
  const rows = await sql<{ id: number }[]>`
    select member_id id from plenum.group_member join plenum.member using (member_id)
    where group_id = ${group} and ${isMemberOn(sql, today(sql))}`
  return rows.map(({ id }) => id)
}

/** Stores who a person says is in a group. Only those who stay keep their seats. The caller has locked the list. */
export async function replaceMembers(
  tx: ISql,
  group: number,
  members: readonly number[],
  organiser: Actor,
): Promise<void> {
  await tx`
    delete from plenum.seat where group_id = ${group} and member_id not in (
      select member_id from plenum.group_member where group_id = ${group} intersect select unnest(${members}::int[]))`
  const moved = await tx<{ id: number }[]>`
    with was as (select member_id from plenum.group_member where group_id = ${group}), will as (select unnest(${members}::int[])),
      gone as (
        delete from plenum.group_member where group_id = ${group} and member_id = any(array(table was except table will))
        returning member_id id),
      come as (
        insert into plenum.group_member (group_id, member_id)
        select ${group}, member_id from plenum.member where member_id = any(array(table will except table was))
        returning member_id id)
    table gone union all table come`
  await requireLimits(tx)
  await giveKeys(tx, organiser, { members: moved.map(({ id }) => id) })
}

/** Changes a group, or makes one if `group` is null, and returns its id. */
export async function storeGroup(
  tx: ISql,
  group: number | null,
  { name, members, isBoard }: GroupChange,
  organiser: Actor,
): Promise<number> {
  await lockRoll(tx)
  if (members) await requireKnownMembers(tx, members)
  const becomesBoard = isBoard && (await readBoardGroup(tx)).id !== group
  if (becomesBoard) await retireBoard(tx)
  const known = await readGroupNames(tx)
  const others = known.filter(({ id }) => id !== group)
  const former = known.find(({ id }) => id === group)?.name
  if (name && name !== former && findGroup(others, name))
    throw new Refusal(409, 'groupNameTaken', 'another group has this name')
  const [stored] = await tx<{ id: number }[]>`
    ${group === null ? tx`insert into plenum.member_group (name) values (${name ?? null})` : tx`update plenum.member_group set name = coalesce(${name ?? null}, name) where id = ${group}`}
    returning id`
  if (!stored) throw noGroup()
  if (becomesBoard) await tx`update plenum.member_group set is_board = true where id = ${stored.id}`
  if (name && former && name !== former) await renameChosenGroup(tx, former, name)
  const present = new Set(await readPresentMembers(tx, stored.id))
  // The present members are also given if only the name was changed.
  if (members && (new Set(members).size !== present.size || members.some((id) => !present.has(id)))) {
    await replaceMembers(tx, stored.id, members, organiser)
  } else {
    await requireLimits(tx)
    await giveKeys(tx, organiser, { members: [] })
  }
  return stored.id
}

export async function storeBoard(tx: ISql, members: number[], organiser: Actor): Promise<void> {
  await lockRoll(tx)
  await storeGroup(tx, (await readBoardGroup(tx)).id, { members }, organiser)
}

export async function deleteGroup(tx: ISql, group: number): Promise<void> {
  await lockRoll(tx)
  const known = (await listGroups(tx)).find(({ id }) => id === group)
  if (!known) throw noGroup()
  if (known.isBoard) throw new Refusal(409, 'boardStays', 'the board can be emptied, but not deleted')
  const titles = known.usedBy.join(', ')
  if (titles !== '')
    throw new Refusal(409, 'groupInUse', `these have not opened, and name the group: ${titles}`, { titles })
  await tx`delete from plenum.member_group where id = ${group}`
}

export type Regrouped = Readonly<{ id: number; groups?: string | null | undefined }>

/** Puts imported members into exactly these groups. A group that a list has made goes with its last member, unless it is in use or has seats. */
export async function storeListedGroups(tx: ISql, members: readonly Regrouped[]): Promise<void> {
  if (members.length === 0) return
  const pairs = members.flatMap(({ id, groups }) => groupsIn(groups).map((name) => ({ member_id: id, name })))
  await tx`
    insert into plenum.member_group (name, listed_as) select name, name
    from (select unnest(${[...new Set(pairs.map(({ name }) => name))]}::text[]) as name except select name from plenum.member_group) new`
  await tx`delete from plenum.group_member where member_id = any(${members.map(({ id }) => id)}::int[])`
  await tx`
    insert into plenum.group_member (group_id, member_id) select id, member_id
    from json_to_recordset(${JSON.stringify(pairs)}::text::json) p (member_id int, name text) join plenum.member_group using (name)`
  await tx`
    delete from plenum.member_group g where listed_as is not null and not is_board
      and not exists (select from plenum.seat where group_id = g.id)
      and not exists (select from plenum.group_member where group_id = g.id)
      and not exists (select from ${groupUses(tx)} u where group_id = g.id::text)`
  await requireLimits(tx)
}
