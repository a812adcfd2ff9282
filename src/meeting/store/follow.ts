import type { ISql } from 'postgres'
import { kickLine } from '../rules/commands.ts'

/**
 * The id of the newest line of each of these meetings that has any. It goes by the time, which rises with the id,
 * because the site has an index for that.
 */
export async function readRecordEnds(sql: ISql, meetings: readonly number[]): Promise<Map<number, number>> {
  const rows = await sql<{ meeting: number; id: number }[]>`
    select meeting, l.id from unnest(${meetings as number[]}::bigint[]) meeting
      cross join lateral (
        select id from membership_meetingmessagelog where meeting_id = meeting order by t desc limit 1) l`
  return new Map(rows.map(({ meeting, id }) => [meeting, id]))
}

/** Returns those of `gone` who were kicked after line `after`. Only the record says why somebody has gone. */
export async function readKicked<One extends { name: string }>(
  sql: ISql,
  meeting: number,
  after: number,
  gone: readonly One[],
): Promise<One[]> {
  if (gone.length === 0) return []
  const kicks = await sql<{ message: string }[]>`
    select message from membership_meetingmessagelog
    where meeting_id = ${meeting} and id > ${after} and sender_id is null and message like ${kickLine('%', '%').text}`
  return gone.filter(({ name }) => kicks.some(({ message }) => message.startsWith(kickLine(name, '').text)))
}
