import type { Sql } from 'postgres'
import { type Config, servedDoors } from './settings/config.ts'
import { findBrokenDumps } from './dump-rights.ts'
import { checkRights, lacksAll } from '../db/rights.ts'
import { requireMigrated } from '../db/schema.ts'
import { tryWrites } from '../db/trial.ts'
import { doors } from '../doors.ts'

/** Throws `SetupError` unless schema plenum is up to date, for all doors. */
export async function requireDoorsMigrated(sql: Sql): Promise<void> {
  await requireMigrated(
    sql,
    doors.map(({ schema }) => schema.migrations),
  )
}

/**
 * Turns off the doors whose program has no table in this database, and says why. If no door would be left, the
 * database is the wrong one: they stay on, and `checkDoors` throws.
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
  if (schemas.length > 0) await checkDoors(sql, config)
}

/** Throws `SetupError` listing the privileges that the role lacks on external tables and on our own. */
export async function checkDoors(sql: Sql, config: Config): Promise<void> {
  await checkRights(
    sql,
    servedDoors(config).flatMap(({ door }) => door.schema.foreign ?? []),
  )
}

/** Creates missing tables outside schema plenum. Returns descriptions of what was created. */
export async function makeTables(sql: Sql, config: Config): Promise<string[]> {
  const made: string[] = []
  for (const { door, config: own } of servedDoors(config))
    made.push((await door.schema.make?.(sql, own)) ?? '')
  return made.filter((words) => words !== '')
}

/** Throws `SetupError` if a door's tables are unsuitable. Returns statements recommended for performance. */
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
