import type { ISql, PendingQuery, Row } from 'postgres'
import type { Choice } from '../assembly/data.ts'

/** What `storedChoices` reads: null if there are no votes, or if the poll's outcome has their sums. */
export type StoredChoices = Choice[] | null

/** SQL for the choices of the poll `o`, as JSON. */
export const storedChoices = (sql: ISql): PendingQuery<Row[]> => sql`
  case when o.outcome is null then (
    select json_agg(coalesce(to_json(v.answer), to_json(v.choices))) from plenum.vote v where v.poll_id = o.id) end`
