import type { ISql, PendingQuery, Row } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import type { Said } from '../model/line-codes.ts'
import { leftOut, type Reading } from '../model/reading.ts'
import { aboutOne, saidIn } from '../model/uncoded.ts'

// The code and values of a system line are in plenum.line, because the site's tables get no columns of ours.

/**
 * The CTE that stores the codes of `lines`, with its leading comma; nothing if members wrote them all. It follows two
 * others: `stored` returns the log's new rows, and `line` has, in their order, the position `n` of each in `lines`.
 */
export function insertCodes(
  sql: ISql,
  lines: readonly { code?: string | undefined; values?: object | undefined }[],
): PendingQuery<Row[]> {
  if (lines.every(({ code }) => code === undefined)) return sql``
  // An id comes again if the site's table was restored from an older backup.
  return sql`,
    coded as (
      insert into plenum.line (meeting_id, line_id, code, "values")
      select meeting_id, id, code, given::json
      from (select meeting_id, id, row_number() over (order by id) place from stored) s
        join (select n, row_number() over (order by n) place from line) l using (place)
        join unnest(${lines.map(({ code = null }) => code)}::text[],
          ${lines.map(({ values }) => (values ? JSON.stringify(values) : null))}::text[])
          with ordinality said(code, given, n) using (n)
      where code is not null
      on conflict (meeting_id, line_id) do update set code = excluded.code, "values" = excluded."values")`
}

/** SQL for what is stored beside row `l` of the log, for `saidOf`. */
export const storedCode = (sql: ISql): PendingQuery<Row[]> => sql`
  case when l.sender_id is null then (
    select json_build_object('code', c.code, 'values', c."values")::text from plenum.line c
    where c.meeting_id = l.meeting_id and c.line_id = l.id) end`

/** What a stored system line says. `text` is without direction marks. */
export const saidOf = (text: string, stored: string | null): Said | null =>
  saidIn(text, stored === null ? {} : (JSON.parse(withoutDirections(stored)) as object))

/** SQL condition that a reading leaves out the system line in row `l`. */
export const isLeftOut = (sql: ISql, reading: Exclude<Reading, 'all'>): PendingQuery<Row[]> => sql`coalesce(
  (select c.code = any (${leftOut[reading]}::text[]) from plenum.line c
    where c.meeting_id = l.meeting_id and c.line_id = l.id),
  l.message ~ ${aboutOne})`
