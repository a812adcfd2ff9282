import type { Sql } from 'postgres'

/** Locks tables, against all access or only against writes, until the returned function is called. */
export async function holdTables(
  sql: Sql,
  tables: string[],
  against: 'all' | 'writes' = 'all',
): Promise<() => Promise<void>> {
  const session = await sql.reserve()
  const mode = against === 'all' ? 'access exclusive' : 'share'
  await session.unsafe(`begin; lock table ${tables.join(', ')} in ${mode} mode`)
  return async () => {
    await session.unsafe('rollback')
    session.release()
  }
}
