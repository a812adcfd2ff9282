// The SQL that follows from the table of an item's fields.

import type { ISql, PendingQuery, Row } from 'postgres'
import { directionMarks } from '../../../hub/text.ts'
import { columnOf, type StoredField } from './item-fields.ts'
import { blank } from './items.ts'

/** Returns SQL for one field. It must contain no input. */
type FieldSql = (column: string, field: StoredField) => string

export const listColumns = (
  sql: ISql,
  fields: readonly StoredField[],
  sqlOf: FieldSql = (column) => column,
): PendingQuery<Row[]> => sql.unsafe(fields.map((field) => sqlOf(columnOf(field), field)).join(', '))

/** SQL for these fields of item `i` as JSON. An optional field is left out where `optionalValue` is null. */
export function itemJson(
  sql: ISql,
  fields: readonly StoredField[],
  optionalValue: FieldSql = (column) => `i.${column}`,
): PendingQuery<Row[]> {
  const required = fields.filter((field) => field in blank)
  const optional = fields.filter((field) => !(field in blank))
  return sql`jsonb_build_object(${listColumns(sql, required, (column, field) => `'${field}', i.${column}`)})
    || jsonb_strip_nulls(jsonb_build_object(${listColumns(sql, optional, (column, field) => `'${field}', ${optionalValue(column, field)}`)}))`
}

/** A query for the `ids` of the carried amendments that are not yet in the text of item `i`. They are null if it has none. */
export const unconfirmedAmendments = (sql: ISql): PendingQuery<Row[]> => sql`
  select array_agg(a.id order by q.id) ids from plenum.item a join plenum.poll q on q.meeting_id = a.meeting_id and q.item_id = a.id
  where a.meeting_id = i.meeting_id and a.parent_id = i.id and a.kind = 'amendment' and q.ended_at > i.whole_at and (q.outcome ->> 'carried')::boolean
    and q.annulled is null and regexp_replace(coalesce(q.text, a.text), ${directionMarks}, '', 'g') = regexp_replace(a.text, ${directionMarks}, '', 'g')`
