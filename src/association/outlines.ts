// What other systems learn of a meeting or vote, by the API and by webhooks. It has no link, voter or count.

import type { ISql, PendingQuery, Row } from 'postgres'
import { groupOfMeeting } from '../access/group-scope.ts'
import { bodyOf, isConvened } from '../meeting/api.ts'

export type MeetingOutline = Readonly<{
  id: number
  kind: 'meeting' | 'vote'
  title: string
  state: string
  opens: string
  until: string | null
  zone: string
  group: string | null
  isForAll: boolean
  isPractice: boolean
}>

/** SQL for whether meeting `m` is for all members. A run-off always has a list of names, so its first round decides. */
export const isForAll = (sql: ISql): PendingQuery<Row[]> => sql`(
  with recursive rounds(id) as (
    select m.id::bigint union select run_off_of::bigint from plenum.long_vote join rounds on meeting_id = rounds.id)
  select bool_or(allmembers) from membership_meeting join rounds using (id))`

/** SQL for whether anybody but its chairs was invited to a meeting, or came with an account, which needs no invitation. */
export const hasReachedMembers = (
  sql: ISql,
  meeting: () => PendingQuery<Row[]>,
): PendingQuery<Row[]> => sql`(${isConvened(sql, meeting())}
  or exists (select from plenum.stay came join plenum.member using (member_id) where meeting_id = ${meeting()} and account is not null
    and member_id not in (select member_id from membership_meeting_meetingadmins where meeting_id = came.meeting_id)))`

/** SQL for whether meeting `m` was opened although only its chairs knew of it. */
export const isPractice = (
  sql: ISql,
): PendingQuery<Row[]> => sql`(m.state > 0 and not ${hasReachedMembers(sql, () => sql`m.id`)}
  and not exists (select from plenum.long_vote where meeting_id = m.id)
  and not exists (select from plenum.details where meeting_id = m.id and at_table))`

type OutlineRow = Omit<MeetingOutline, 'opens' | 'until'> & { opens: Date; until: Date | null }

/** The meeting that was made last comes first. */
export async function readOutlines(sql: ISql, ids: number[]): Promise<MeetingOutline[]> {
  const rows = await sql<OutlineRow[]>`
    select m.id, case when l.phase is null then 'meeting' else 'vote' end kind, m.name title,
      case when l.ending = 'calledOff' then 'calledOff' when l.phase is not null then l.phase
        when m.state = 0 then 'waiting' when m.state = 1 then 'open' else 'over' end state,
      coalesce(l.opened_at, m.dateandtime) opens, l.until, coalesce(d.timezone, 'UTC') zone,
      coalesce(${bodyOf(sql, sql`m.id`)}, (select name from plenum.member_group where id = ${groupOfMeeting(sql, sql`m.id`)})) "group",
      ${isForAll(sql)} "isForAll", ${isPractice(sql)} "isPractice"
    from membership_meeting m left join plenum.long_vote l on l.meeting_id = m.id left join plenum.details d on d.meeting_id = m.id
    where m.id = any(${ids}::int[]) order by m.id desc`
  return rows.map((row) => ({
    ...row,
    opens: row.opens.toISOString(),
    until: row.until?.toISOString() ?? null,
  }))
}
