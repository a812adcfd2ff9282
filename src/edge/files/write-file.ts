import { link, open, readdir, rename, rm, stat } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import process from 'node:process'
import { isAlive } from '../process/processes.ts'

export type WriteOptions = Readonly<{
  /** Whether an existing file gives way. */
  replace: boolean
  /** Whether root gives the file to the folder's owner. */
  asFolder?: boolean
  /** For files whose names differ: what a crash left of an earlier one of this kind is removed too. */
  kind?: string
  /** Gets the path of what was written, before that has its name. If it throws, the file is dropped. */
  check?: (path: string) => Promise<unknown>
}>

/**
 * Writes a file that only its owner can read. It gets its name once all of it is on the disk, so a crash leaves what
 * was there before. Resolves to false if there is a file that must not be replaced.
 */
export async function writeWhole(
  path: string,
  parts: Iterable<string> | AsyncIterable<Uint8Array>,
  { replace, asFolder = false, kind = basename(path), check }: WriteOptions,
): Promise<boolean> {
  const folder = dirname(path)
  const start = `.${kind}.half-`
  for (const name of await readdir(folder).catch(() => [])) {
    const pid = name.startsWith(start) ? Number(name.slice(start.length)) : 0
    if (pid === process.pid || (pid > 0 && !isAlive(pid))) await rm(join(folder, name), { force: true })
  }
  const half = join(folder, `${start}${process.pid}`)
  const file = await open(half, 'wx', 0o600)
  try {
    if (asFolder && process.getuid?.() === 0) {
      const { uid, gid } = await stat(folder)
      await file.chown(uid, gid)
    }
    for await (const part of parts) {
      const bytes = typeof part === 'string' ? Buffer.from(part) : part
      for (let done = 0; done < bytes.length;) done += (await file.write(bytes.subarray(done))).bytesWritten
    }
    await file.sync()
    await check?.(half)
    await (replace ? rename(half, path) : link(half, path))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false
    throw error
  } finally {
    await file.close()
    await rm(half, { force: true })
  }
  await syncFolder(folder)
  return true
}

/** Puts a folder's names on the disk. Not every file system can. */
export async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r').catch(() => null)
  await folder?.sync().catch(() => undefined)
  await folder?.close()
}

/** Explains an error of the file system, as the end of a sentence. */
export function whyUnwritable(error: Error & { code?: string }): string {
  const words: Readonly<Record<string, string>> = {
    ENOENT: 'its folder does not exist',
    EEXIST: 'a file is in the way',
    ENOTDIR: 'a file is in the way',
    EISDIR: 'it is a folder',
    EACCES: 'whoever runs this has no right to; run it as the owner, or as root',
    EPERM: 'whoever runs this has no right to; run it as the owner, or as root',
    EROFS: 'the file system is read-only',
    ENOSPC: 'the disk is full',
    EDQUOT: 'the quota is used up',
  }
  const known = words[error.code ?? '']
  return known ? `${known} (${error.code})` : error.message
}
