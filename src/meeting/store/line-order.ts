// A transcript is sorted once, and its pages are then read by id. With `order by … limit`, PostgreSQL sorts all the rest
// for every page while its statistics do not know the meeting. A cursor would hold a connection for a slow reader.

import type { ISql, PendingQuery, Row } from 'postgres'

type Fragment = PendingQuery<Row[]>

/** `page` is SQL for a table of up to `size` lines from the position `from` on. Its column `n` counts them from 1. */
export type LineOrder = Readonly<{ length: number; page: (from: number, size: number) => Fragment }>

/** Orders those of a meeting's lines that meet `condition`, by time and then by id. It keeps eight bytes for each. */
export async function orderLines(sql: ISql, meeting: number, condition: Fragment): Promise<LineOrder> {
  const [{ ids }] = await sql<[{ ids: Buffer }]>`
    select coalesce(string_agg(float8send(id), '' order by t, id), '') ids
    from membership_meetingmessagelog where meeting_id = ${meeting} and ${condition}`
  const length = ids.length / 8
  return {
    length,
    page(from, size) {
      const some = Array.from({ length: Math.min(size, length - from) }, (_, n) =>
        ids.readDoubleBE(8 * (from + n)),
      )
      // The limit keeps the planner from making this a join that scans the table.
      return sql`(
        select l.*, n::int from unnest(${some}::bigint[]) with ordinality wanted(id, n), lateral (
          select id, t, meeting_id, sender_id, message from membership_meetingmessagelog where id = wanted.id limit 1) l)`
    },
  }
}
