// What follows a restore: the database stays a copy, or goes on as the real one.

import type { ISql, TransactionSql } from 'postgres'
import type { Head } from '../db/backup/file.ts'
import { copyWords, markCopy, markReal, readTakeoverUrl } from '../db/backup/restored.ts'
import { doors } from '../doors.ts'
import { machineName } from '../edge/process/machine-name.ts'
import type { Door, Unfinished } from '../hub/door.ts'
import { readOffsite, restartOffsite } from './offsite/store.ts'

const schemas = doors.map(({ schema }: Door) => schema)

/** Whether the database is an association's own, and so has organisers. */
export async function hasOrganisers(sql: ISql): Promise<boolean> {
  return (await Promise.all(schemas.map(async (schema) => await schema.belongs?.(sql)))).includes(true)
}

/** Returns false if it was real already. */
export async function confirmReal(tx: ISql): Promise<boolean> {
  const since = await markReal(tx)
  if (since === null) return false
  await restartOffsite(tx)
  for (const schema of schemas) await schema.resume?.(tx, since)
  return true
}

export async function describeCopy(sql: ISql): Promise<string> {
  const url = await readTakeoverUrl(sql)
  return url === null ? copyWords : `${copyWords}, or a member's link reaches it at ${url}`
}

/** The backup's public address. Every machine answers at a loopback address, so that says nothing on another one. */
async function takeoverUrlOf(tx: ISql, { machine }: Head): Promise<string | null> {
  const url = (await Promise.all(schemas.map(async (schema) => await schema.publicUrl?.(tx)))).find(Boolean)
  if (!url || !URL.canParse(url)) return null
  const isLoopback = /^(?:(?:.+\.)?localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname)
  return isLoopback && machine !== undefined && machine !== machineName() ? null : url
}

/** What the operator knows: that this is the `real` server or a `copy`, or that the backup is `current` and so nothing is lost. */
export type Known = 'nothing' | 'real' | 'copy' | 'current'

/** Runs in the transaction of a restore. `notes` are for the operator. */
export async function settleRestore(
  tx: TransactionSql,
  head: Head,
  known: Known,
): Promise<{ keepsDomain: boolean; notes: string[] }> {
  const ended: string[] = []
  for (const schema of schemas) ended.push(...((await schema.mendRestored?.(tx)) ?? []))
  if (known === 'current') return { keepsDomain: true, notes: ended }
  // The backup cannot know which of these were deleted after it. The next listing of each place tells.
  await tx`delete from plenum.secret_backup`
  for (const schema of schemas) await schema.noteLoss?.(tx)
  // Without organisers there are no votes in a backup, and nobody could end the time as a copy.
  if (!(await hasOrganisers(tx))) return { keepsDomain: true, notes: ended }
  const since = await markCopy(tx, head.made, known === 'copy' ? null : await takeoverUrlOf(tx, head))
  const unfinished: Unfinished[] = []
  for (const schema of schemas) unfinished.push(...((await schema.unfinished?.(tx, since)) ?? []))
  const place = await readOffsite(tx)
  if (place)
    unfinished.push({
      text: `backups are sent to ${place.url}, for the key of that time: if place or key has changed since, run offsite with -newkey`,
      isAtStake: true,
    })
  const isCopy = known === 'copy' || (known !== 'real' && unfinished.some(({ isAtStake }) => isAtStake))
  if (!isCopy) await confirmReal(tx)
  const notes = [
    `everything since ${since} is lost; links and organisers that were withdrawn since then work again`,
    ...unfinished.map(({ text }) => `  ${text}`),
    ...ended,
    'minutes lack the corrections, approvals and supplements that were added since then',
    ...(isCopy ? [await describeCopy(tx)] : []),
  ]
  // Without its domain, no link could reach it.
  const awaitsLink = (await readTakeoverUrl(tx))?.startsWith('https:') === true
  return { keepsDomain: !isCopy || awaitsLink, notes }
}

/** Turns the settings into comments by which a trial would take ports 80 and 443, and order a certificate. */
export function withoutDomain(settings: string): string {
  if (!/^[ \t]*(?:export +)?PLENUM_DOMAIN *= *["']?[^\s"']/m.test(settings)) return settings
  return settings.replaceAll(
    /^[ \t]*(?:export +)?PLENUM_(?:DOMAIN|LISTEN|ORIGIN|PUBLICURL) *=/gm,
    '#real: $&',
  )
}
