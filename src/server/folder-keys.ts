/** The keys in a data folder: made at first, and brought back from a backup if they are lost. */
import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { openBackup } from '../db/backup/file.ts'
import type { Shelved } from './backup-shelf.ts'
import { exists } from '../db/local/account.ts'
import type { Log } from '../edge/log/log.ts'
import { writeWhole } from '../edge/files/write-file.ts'
import { folderFiles } from './settings/folder-defaults.ts'

/** Beside a key that replaces a lost one lies a note with its digest, until somebody has accepted it. */
const noteOf = (file: string): string => `${file}.lost`
const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex')
const read = (file: string): Promise<string> => readFile(file, 'utf8').catch(() => '')

export const makeMissing = (file: string, text: string): Promise<boolean> =>
  writeWhole(file, [text], { replace: false, asFolder: true })

/** Replaces the key `name` of an association, which is missing, from one of `backups` or else by a new one. */
export async function replaceLost(
  folder: string,
  { name, make }: (typeof folderFiles)[number],
  backups: readonly Shelved[],
  log: Log,
): Promise<void> {
  const file = join(folder, name)
  for (const { path } of backups) {
    const opened = await openBackup(createReadStream(path)).catch(() => null)
    await opened?.close()
    const text = opened?.head.files[name]
    if (text === undefined) continue
    await makeMissing(file, text)
    return log({
      level: 'warn',
      event: 'keyRecovered',
      reason: `${file} was missing, and is back from ${path}`,
    })
  }
  const text = make()
  await writeWhole(noteOf(file), [digestOf(text)], { replace: true, asFolder: true })
  await makeMissing(file, text)
}

/** The lost keys of a folder whose replacements nobody has accepted yet. */
export class LostKeys {
  readonly #notes: readonly string[]

  private constructor(notes: readonly string[]) {
    this.#notes = notes
  }

  static async find(folder: string, log: Log): Promise<LostKeys> {
    const notes: string[] = []
    for (const { name } of folderFiles) {
      const file = join(folder, name)
      if (!(await exists(noteOf(file)))) continue
      if ((await read(noteOf(file))) !== digestOf(await read(file))) {
        await rm(noteOf(file), { force: true })
        continue
      }
      notes.push(noteOf(file))
      const reason = `${file} was lost, and no backup here has it, so a new key signs from now on; earlier minutes stay valid. Put the old file back and restart, or accept the new key on the organiser's page`
      log({ level: 'error', event: 'keyLost', reason })
    }
    return new LostKeys(notes)
  }

  async any(): Promise<boolean> {
    return (await Promise.all(this.#notes.map(exists))).includes(true)
  }

  async accept(): Promise<void> {
    for (const note of this.#notes) await rm(note, { force: true })
  }
}
