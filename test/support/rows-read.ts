import type { ISql } from 'postgres'

/** The rows that PostgreSQL has read from tables and indexes in this transaction. */
export async function rowsRead(sql: ISql): Promise<number> {
  const [{ n }] = await sql<[{ n: number }]>`
    select sum(pg_stat_get_xact_tuples_returned(oid))::int n from pg_class
    where relnamespace in ('public'::regnamespace, 'plenum'::regnamespace)`
  return n
}
