// A backup can end the process, as when memory runs out. A file outlives that, so each start does not run into the same end.

import { readFile, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { isUnavailable } from '../db/failure.ts'
import { SetupError } from '../db/schema.ts'
import { writeWhole } from '../edge/files/write-file.ts'
import { isAlive, mayRunPrograms } from '../edge/process/processes.ts'
import { dayMs, type Shelved } from './backup-shelf.ts'

const firstPauseMs = 15 * 60_000

/** Runs `write`, unless an earlier attempt has died lately. Each further death makes the pause four times as long. */
export async function unlessDied(
  { path, owner, occasion }: Shelved,
  write: () => Promise<unknown>,
  isCancelled: () => boolean,
): Promise<void> {
  const mark = join(path, '..', `.${owner}.attempts`)
  const [count = 0, pid = 0] = (await readFile(mark, 'utf8').catch(() => '')).split(' ').map(Number)
  // Without the right to run programs, Deno cannot ask whether a process lives.
  const deaths = count > 0 && (pid === process.pid || !mayRunPrograms() || !isAlive(pid)) ? count : 0
  // A stop does not repeat itself, and the only chance of a backup before an upgrade deserves a second try.
  if (occasion !== 'stop' && deaths > (occasion === 'upgrade' ? 1 : 0)) {
    const { mtimeMs } = await stat(mark)
    const pauseMs = Math.min(firstPauseMs * 4 ** (deaths - 1), dayMs)
    if (Math.abs(Date.now() - mtimeMs) < pauseMs)
      throw new SetupError(
        `the last one broke off, perhaps for lack of memory; the next try is at ${new Date(mtimeMs + pauseMs).toISOString()}`,
      )
  }
  if (occasion !== 'stop')
    await writeWhole(mark, [`${deaths + 1} ${process.pid}`], { replace: true, asFolder: true })
  try {
    await write()
  } catch (error) {
    // If the database is gone, the backup may have ended it.
    if (isCancelled() || !isUnavailable(error)) await rm(mark, { force: true })
    throw error
  }
  await rm(mark, { force: true })
}
