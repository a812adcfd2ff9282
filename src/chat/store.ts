import { createHash } from 'node:crypto'
import type { ISql, Sql } from 'postgres'
import { quoteName } from '../db/schema.ts'
import type { HistoryQuery } from './query.ts'
import type { Draft, Identity, Line } from './rules.ts'

/** The pool and schema name of the chat's tables. */
export type Store = Readonly<{ sql: Sql; schema: string }>

/** Page limits. The byte limit is approximate. */
const page = { lines: 1000, bytes: 256 * 1024 }
/** How long idempotency keys are kept. */
export const rememberedDays = 7
/** Maximum new lines per broadcast. Beyond it, clients page through them at their own pace. */
const maxNews = 1000

/** Looks up sessions by key. Unknown keys are absent from the result. */
export async function readSessions(
  { sql, schema }: Store,
  keys: readonly string[],
): Promise<Map<string, Identity>> {
  const rows = await sql<Identity[]>`
    select key, "user", room from ${sql(`${schema}.sessions`)} where key = any(${keys as string[]}::text[])`
  return new Map(rows.map(({ key, user, room }) => [key, { key, user, room }]))
}

/**
 * Writes one room's lines in order and in one commit, with a notification for each. A line with an id is written once,
 * however often and to whichever process it is sent. If a trigger drops a line or its id, nothing is written and the
 * write counts as refused (`leftOutState`). An old `new_message` writes times in the zone of its session, and finds its
 * table by the search path.
 */
export async function appendLines(
  { sql, schema }: Store,
  room: number,
  lines: readonly Draft[],
): Promise<void> {
  const known = new Set<string>()
  const drafts = lines.flatMap(({ user, message, id }) => {
    const name = id === null ? null : nameOf(user, id)
    if (name !== null && known.has(name)) return []
    if (name !== null) known.add(name)
    return { user, message, name }
  })
  const texts = (of: 'user' | 'message' | 'name') => drafts.map((draft) => draft[of]) as string[]
  const log = `${quoteName(schema)}.log`
  // Ids are claimed first: this may wait for another process, and must not hold the room's lock meanwhile.
  await sql`
    with fresh as (
      insert into plenum.chat_command (room, id)
      select ${room}::int, id from unnest(${Array.from(known)}::text[]) id order by id
      on conflict do nothing returning id),
    settings as materialized (
      select set_config('timezone', 'UTC', true),
        set_config('search_path', ${quoteName(schema)} || ', ' || current_setting('search_path'), true),
        array(select id from fresh) fresh),
    begun as materialized (
      select fresh, plenum.begin_lines(${log}::text::regclass, ${room}::int) last from settings),
    written as materialized (
      select ${sql(`${schema}.new_message`)}(${room}::int, clock_timestamp(), line."user", line.message)
      from begun, (
        select "user", message, name
        from unnest(${texts('user')}::text[], ${texts('message')}::text[], ${texts('name')}::text[])
          with ordinality line("user", message, name, n)
        order by n) line
      where name is null or name = any(fresh))
    select plenum.require_lines(${log}::text::regclass, ${room}::int, begun.last, (select count(*) from written),
      ${Array.from(known)}::text[])
    from begun`
}

/** The stored idempotency key: a short hash of the command id and the user. */
const nameOf = (user: string, id: string): string =>
  createHash('sha256').update(`${id} ${user}`).digest('base64url').slice(0, 22)

/** Reads the log's highest id, and the gaps among the last `window` ids above `after`. */
export async function readTop(
  { sql, schema }: Store,
  after: number,
  window: number,
): Promise<{ top: number; gaps: number[] }> {
  const log = sql(`${schema}.log`)
  const [row] = await sql<{ top: number; gaps: number[] }[]>`
    with top as materialized (select coalesce(max(message_id), 0)::bigint id from ${log})
    select top.id top, array(
      select id from generate_series(greatest(${after}::bigint, top.id - ${window}::int, 0) + 1, top.id) id
      where not exists (select from ${log} where message_id = id)) gaps
    from top`
  if (!row) throw new Error('the log did not say how far it goes')
  return row
}

/**
 * Reads, in one snapshot: the lines of `rooms` after the id `seen`, any lines in `missing` that have
 * appeared, the log's highest id, and the gaps up to it. `full` means that there are more than `maxNews` new
 * lines, and none of those is returned.
 */
export async function readNews(
  { sql, schema }: Store,
  from: { seen: number; missing: readonly number[]; rooms: readonly number[]; window: number },
): Promise<{ lines: Line[]; top: number; gaps: number[]; full: boolean }> {
  const log = sql(`${schema}.log`)
  const { seen, missing, rooms, window } = from
  // The planner must not see the values, or it would replan for each line, which takes longer than the query. Both id
  // ranges are bounded at both ends, so that it estimates them as short.
  const rows = await sql<{ id: number; room: number | null; json: string }[]>`
    with top as materialized (
      select id, greatest(${seen}::bigint, id - ${window}::int) scanned, ${seen}::bigint seen, ${maxNews}::int max_news,
        ${rooms as number[]}::int[] rooms, ${missing as number[]}::bigint[] missing
      from (select coalesce(max(message_id), 0)::bigint id from ${log}) newest),
    fresh as materialized (
      select line.* from top, lateral (
        select * from ${log} where message_id > top.seen and message_id <= top.id and room = any(top.rooms)
        order by message_id limit top.max_news + 1) line)
    select message_id::bigint id, room, ${toJson(sql)} json
    from (select * from fresh where (select count(*) from fresh) <= (select max_news from top)
      union all
      select * from ${log}
      where (select missing <> '{}' from top) and message_id = any((select missing from top)::bigint[])) line
    union all
    select top.id, null, array_to_string(array(
        select generate_series(top.scanned + 1, top.id)
        except select message_id from ${log} where message_id > top.scanned and message_id <= top.id
        order by 1), ',')
      || case when (select count(*) from fresh) > top.max_news then ' full' else '' end
    from top
    order by room nulls first, id`
  const [end, ...lines] = rows
  if (end?.room !== null) throw new Error('the log did not say how far it goes')
  const [gaps = '', full] = end.json.split(' ')
  return {
    lines: lines as Line[],
    top: end.id,
    gaps: gaps === '' ? [] : gaps.split(',').map(Number),
    full: full !== undefined,
  }
}

/** Resolves a history query to the id after which reading starts, at most `upTo`. */
export async function findStart(
  { sql, schema }: Store,
  room: number,
  { after, since, limit }: HistoryQuery,
  upTo: number,
): Promise<number> {
  const [row] = await sql<{ start: number }[]>`
    select coalesce(min(message_id) - 1, ${upTo}::bigint)::bigint start
    from (select message_id from ${sql(`${schema}.log`)}
      where room = ${room} and message_id > ${after ?? 0} and message_id <= ${upTo} and ${isSince(sql, since)}
      order by message_id desc limit ${limit}) line`
  return row?.start ?? upTo
}

/**
 * Reads one page of a room's log in id order: lines with ids above `after` and up to `upTo`, except those in `hidden`.
 * `last` is the highest id that need not be queried again; `full` means that there may be more.
 */
export async function readPage(
  { sql, schema }: Store,
  room: number,
  range: { after: number; upTo: number; hidden: readonly number[]; since: string | null },
): Promise<{ lines: string[]; last: number; full: boolean }> {
  const { after, upTo, hidden, since } = range
  const [row] = await sql<{ json: string | null; last: number | null; lines: number; found: number }[]>`
    with found as (
      select *, sum(octet_length(message)) over (order by message_id) - octet_length(message) bytes_before
      from (select * from ${sql(`${schema}.log`)}
        where room = ${room} and message_id > ${after} and message_id <= ${upTo}
          and message_id <> all(${hidden as number[]}::bigint[]) and ${isSince(sql, since)}
        order by message_id limit ${page.lines}) l)
    select string_agg(${toJson(sql)}, E'\n' order by message_id) json, max(message_id)::bigint last,
      count(*)::int lines, (select count(*)::int from found) found
    from found line where bytes_before < ${page.bytes}`
  const { json = null, last = null, lines = 0, found = 0 } = row ?? {}
  const full = lines === page.lines || lines < found
  // JSON escapes line feeds, so splitting on them is safe.
  return { lines: json?.split('\n') ?? [], last: full ? (last ?? upTo) : upTo, full }
}

const toJson = (sql: ISql) => sql`
  (select row_to_json(l)::text from (select to_char("time", 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') as "time", "user", message,
    message_id::bigint id) l)`

/** Compares at millisecond precision, which is what clients see. */
const isSince = (sql: ISql, since: string | null) => sql`
  (${since}::text is null or date_trunc('milliseconds', "time") > (${since}::text::timestamptz at time zone 'UTC'))`
