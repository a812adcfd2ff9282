// Tries at a new place all that the server will do there.

import { randomUUID } from 'node:crypto'
import type { Sql } from 'postgres'
import { takeBackup } from '../../db/backup/backup.ts'
import { describeError } from '../../db/pool.ts'
import { SetupError } from '../../db/schema.ts'
import { doors } from '../../doors.ts'
import { PlaceRefusal } from './refusal.ts'
import { type Place, Remote } from './remote.ts'

/** A backup grows by this much with one large paper. */
const growthBytes = 25_000_000
const maxTrialMs = 40 * 60_000

const inMegabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`

export async function measureBackup(sql: Sql): Promise<number> {
  const { bytes } = await takeBackup(sql, doors, { plenum: '', files: {}, reader: 'shelf' })
  let size = 0
  for await (const part of bytes) size += part.length
  await sql`rollback`
  return size
}

function* zeros(size: number): Generator<Uint8Array> {
  const part = Buffer.alloc(65_536)
  for (let left = size; left > 0; left -= part.length) yield part.subarray(0, left)
}

async function trySize(remote: Remote, name: string, backupBytes: number): Promise<string | null> {
  const failureAt = (size: number): Promise<unknown> =>
    remote.put(name, name, { size, parts: zeros(size) }).then(
      () => null,
      (error: unknown) => error,
    )
  const later = await failureAt(backupBytes + growthBytes)
  if (later === null) return null
  const now = await failureAt(backupBytes)
  // The server makes room by deleting its older backups.
  if (now !== null && !(now instanceof PlaceRefusal && now.isFull))
    return `no backup will arrive there: a backup has ${inMegabytes(backupBytes)}, and ${describeError(now)}`
  return `a backup has ${inMegabytes(backupBytes)} and grows with each paper, and a file of ${inMegabytes(backupBytes + growthBytes)} has failed: ${describeError(later)}`
}

/** Returns warnings. Throws if not even a small file can be kept there. */
export async function tryPlace(place: Place, backupBytes: number): Promise<string[]> {
  const remote = new Remote(place, AbortSignal.timeout(maxTrialMs))
  const name = `plenum-trial-${randomUUID()}`
  const warnings: (string | null)[] = []
  try {
    const sent = await remote.put(name, `${name}-unfinished`, {
      size: name.length,
      parts: [Buffer.from(name)],
    })
    await remote.verify(sent)
    if (!(await remote.list('plenum-trial-')).includes(name)) throw new SetupError('its files are not listed')
    await remote.remove(name)
    warnings.push(await trySize(remote, name, backupBytes))
  } finally {
    for (const one of place.region === null ? [name, `${name}-unfinished`] : [name])
      await remote.remove(one).catch(() => undefined)
    warnings.push(await remote.purgeDeleted(name, (one) => one === name))
  }
  return warnings.filter((warning) => warning !== null)
}
