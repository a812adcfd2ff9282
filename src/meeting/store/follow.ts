import type { ISql } from 'postgres'
import type { Person } from '../model/view.ts'
import { systemLine } from '../model/lines.ts'
import { aboutKick } from '../model/uncoded.ts'

/**
 * The id of the newest line of each of these meetings that has any. The query orders by time, which increases
 * with the id, because the site has an index on it.
 */
export async function readRecordEnds(sql: ISql, meetings: readonly number[]): Promise<Map<number, number>> {
  const rows = await sql<{ meeting: number; id: number }[]>`
    select meeting, l.id from unnest(${meetings as number[]}::bigint[]) meeting
      cross join lateral (
        select id from membership_meetingmessagelog where meeting_id = meeting order by t desc limit 1) l`
  return new Map(rows.map(({ meeting, id }) => [meeting, id]))
}

/**
 * Returns the members in `gone` whose last departure was a kick. Only the record shows why somebody left. A
 * kick's line is written with the departure, and is never dated before it.
 */
export async function readKicked<One extends Person>(
  sql: ISql,
  meeting: number,
  gone: readonly One[],
): Promise<One[]> {
  if (gone.length === 0) return []
  const rows = await sql<{ member: number }[]>`
    with kick as materialized (
      select t, message, c."values" ->> 'name' kicked
      from membership_meetingmessagelog l left join plenum.line c on c.meeting_id = l.meeting_id and c.line_id = l.id
      where l.meeting_id = ${meeting} and sender_id is null
        and coalesce(c.code in ('kicked', 'kickedByOperator'), message like ${aboutKick}))
    select member
    from unnest(${gone.map(({ id }) => id)}::bigint[], ${gone.map(({ name }) => name)}::text[],
        ${gone.map(({ name }) => systemLine('kicked', { name, by: '' }).text)}::text[]) gone(member, name, beginning)
      join plenum.attendance a on a.meeting_id = ${meeting} and a.member_id = member
    where exists (select from kick where t >= a.left_at and coalesce(kicked = name, starts_with(message, beginning)))`
  const kicked = new Set(rows.map(({ member }) => member))
  return gone.filter(({ id }) => kicked.has(id))
}
