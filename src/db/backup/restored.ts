// A restored database is a copy until it is known to be the real one. The original may still run, so a copy
// sends nothing, takes no vote and counts none.

import type { ISql } from 'postgres'

export const copyWords =
  'this is a restored copy, which sends no mail and takes no votes until an organiser confirms on their page that it is the real server'

/** A restore fills only an empty database, so a real one never becomes a copy and need not be asked again. */
const real = new WeakSet<ISql>()

export const isKnownReal = (sql: ISql): boolean => real.has(sql)

export async function isCopy(sql: ISql): Promise<boolean> {
  if (real.has(sql)) return false
  const [table] = await sql`select where to_regclass('plenum.restore') is not null`
  if (!table) return false
  if ((await sql`select from plenum.restore where is_copy`).length > 0) return true
  real.add(sql)
  return false
}

/** Returns the time since which everything is lost. The backup of a copy lacks all that the copy lacked. */
export async function markCopy(tx: ISql, made: string, takeoverUrl: string | null): Promise<string> {
  await tx`
    insert into plenum.restore (lost_since, is_copy, takeover_url)
    select ${made}::text::timestamptz, true, ${takeoverUrl}::text where not exists (select from plenum.restore where is_copy)`
  if (takeoverUrl === null) await tx`update plenum.restore set takeover_url = null where is_copy`
  const [{ since }] = await tx<[{ since: Date }]>`select lost_since since from plenum.restore where is_copy`
  return since.toISOString()
}

/** Returns the time since which everything is lost, or null if the database was real already. */
export async function markReal(tx: ISql): Promise<string | null> {
  const [row] = await tx<{ since: Date }[]>`
    update plenum.restore set is_copy = false, real_at = now() where is_copy returning lost_since since`
  return row?.since.toISOString() ?? null
}

/** The address at which a valid link makes this copy real; null if only an organiser can. */
export async function readTakeoverUrl(sql: ISql): Promise<string | null> {
  const [row] = await sql<{ url: string | null }[]>`select takeover_url url from plenum.restore where is_copy`
  return row?.url ?? null
}

/** The periods that restores have lost, for as long as members may try links from them. */
export async function readLostPeriods(sql: ISql): Promise<{ since: Date; until: Date }[]> {
  return await sql<{ since: Date; until: Date }[]>`
    select lost_since since, real_at "until" from plenum.restore where real_at > now() - interval '90 days' order by real_at`
}

export type Restored = Readonly<{ since: string; isCopy: boolean }>

export async function readRestored(sql: ISql): Promise<Restored | null> {
  const [row] = await sql<{ since: Date; isCopy: boolean }[]>`
    select lost_since since, is_copy "isCopy" from plenum.restore where not is_reviewed
    order by is_copy desc, lost_since limit 1`
  return row ? { ...row, since: row.since.toISOString() } : null
}

/** Ends the reminder to look at what had been withdrawn since the backup. */
export async function forgetRestores(sql: ISql): Promise<void> {
  await sql`update plenum.restore set is_reviewed = true where not is_copy`
}
