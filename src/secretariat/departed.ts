// Who has left the association, as opposed to a member who has no vote.

import type { ISql, PendingQuery, Row } from 'postgres'

/** SQL for whether the row `e` of `plenum.member` is no member any more on that day. */
export const hasDepartedBy = (sql: ISql, day: PendingQuery<Row[]>): PendingQuery<Row[]> =>
  sql`(e.left_on < ${day} or not (e.entitled or (e.is_voteless and not e.is_unlisted)))`

/** Those who were erased, or whose membership ends today or with the meeting's day at the latest. A site's database does not say. */
export async function readLeavers(sql: ISql, meeting: number, members: number[]): Promise<number[]> {
  if (members.length === 0) return []
  const dayAfter = sql`greatest(current_date, plenum.meeting_day(${meeting}::bigint)) + 1`
  const rows = await sql<{ id: number }[]>`
    select given.id from unnest(${members}::int[]) given (id) left join plenum.member e on member_id = given.id
    where exists (select from plenum.association) and (member_id is null or ${hasDepartedBy(sql, dayAfter)})`
  return rows.map(({ id }) => id)
}
