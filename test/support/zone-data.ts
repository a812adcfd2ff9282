import type { Sql } from 'postgres'

/** Gives Tokyo an hour more in this database than the runtime's zone data do. Returns what undoes that. */
export async function moveTokyoEast(sql: Sql): Promise<() => Promise<unknown>> {
  const [{ original }] = await sql`select pg_get_functiondef('plenum.known_zone'::regproc) original`
  await sql`
    create or replace function plenum.known_zone(zone text) returns text language sql stable
    as $$ select replace(nullif(zone, ''), 'Asia/Tokyo', 'Etc/GMT-10') $$`
  return async () => await sql.unsafe(original)
}
