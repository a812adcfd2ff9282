// Remembers the backups that may hold a vote's secrets. A place that cannot be listed, or is no longer used, then still warns.

import type { ISql } from 'postgres'
import type { SecretPeriod } from '../hub/door.ts'
import { type Dated, holdingSecrets } from './secret-backups.ts'

export type PlaceKind = 'local' | 'offsite'
type Named = Dated & Readonly<{ name: string }>
/** `location` is the folder or the address. */
type Place = Readonly<{ place: PlaceKind; location: string }>
export type KeptBackup = Named & Place

/** How long after a count the replacement of its backups may take. */
export const replacementMs = 5 * 60_000

async function readRemembered(sql: ISql): Promise<KeptBackup[]> {
  return await sql<
    KeptBackup[]
  >`select name, place, location, made, false "isClean" from plenum.secret_backup order by made`
}

async function forget(sql: ISql, gone: readonly Named[]): Promise<void> {
  if (gone.length > 0)
    await sql`delete from plenum.secret_backup where name = any(${gone.map(({ name }) => name)}::text[])`
}

/** Records what a place has. `areOthersGone` says that it keeps no others in hiding. */
export async function rememberBackups(
  sql: ISql,
  { place, location }: Place,
  present: readonly Named[],
  areOthersGone: boolean,
): Promise<void> {
  const known = (await readRemembered(sql)).filter((one) => one.location === location)
  const isAmong = (list: readonly Named[], { name }: Named): boolean => list.some((one) => one.name === name)
  for (const { name, made } of present.filter((one) => !one.isClean && !isAmong(known, one)))
    await sql`
      insert into plenum.secret_backup (name, place, location, made)
      values (${name}, ${place}, ${location}, ${made.toISOString()}::text::timestamptz)
      on conflict (name) do update set location = excluded.location`
  if (areOthersGone)
    await forget(
      sql,
      known.filter((one) => !isAmong(present, one)),
    )
}

/** Those that hold the secrets of a vote which ended at least `sinceMs` ago, and are not known to be gone. */
export async function readKeptBackups(
  sql: ISql,
  periods: readonly SecretPeriod[],
  sinceMs = 0,
): Promise<KeptBackup[]> {
  const [{ now }] = await sql<[{ now: Date }]>`select now()`
  const ended = periods.filter(({ until }) => until && now.getTime() - until.getTime() >= sinceMs)
  return holdingSecrets(await readRemembered(sql), ended)
}

/** A backup that the place still lists is remembered again. */
export async function confirmDeleted(
  tx: ISql,
  place: PlaceKind,
  periods: readonly SecretPeriod[],
): Promise<void> {
  await forget(
    tx,
    (await readKeptBackups(tx, periods)).filter((one) => one.place === place),
  )
  if (place === 'offsite') await tx`update plenum.offsite set inventory = inventory - 'keptSecrets'`
}
