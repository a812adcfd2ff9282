// What follows a restore: the database stays a copy, or goes on as the real one.

import type { ISql } from 'postgres'
import { copyWords, markCopy, markReal } from '../db/backup/restored.ts'
import { doors } from '../doors.ts'
import type { Door, Unfinished } from '../hub/door.ts'
import { readOffsite, restartOffsite } from './offsite/store.ts'

const schemas = doors.map(({ schema }: Door) => schema)

/** Whether the database is an association's own, and so has organisers. */
export async function hasOrganisers(sql: ISql): Promise<boolean> {
  return (await Promise.all(schemas.map(async (schema) => await schema.belongs?.(sql)))).includes(true)
}

export async function confirmReal(tx: ISql): Promise<void> {
  const since = await markReal(tx)
  if (since === null) return
  await restartOffsite(tx)
  for (const schema of schemas) await schema.resume?.(tx, since)
}

/** What the operator knows: that this is the `real` server, or that the backup is `current` and so nothing is lost. */
export type Known = 'nothing' | 'real' | 'current'

/** Runs in the transaction of a restore. `notes` are for the operator. */
export async function settleRestore(
  tx: ISql,
  made: string,
  known: Known,
): Promise<{ isCopy: boolean; notes: string[] }> {
  // Without organisers there are no votes in a backup, and nobody could end the time as a copy.
  if (known === 'current' || !(await hasOrganisers(tx))) return { isCopy: false, notes: [] }
  const since = await markCopy(tx, made)
  const unfinished: Unfinished[] = []
  for (const schema of schemas) unfinished.push(...((await schema.unfinished?.(tx, since)) ?? []))
  const place = await readOffsite(tx)
  if (place)
    unfinished.push({
      text: `backups are sent to ${place.url}, for the key of that time: if place or key has changed since, run offsite with -newkey`,
      isAtStake: true,
    })
  const isCopy = known !== 'real' && unfinished.some(({ isAtStake }) => isAtStake)
  if (!isCopy) await confirmReal(tx)
  const notes = [
    `everything since ${since} is lost; links and organisers that were withdrawn since then work again`,
    ...unfinished.map(({ text }) => `  ${text}`),
    'minutes lack the corrections, approvals and supplements that were added since then',
    ...(isCopy ? [`${copyWords}; a restore with -real confirms that at once`] : []),
  ]
  return { isCopy, notes }
}

/** Turns the settings into comments by which a trial would take ports 80 and 443, and order a certificate. */
export function withoutDomain(settings: string): string {
  if (!/^[ \t]*(?:export +)?PLENUM_DOMAIN *= *["']?[^\s"']/m.test(settings)) return settings
  return settings.replaceAll(
    /^[ \t]*(?:export +)?PLENUM_(?:DOMAIN|LISTEN|ORIGIN|PUBLICURL) *=/gm,
    '#real: $&',
  )
}
