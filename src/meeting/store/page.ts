import type { ISql, PendingQuery, Row } from 'postgres'
import { directionMarks } from '../../hub/text.ts'
import type { MessageData } from '../model/lines.ts'
import type { Reading } from '../model/reading.ts'
import { isLeftOut, saidOf, storedCode } from './line-codes.ts'

/** How many lines, and about how many bytes of them, are read at once. */
const page = { lines: 500, bytes: 64 * 1024 }

/** The lines with ids above `after` and up to `upTo`. */
export type PageQuery = Readonly<{
  after: number
  upTo: number
  reading: Reading
  hasCodes: boolean
  /** Which lines the page holds if not all fit. 'aligned' also takes the newest: see `alignment`. */
  from: 'oldest' | 'newest' | 'aligned'
}>

/**
 * Makes a page that does not reach the record's beginning start at its roundest id, the one with the most
 * trailing zeros in binary. Readers who page back from different lines then soon request the same pages, and
 * share them.
 */
const alignment = (sql: ISql): PendingQuery<Row[]> => sql`
  and l.id >= (
    select case when lines < ${page.lines} and lines = (select count(*) from found) then 0 else high >> bits << bits end
    from (
      select count(*) lines, max(id)::bigint high, floor(log(2, greatest(1, min(id) # max(id))))::int bits
      from found where bytes_before < ${page.bytes}) fitting)`

/**
 * Reads a page of a meeting's record, in id order. `json` is the lines' comma-separated `message` data, `last` the
 * highest id covered, and `full` says that there may be more.
 */
export async function readPage(
  sql: ISql,
  meeting: number,
  { after, upTo, reading, hasCodes, from }: PageQuery,
): Promise<{ json: string; last: number; full: boolean }> {
  const order = from === 'oldest' ? sql`id` : sql`id desc`
  const [row] = await sql<{ json: string | null; last: number | null; lines: number; found: number }[]>`
    with found as (
      select *, row_number() over w n, sum(octet_length(message)) over w - octet_length(message) bytes_before
      from (select * from membership_meetingmessagelog l
        where meeting_id = ${meeting} and id > ${after} and id <= ${upTo}
          ${reading === 'all' ? sql`` : sql`and (sender_id is not null or not ${isLeftOut(sql, reading)})`} order by ${order} limit ${page.lines}) l
      window w as (order by ${order}))
    select string_agg(row_to_json(line)::text, ',' order by line.id) json, max(line.id) last, count(*)::int lines,
      (select count(*)::int from found) found
    from (
      select l.id, to_char(l.t, 'HH24:MI:SS') as time, to_char(l.t, 'YYYY-MM-DD') date,
        coalesce(l.sender_id, -1) as from, regexp_replace(coalesce(p.fullname, ''), ${directionMarks}, '', 'g') fromname,
        case when l.sender_id is null then 'sys' else coalesce(k.id, l.sender_id) % 10 || '' end color,
        case when l.sender_id is null then regexp_replace(l.message, ${directionMarks}, '', 'g') else l.message end message
        ${hasCodes ? sql`, ${storedCode(sql)} said` : sql``}
      from found l
        left join membership_member p on p.user_id = l.sender_id
        left join membership_membermeetingkey k on k.meeting_id = ${meeting} and k.member_id = l.sender_id
      where l.bytes_before < ${page.bytes} ${from === 'aligned' ? alignment(sql) : sql``}) line`
  const { json = null, last = null, lines = 0, found = 0 } = row ?? {}
  const full = lines === page.lines || lines < found
  return { json: hasCodes ? withCodes(json ?? '') : (json ?? ''), last: full ? (last ?? upTo) : upTo, full }
}

/** Gives each system line its code and values, in the place of what is stored beside it. */
function withCodes(json: string): string {
  const rows = JSON.parse(`[${json}]`) as (MessageData & { said: string | null })[]
  const lines = rows.map(({ said, ...line }) =>
    line.from === -1 ? { ...line, ...saidOf(line.message, said) } : line,
  )
  return JSON.stringify(lines).slice(1, -1)
}
