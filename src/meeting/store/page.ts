import type { ISql, PendingQuery, Row } from 'postgres'
import { directionMarks } from '../../hub/text.ts'
import type { MessageData } from '../model/lines.ts'
import type { Reading } from '../model/reading.ts'
import { isLeftOut, saidOf, storedCode } from './line-codes.ts'

/** How many lines, and about how many bytes of them, are read at once. */
const page = { lines: 500, bytes: 64 * 1024 }
const nearIds = 8 * page.lines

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

const orderOf = (sql: ISql, { from }: PageQuery): PendingQuery<Row[]> =>
  from === 'oldest' ? sql`id` : sql`id desc`

/**
 * Until its statistics know of a meeting, PostgreSQL would sort all its lines for each page. So the nearest ids are read by
 * the primary key, and the planner gets a choice only if they do not fill the page.
 */
function nextLines(sql: ISql, meeting: number, query: PageQuery): PendingQuery<Row[]> {
  const { after, upTo, reading, from } = query
  const wanted = (): PendingQuery<Row[]> => sql`meeting_id = ${meeting}
    ${reading === 'all' ? sql`` : sql`and (sender_id is not null or not ${isLeftOut(sql, reading)})`}
    order by ${orderOf(sql, query)} limit ${page.lines}`
  const [low, high] =
    from === 'oldest' ? [after, Math.min(upTo, after + nearIds)] : [Math.max(after, upTo - nearIds), upTo]
  const near = sql`
    select * from (select * from membership_meetingmessagelog where id > ${low} and id <= ${high}
      order by ${orderOf(sql, query)} offset 0) l where ${wanted()}`
  if (upTo - after <= nearIds) return near
  return sql`
    with near as materialized (${near})
    select * from near where (select count(*) from near) = ${page.lines}
    union all (select * from membership_meetingmessagelog l
      where (select count(*) from near) < ${page.lines} and id > ${after} and id <= ${upTo} and ${wanted()})`
}

/**
 * Reads a page of a meeting's record, in id order. `json` is the lines' comma-separated `message` data, `last` the
 * highest id covered, and `full` says that there may be more.
 */
export async function readPage(
  sql: ISql,
  meeting: number,
  query: PageQuery,
): Promise<{ json: string; last: number; full: boolean }> {
  const { after, upTo, hasCodes, from } = query
  if (after >= upTo) return { json: '', last: upTo, full: false }
  const [row] = await sql<{ json: string | null; last: number | null; lines: number; found: number }[]>`
    with found as (
      select *, row_number() over w n, sum(octet_length(message)) over w - octet_length(message) bytes_before
      from (${nextLines(sql, meeting, query)}) l
      window w as (order by ${orderOf(sql, query)}))
    select string_agg(row_to_json(line)::text, ',' order by line.id) json, max(line.id) last, count(*)::int lines,
      (select count(*)::int from found) found
    from (
      select l.id, to_char(l.t, 'HH24:MI:SS') as time, to_char(l.t, 'YYYY-MM-DD') date,
        coalesce(l.sender_id, -1) as from, regexp_replace(coalesce(p.fullname, ''), ${directionMarks}, '', 'g') fromname,
        case when l.sender_id is null then 'sys' else coalesce(k.id, l.sender_id) % 10 || '' end color,
        case when l.sender_id is null then regexp_replace(l.message, ${directionMarks}, '', 'g') else l.message end message
        ${hasCodes ? sql`, ${storedCode(sql)} said` : sql``}
      from found l
        left join lateral (select fullname from membership_member where user_id = l.sender_id offset 0) p on true
        -- With an equal sign the planner may read all of the meeting's keys for each line.
        left join lateral (select id from membership_membermeetingkey
          where (member_id, meeting_id) between (l.sender_id, ${meeting}) and (l.sender_id, ${meeting})
            and member_id = l.sender_id offset 0) k on true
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
