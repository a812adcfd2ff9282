// Until its opening, a meeting or vote stores the present members of each group that it names. So nothing that counts
// votes has to know about groups, and the opening fixes them with everything else.

import { isDeepStrictEqual } from 'node:util'
import type { ISql, PendingQuery, Row } from 'postgres'
import * as v from 'valibot'
import { groupOfMeeting } from '../../access/group-scope.ts'
import { type Group, groupLimits, type GroupTerms, withGroups } from '../../secretariat/group-data.ts'
import { isBoardsDischarge } from '../voting/item-kinds.ts'

/** All groups, each with those of its members who have a link to this meeting. */
export const readGroupsIn = (sql: ISql, meeting: number): Promise<Group[]> => sql<Group[]>`
  select id, name, to_json(array(select member_id from plenum.group_member where group_id = g.id
    intersect select member_id from membership_membermeetingkey where meeting_id = ${meeting} order by 1)) members
  from plenum.member_group g order by id`

/** SQL for the name of the group that a meeting or vote is for, as it was at the opening; null if it is for no group. */
export const bodyOf = (sql: ISql, meeting: PendingQuery<Row[]>): PendingQuery<Row[]> =>
  sql`(select name from plenum.meeting_group where meeting_id = ${meeting})`

/** SQL for whether a live meeting is for a group that lacks this member. Such a chair is no part of its quorum's base. */
export const isOutsideBody = (
  sql: ISql,
  meeting: number,
  member: PendingQuery<Row[]>,
): PendingQuery<Row[]> => sql`exists (
  select from plenum.meeting_group g where meeting_id = ${meeting} and not exists (select from plenum.long_vote where meeting_id = ${meeting})
    and group_id is not null and not exists (select from plenum.group_member where group_id = g.group_id and member_id = ${member}))`

/** SQL for a table of which meeting names which group. `group_id` is text, as a meeting's drafts are not checked. */
export const groupUses = (sql: ISql): PendingQuery<Row[]> => sql`(
  select meeting_id, group_id::text from plenum.meeting_group
  union all select meeting_id, terms #>> '{standingGroup,group}' from plenum.long_vote
  union all select meeting_id, unnest(array[draft #>> '{class,group}', draft #>> '{barredGroup,group}']) from plenum.item)`

const Ids = v.array(v.number())
const Readable = v.object({ barred: v.optional(Ids), barredGroup: v.optional(v.object({ members: Ids })) })

/**
 * Brings the questions and terms of an unopened meeting or vote in line with their groups. It stops at a question that
 * cannot hold so many members, and returns its title.
 */
export async function followGroups(tx: ISql, meeting: number): Promise<string | null> {
  await tx`
    update plenum.long_vote set terms = jsonb_set(terms, '{standingGroup,name}', to_jsonb(g.name)) from plenum.member_group g
    where meeting_id = ${meeting} and terms #>> '{standingGroup,group}' = g.id::text and terms #>> '{standingGroup,name}' <> g.name`
  const items = await tx<{ id: number; title: string; draft: GroupTerms; isLong: boolean }[]>`
    select id, title, draft, exists (select from plenum.long_vote where meeting_id = ${meeting}) "isLong" from plenum.item
    where meeting_id = ${meeting} and (draft ? 'barredGroup' or draft -> 'class' ? 'group')
      and exists (select from membership_meeting where id = ${meeting} and state = 0) for update`
  const groups = items.length > 0 ? await readGroupsIn(tx, meeting) : []
  for (const { id, title, draft, isLong } of items) {
    // oxlint-disable-next-line typescript/no-unsafe-never -- a stored draft may not be as its type says
    const present: GroupTerms = v.is(Readable, draft) ? withGroups(draft, groups) : draft
    if (isDeepStrictEqual(present, draft)) continue
    const [barred = 0, inClass = 0] = [present.barred?.length, present.class?.members?.length]
    if (barred > groupLimits.barred || (!isLong && inClass > groupLimits.classInMeeting)) return title
    await tx`update plenum.item set draft = ${JSON.stringify(present)}::text::jsonb where meeting_id = ${meeting} and id = ${id}`
  }
  return null
}

/** SQL for an array of those who are on the board now. */
export const presentBoard = (sql: ISql): PendingQuery<Row[]> => sql`array(
  select member_id from plenum.group_member where group_id = (select id from plenum.member_group where is_board))`

/** SQL for the members of the board who are invited to meeting `m`; null if there are none. Its opening fixes the board, and adds those who have lately left it. */
export const invitedBoard = (sql: ISql): PendingQuery<Row[]> => sql`(
  select jsonb_agg(member_id order by member_id) from membership_membermeetingkey
  where meeting_id = m.id
    and member_id = any(coalesce((select opened_board || former_board from plenum.assembly where meeting_id = m.id), ${presentBoard(sql)})))`

/** The titles of the meetings that have yet to discharge the board, and will bar whoever is on it by then. */
export async function readDischarging(sql: ISql): Promise<string[]> {
  const items = await sql<{ name: string; title: string }[]>`
    select m.name, i.title from plenum.item i join membership_meeting m on m.id = i.meeting_id
    where m.state < 2 and i.state in ('planned', 'now') and i.kind not in ('election', 'amendment')
      and not exists (select from plenum.assembly where meeting_id = m.id and opened_board is not null)
      and (m.state = 0 and i.draft #>> '{barredGroup,group}' = (select id::text from plenum.member_group where is_board)
        or i.draft -> 'barred' is null and not exists (select from plenum.long_vote where meeting_id = m.id))
    order by m.id`
  return [...new Set(items.flatMap(({ name, title }) => (isBoardsDischarge(title) ? name : [])))]
}

/** The ids of the groups that a meeting or vote names. */
export async function readUsedGroups(sql: ISql, meeting: number): Promise<number[]> {
  const uses = await sql<{ id: string }[]>`
    select group_id id from ${groupUses(sql)} u where meeting_id = ${meeting} and group_id is not null`
  return uses.map(({ id }) => Number(id))
}

/** The groups that a desk offers. A group's own organiser can reach its desks, so those offer only what is named already. */
export async function readOfferedGroups(sql: ISql, meeting: number): Promise<Group[]> {
  const all = await readGroupsIn(sql, meeting)
  const [own] =
    await sql`select from plenum.organiser where group_id = ${groupOfMeeting(sql, sql`${meeting}`)} limit 1`
  if (!own) return all
  const used = await readUsedGroups(sql, meeting)
  return all.filter(({ id }) => used.includes(id))
}

/** A question that names a group which its desk does not offer keeps its own list. Following the group would show who is in it. */
export async function withOfferedGroups<Item extends { draft: GroupTerms | null }>(
  sql: ISql,
  meeting: number,
  items: readonly Item[],
): Promise<Item[]> {
  const offered = (await readOfferedGroups(sql, meeting)).map(({ id }) => id)
  const hidden = await sql<
    { id: number }[]
  >`select id from plenum.member_group where id <> all(${offered}::int[])`
  const isHidden = (chosen?: { group?: number }): boolean =>
    hidden.some(({ id }) => String(id) === String(chosen?.group))
  return items.map((item) => ({
    ...item,
    draft: item.draft && {
      ...item.draft,
      ...(isHidden(item.draft.class) && { class: { ...item.draft.class, group: undefined } }),
      ...(isHidden(item.draft.barredGroup) && { barredGroup: undefined }),
    },
  }))
}

type SentList = Readonly<{ meeting: number; groups: number[] }>

/** The meetings and votes whose invitations have gone out and whose voters can still change, with the groups that each names. */
export const readSentLists = (sql: ISql): Promise<SentList[]> => sql<SentList[]>`
  select meeting_id::int meeting,
    to_json(array(select id from plenum.member_group
      where id::text in (select group_id from ${groupUses(sql)} u where u.meeting_id = y.meeting_id) order by id)) groups
  from plenum.assembly y where roll_fixed_at is null
    and meeting_id in (select id from membership_meeting where state = 0)
    and meeting_id in (select meeting_id from plenum.sent_plan where since = 'invitation') order by 1`
