// The data that a rebuild has set aside or left behind. No count reaches it, so it would keep a vote's secrets for good.

import { readdir, realpath, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { exists } from '../db/local/account.ts'
import { hasStopped } from '../db/local/cluster.ts'
import { currentBackup, isKnownClean, readSeal } from '../db/local/seal.ts'

/**
 * Deletes the data in `old` if it may hold secrets, and `restored` is a backup with all of it. A PostgreSQL that runs has no
 * such backup. The folder stays, since its name tells another process that this rebuild is done. Returns whether the data is gone.
 */
export async function deleteIfSecret(old: string, restored: string): Promise<boolean> {
  // A seal that does not say was also written without a look for other databases.
  if ((await currentBackup(old)) !== restored || (await readSeal(old))?.isClean !== false) return false
  const data = join(old, 'data')
  // What cannot be deleted is reported.
  await remove(data)
  return !(await exists(data))
}

/** The folders with old data that may hold a vote's secrets. They may also hold what no backup has, so a person has to delete them. */
export async function listOldSecrets(folder: string): Promise<string[]> {
  const found: string[] = []
  for (const name of await readdir(folder).catch(() => [])) {
    const old = join(folder, name)
    if (name.startsWith('postgres.old-') && (await exists(join(old, 'data'))) && !(await isKnownClean(old)))
      found.push(old)
  }
  return found
}

/** Removes the copies that are no longer being filled, and were never put in place. No rebuild can want them once the folder's PostgreSQL has changed. */
export async function removeUndecided(folder: string): Promise<void> {
  const real = await realpath(folder)
  for (const name of await readdir(real)) {
    const copy = join(real, name)
    // The number in a half one's name may be another process's by now.
    if (name.startsWith('postgres.ready-') || (name.startsWith('postgres.half-') && (await hasStopped(copy))))
      await remove(copy)
  }
}

export const remove = (path: string): Promise<void> =>
  rm(path, { recursive: true, force: true, maxRetries: 5 }).catch(() => undefined)
