import type { ISql, PendingQuery, Row } from 'postgres'

/**
 * Reads a query's rows, in their order, as one JSON value. For a thread that reads a whole voting list, the server then
 * passes on bytes instead of handling each row. Times come as text, and decimals as numbers unless they are cast to text.
 */
export async function readAsJson<One>(sql: ISql, query: PendingQuery<Row[]>): Promise<One[]> {
  const [{ list }] = await sql<
    [{ list: One[] }]
  >`select coalesce(json_agg(listed), '[]') list from (${query}) listed`
  return list
}
