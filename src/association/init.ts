import type { Sql } from 'postgres'
import { lockSpace, locks, SetupError } from '../db/schema.ts'
import { keyIndex, pgeuSchema, siteTables } from '../secretariat/site-tables.ts'
import { watchSiteTables } from './activity/schema.ts'
import { firstOrganiser, linkByCommand } from './organisers.ts'
import { noCountry } from './roll.ts'
import { isOwn } from './settings.ts'

/**
 * Makes a database Plenum's own, and returns the secret of the first organiser's link (see `organiserLink`). Returns
 * null, and only migrates, if it is Plenum's already. Throws `SetupError` on a site's database, which it leaves untouched.
 */
export async function initialise(sql: Sql, migrate: () => Promise<unknown>): Promise<string | null> {
  const found = await sql<{ name: string }[]>`
    select name from unnest(${siteTables}::text[]) name where to_regclass(name) is not null`
  if (found.length > 0 && !(await isOwn(sql)))
    throw new SetupError(
      `this database belongs to a site: it has the table ${found[0]?.name}. Plenum serves the meetings of pgeu-system without init; for an association of its own give it an empty database`,
    )
  await migrate()
  return await sql.begin(async (tx) => {
    await tx`select pg_advisory_xact_lock(${lockSpace}, ${locks.migration})`
    if (await isOwn(tx)) return null
    await tx.unsafe(`${pgeuSchema}; ${keyIndex}; ${watchSiteTables}`)
    await tx`insert into country (iso, printable_name) values (${noCountry}, '')`
    await tx`insert into plenum.association default values`
    return await linkByCommand(tx, firstOrganiser)
  })
}
