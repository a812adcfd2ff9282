import { findColumns } from '../../src/meeting/preparation/meeting-tables.ts'

/** Every row of these schemas as text, by table. Empty tables are left out. */
export async function contents(sql, ...schemas: string[]): Promise<Record<string, string>> {
  const tables =
    await sql`select schemaname || '.' || tablename as name from pg_tables where schemaname = any(${schemas}::text[])`
  const all = {}
  for (const { name } of tables) {
    const [{ rows }] =
      await sql`select string_agg(whole::text, ' ' order by whole::text) as rows from ${sql(name)} whole`
    if (rows !== null) all[name] = rows
  }
  return all
}

/** The tables that have a row of this meeting. */
export async function tablesWithMeeting(sql, meeting: number): Promise<string[]> {
  const tables = []
  for (const { table } of await findColumns(sql, 'meeting_id'))
    if ((await sql`select from ${sql(table)} where meeting_id = ${meeting}`).length > 0) tables.push(table)
  return tables
}
