// Finds the votes that officers have given another way to be cast: by a check-in, or by handing out a link again.

import type { ISql, PendingQuery, Row } from 'postgres'
import type { Act } from '../../minutes/acts/data.ts'
import type { WeighedFacts } from '../../minutes/acts/effect.ts'
import { moment } from '../record.ts'

/** Compares who could cast each vote of a question with who could have without the check-ins. */
export async function readMovedVotes(
  sql: ISql,
  { meeting: { id }, attendance, opened }: WeighedFacts,
): Promise<Act[]> {
  if (!attendance.some(({ stays }) => stays.some(({ hall }) => hall))) return []
  const wasConnectedSince = (time: PendingQuery<Row[]>): PendingQuery<Row[]> => sql`exists (
    select from plenum.stay s where s.meeting_id = ${id} and s.member_id = c.member_id
      and s.came < p.ended_at and coalesce(s.went, 'infinity') > ${time})`
  const wasConnected = wasConnectedSince(sql`c.came`)
  // At the door, only an earlier connection tells a sleeping phone from a latecomer who has none.
  const wasSwitched = sql`exists (
    select from plenum.poll q where q.meeting_id = ${id} and c.came between q.opened_at and q.ended_at
      and (q.hall -> 'switched' ? c.member_id::text or ${wasConnectedSince(sql`${opened}::text::timestamptz`)}))`
  const wasUsedByHolder = sql`exists (
    select from plenum.vote where poll_id = p.id and member_id = c.member_id and by_id <> member_id
    union all select from plenum.paper where poll_id = p.id and member_id = c.member_id and drawn_by <> member_id
    union all select where p.voters ->> c.member_id::text <> c.member_id::text)`
  const rows = await sql<{ act: Act }[]>`
    with c as (select * from plenum.check_in where meeting_id = ${id} and checked_by <> member_id),
      p as (select id, opened_at, ended_at, hall -> 'voters' voters from plenum.poll where meeting_id = ${id} and outcome is not null),
      moves as (
        select case when ${wasConnected} then 'movedFromPhone' else 'movedFromOffline' end kind,
          v.key::bigint member, checked_by officer, came, p.id poll
        from p, jsonb_each_text(p.voters) v, c
        where c.member_id = v.value::bigint and way = 'paper' and undone_by is null
          and came < p.ended_at and coalesce(went, 'infinity') > opened_at and (${wasConnected} or ${wasSwitched})
        union
        select case when undone_by is null then 'movedFromProxy' else 'proxyLost' end, c.member_id, coalesce(undone_by, checked_by), came, p.id
        from c join p on came < p.ended_at, lateral (
          select ended_at from plenum.mandate where meeting_id = ${id} and principal_id = c.member_id and granted_at < p.ended_at
          order by id desc limit 1) d
        where c.member_id in (select principal_id from plenum.mandate where meeting_id = ${id})
          and (d.ended_at = came or (undone_by is null and least(d.ended_at, went, 'infinity') > opened_at and coalesce(d.ended_at > came, true)))
          and not ${wasConnectedSince(sql`p.opened_at`)} and not ${wasUsedByHolder})
    select json_strip_nulls(json_build_object('kind', kind, 'member', member, 'byId', officer, 'at', ${moment(sql, 'came')},
      'by', coalesce((select name from plenum.roll where meeting_id = ${id} and member_id = officer),
        (select name from plenum.guest where meeting_id = ${id} and member_id = officer)),
      'polls', json_agg(poll order by poll))) act
    from moves group by kind, member, officer, came order by came, member, kind`
  return rows.map(({ act }) => act)
}

/** Whoever has a link can vote with it. The chair's own is shown to run the meeting, and the deliveries outlast a replaced link. */
export async function readSeenLinks(sql: ISql, meeting: number): Promise<Act[]> {
  const [{ count }] = await sql<[{ count: number }]>`
    select count(*)::int from (
      select member_id from (
        select member_id, way = 'mail' has_own_way, case when way <> 'mail' then sent_at end seen from plenum.delivery where meeting_id = ${meeting}
        union all select member_id, by_sign_in, least(exported_at, printed_at) from plenum.invitation where meeting_id = ${meeting}) ways
      where exists (select from plenum.link_log where meeting_id = ${meeting} and action in ('shown', 'exported', 'printed'))
      group by member_id having bool_or(has_own_way)
        and min(seen) < coalesce((select closed_at from plenum.long_vote where meeting_id = ${meeting}), 'infinity')
      intersect select member_id from plenum.roll where meeting_id = ${meeting} and not struck
      except select member_id from membership_meeting_meetingadmins where meeting_id = ${meeting}) members`
  return count > 0 ? [{ kind: 'linksExported', count }] : []
}
