// Starting and warming a server costs more than most small tests. So the runner gives one process to the files of a
// folder that call `sharedAssociation()`, and they use one server in turn.
import { after } from 'node:test'
import { type Association, openAssociation } from './association.ts'

/** What the running server keeps about itself. */
const serverTables = ['cluster', 'lease', 'migration', 'node', 'long_clock', 'long_backlog']

let shared: { club: Association; reset: () => Promise<void> } | undefined
let close: (() => Promise<void>) | undefined
after(() => close?.())

/**
 * Returns an association that is as new, with a server that has `-rate 0`. The next call empties it again, though ids go
 * on counting. A test that stops the server, reads its log or its mails, or alters a table needs `openAssociation()`.
 */
export async function sharedAssociation(): Promise<Association> {
  if (shared) await shared.reset()
  else {
    const club = await openAssociation({ after: (end) => (close = end) }, ['-rate', '0'])
    shared = { club, reset: await rememberRows(club) }
  }
  return shared.club
}

/** Returns a function that gives every table the rows that it has now. */
async function rememberRows(club: Association): Promise<() => Promise<void>> {
  const { cookie, db } = club
  const found = await db.sql`
    select format('%I.%I', schemaname, tablename) "table" from pg_tables
    where schemaname in ('plenum', 'public') and tablename <> all (${serverTables}::text[])`
  const tables = found.map(({ table }) => table)
  const filled = await db.sql.unsafe(
    tables
      .map(
        (table) =>
          `select '${table}' "table", json_agg(t.*)::text "rows" from ${table} t having count(*) > 0`,
      )
      .join(' union all '),
  )
  return async () => {
    await db.sql.begin(async (tx) => {
      // Without triggers and foreign keys, the order of the tables does not matter.
      await tx`set local session_replication_role = replica`
      await tx.unsafe(`lock ${tables.join()} in exclusive mode`)
      await tx.unsafe(tables.map((table) => `delete from ${table}`).join(';'))
      for (const { table, rows } of filled)
        await tx.unsafe(
          `insert into ${table} overriding system value select * from json_populate_recordset(null::${table}, $1::text::json)`,
          [rows],
        )
    })
    club.cookie = cookie
  }
}
