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
