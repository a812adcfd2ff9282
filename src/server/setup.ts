import type { Sql } from 'postgres'
import { type Config, servedDoors } from './settings/config.ts'
import { findBrokenDumps } from './dump-rights.ts'
import { lacksAll, missingOnForeign } from '../db/rights.ts'
import { requireGrants, requireMigrated, rightsOnOwnSchema } from '../db/schema.ts'
import { tryWrites } from '../db/trial.ts'
import { doorMigrations } from './upgrade.ts'

/** Throws `SetupError` unless schema plenum is up to date, for all doors. */
export async function requireDoorsMigrated(sql: Sql): Promise<void> {
  await requireMigrated(sql, doorMigrations())
}

/**
 * Turns off the doors whose program has no table in this database, and says why. If no door would be left, the
 * database is the wrong one: they stay on, and `refuseWrongDatabase` throws.
 */
export async function withoutAbsent(
  sql: Sql,
  config: Config,
): Promise<{ config: Config; reasons: string[] }> {
  const served = servedDoors(config)
  const off: Record<string, null> = {}
  const reasons: string[] = []
  for (const { door } of served) {
    const { foreign } = door.schema
    if ((await door.schema.belongs?.(sql)) === false) off[door.name] = null
    if (!foreign || !(await lacksAll(sql, foreign))) continue
    off[door.name] = null
    reasons.push(
      `${door.title} are not served: this is not the database of ${foreign.of}, or its tables are not in the search_path`,
    )
  }
  if (Object.keys(off).length === served.length) return { config, reasons: [] }
  return { config: { ...config, doors: { ...config.doors, ...off } }, reasons }
}

/** Throws `SetupError` if no door could be served here. Call it before the migrations, which would leave tables behind. */
export async function refuseWrongDatabase(sql: Sql, config: Config): Promise<void> {
  // A door that belongs only to some databases stands on the tables of another door.
  const schemas = servedDoors(config).flatMap(({ door }) => (door.schema.belongs ? [] : door.schema))
  for (const { foreign } of schemas) if (!foreign || !(await lacksAll(sql, foreign))) return
  for (const { foreign } of schemas) if (foreign) await missingOnForeign(sql, foreign)
}

/** Throws `SetupError` with all the statements that the role lacks. It needs no migration, so call it before them. */
export async function requireRights(sql: Sql, config: Config): Promise<void> {
  const missing = [...(await rightsOnOwnSchema(sql)).toServe]
  for (const { door, config: own } of servedDoors(config)) {
    const { foreign } = door.schema
    if (foreign && !(await lacksAll(sql, foreign))) missing.push(...(await missingOnForeign(sql, foreign)))
    missing.push(...((await door.schema.missingGrants?.(sql, own)) ?? []))
  }
  requireGrants(missing)
}

/** Creates missing tables outside schema plenum. Returns descriptions of what was created. */
export async function makeTables(sql: Sql, config: Config): Promise<string[]> {
  const made: string[] = []
  for (const { door, config: own } of servedDoors(config))
    made.push((await door.schema.make?.(sql, own)) ?? '')
  return made.filter((words) => words !== '')
}

/** Returns statements recommended for performance. */
export async function checkTables(sql: Sql, config: Config): Promise<string[]> {
  const advice: string[] = []
  for (const { door, config: own } of servedDoors(config))
    advice.push(...((await door.schema.check?.(sql, own)) ?? []))
  return advice
}

/** Returns warnings about database settings that expose data. */
export async function findExposures(sql: Sql, config: Config): Promise<string[]> {
  const found = servedDoors(config).map(async ({ door }) => await door.schema.exposure?.(sql))
  return (await Promise.all(found)).filter((exposure) => typeof exposure === 'string')
}

/** Returns warnings about what would fail later: the site's backup, and whatever the doors find. */
export async function findPitfalls(sql: Sql, config: Config): Promise<string[]> {
  const schemas = servedDoors(config).map(({ door }) => door.schema)
  const found = await findBrokenDumps(sql)
  for (const schema of schemas) found.push(...((await schema.pitfalls?.(sql)) ?? []))
  return found
}

/** Returns what the operator should compare with other programs' settings. */
export async function readNotes(sql: Sql, config: Config): Promise<string[]> {
  const notes = servedDoors(config).map(async ({ door }) => (await door.schema.notes?.(sql)) ?? [])
  return (await Promise.all(notes)).flat()
}

/** Tries the doors' writes in a transaction that is rolled back. Throws `SetupError`. */
export async function tryDoors(sql: Sql, config: Config): Promise<void> {
  await tryWrites(
    sql,
    servedDoors(config).map(
      ({ door, config: own }) =>
        async (tx, attempt) =>
          await door.schema.trial?.(tx, attempt, own),
    ),
  )
}
