import { statfs } from 'node:fs/promises'

export const megabyte = 1024 * 1024

/** What a backup leaves to PostgreSQL, which takes room for its log in pieces of 16 MB. */
export const spareBytes = 32 * megabyte

/** The room that a user other than root has on the disk of `path`; infinite if the system does not tell. */
export async function freeBytes(path: string): Promise<number> {
  const found = await statfs(path).catch(() => null)
  return found && found.blocks > 0 ? found.bavail * found.bsize : Infinity
}
