import { createReadStream } from 'node:fs'
import { readFile, rename, stat } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import type { Sql } from 'postgres'
import { type Backup, BackupRefused, takeBackup } from '../db/backup/backup.ts'
import { type Contents, contentsOf, readContents } from './backup-contents.ts'
import { BadBackup, DamagedBackup, openBackup, type Opened } from '../db/backup/file.ts'
import { checkRestorable, NotEmpty, restoreBackup } from '../db/backup/restore.ts'
import { codeOf, describeError, openPool } from '../db/pool.ts'
import { SetupError } from '../db/schema.ts'
import { doors } from '../doors.ts'
import { readSetting, whyUnreadable } from '../edge/files/read-file.ts'
import { whyUnwritable, writeWhole } from '../edge/files/write-file.ts'
import type { Outcome } from '../hub/door.ts'
import { withDatabase } from './commands.ts'
import type { Config } from './settings/config.ts'
import { folderFiles, hasFile, settingsName } from './settings/folder-defaults.ts'
import { type Known, settleRestore, withoutDomain } from './restored.ts'
import { decrypted } from './offsite/age.ts'
import { askSecret } from './offsite/ask-secret.ts'

const noTimeout = { statementTimeoutMs: 0 }

/** Whether an error comes from the file system, and not from the database or its connection. */
const isOfFile = (error: unknown): error is Error =>
  error instanceof Error && 'syscall' in error && codeOf(error) !== 'ECONNRESET'

/** Takes a backup of the database, and of these files by their names in a data folder. */
function take(
  sql: Sql,
  paths: Readonly<Record<string, string>>,
  version: string,
  reader: 'operator' | 'organiser',
): Promise<Backup> {
  const files = Object.entries(paths).map(([name, path]) => {
    const text = readSetting(path)
    if (text === null) throw new BackupRefused(`${path} cannot be read: ${whyUnreadable(path)}`)
    return [name, text] as const
  })
  return takeBackup(sql, doors, {
    plenum: version,
    files: Object.fromEntries(files),
    reader,
  })
}

/**
 * A backup for somebody who is not the operator: without settings and passwords, and not while it would hold a vote's
 * secrets. It has a connection of its own until the stream ends or is cancelled.
 *
 * @throws BackupRefused
 */
export async function streamBackup(config: Config, version: string): Promise<ReadableStream<Uint8Array>> {
  if (!config.database) throw new BackupRefused('there is no database')
  const sql = openPool(config.database, { timezone: null, max: 1, ...noTimeout })
  const end = (): Promise<void> => sql.end({ timeout: 0 })
  try {
    const { warnings, bytes } = await take(sql, config.keyFiles, version, 'organiser')
    if (warnings.length > 0) throw new BackupRefused(warnings.join('; '))
    return new ReadableStream({
      async pull(controller) {
        const next = await bytes.next().catch(async (error: unknown) => {
          await end()
          throw error
        })
        if (!next.done) return controller.enqueue(next.value)
        await end()
        controller.close()
      },
      async cancel() {
        await end()
        await bytes.return(null).catch(() => undefined)
      },
    })
  } catch (error) {
    await end()
    throw error
  }
}

/** The files that the operator's backups hold, by their names in a data folder. Only such a folder takes settings back. */
export function filesOf({ data, keyFiles }: Config, settings: string | null): Record<string, string> {
  if (data === null) return keyFiles
  const own = Object.fromEntries(folderFiles.map(({ name }) => [name, join(data, name)]))
  return { ...own, ...keyFiles, [settingsName]: settings ?? join(data, settingsName) }
}

/** `plenum backup FILE`. `settings` is the file of -config. */
export async function runBackup(
  config: Config,
  { file, settings, version }: { file: string; settings: string | null; version: string },
): Promise<Outcome<string | null>> {
  const paths = Object.fromEntries(
    Object.entries(filesOf(config, settings)).filter(([, path]) => hasFile(path)),
  )
  const work = async (sql: Sql): Promise<Outcome<string | null>> => {
    const isDamaged = file !== '-' && (await judgeFormer(file, await contentsOf(sql))) === 'damaged'
    const aside = `${file}.damaged-${new Date().toISOString().replaceAll(':', '')}`
    const unnoted = await noteBackup(sql)
    const { leftOut, warnings, bytes } = await take(sql, paths, version, 'operator')
    try {
      if (file === '-') for await (const part of bytes) await writeOut(part)
      else
        await writeWhole(file, bytes, {
          replace: true,
          ...(isDamaged && { check: () => rename(file, aside) }),
        })
    } catch (error) {
      if (!isOfFile(error)) throw error
      throw new SetupError(`${file} cannot be written: ${whyUnwritable(error)}`)
    }
    const notes = [
      ...unnoted,
      ...(isDamaged ? [`the former file was damaged or incomplete, and is kept as ${aside}`] : []),
      ...warnings.map((warning) => `but ${warning}: make another afterwards, and delete this one`),
      ...(leftOut.length > 0 ? [`left out, because Plenum did not make them: ${leftOut.join(', ')}`] : []),
      ...folderFiles
        .filter(({ name }) => !(name in paths))
        .map(({ flag }) => `it has no file of -${flag}, because none is set here`),
    ]
    const text = `the backup is in ${file}; it holds the members' links and the keys, so keep it secret`
    return { ok: true, text: file === '-' ? null : text, aside: notes.join('\n') }
  }
  return await withDatabase(config, work, noTimeout)
}

/** Lets the doors log a backup. A database that takes no writes must still be saved, so a failure is only reported. */
async function noteBackup(sql: Sql): Promise<string[]> {
  try {
    for (const { schema } of doors) if ('noteBackup' in schema) await schema.noteBackup?.(sql)
    return []
  } catch (error) {
    return [`this backup is not in the organisers' log: ${describeError(error)}`]
  }
}

function writeOut(part: Uint8Array): Promise<void> {
  if (process.stdout.listenerCount('error') === 0) process.stdout.on('error', () => undefined)
  return new Promise((resolve, reject) =>
    process.stdout.write(part, (error) => (error ? reject(error) : resolve())),
  )
}

/** Only an earlier backup of the same association is replaced: a slip of the hand must not cost the member list. */
async function judgeFormer(file: string, ours: Contents): Promise<'replaceable' | 'damaged'> {
  const found = await stat(file).catch(() => null)
  if (!found || (found.isFile() && found.size === 0)) return 'replaceable'
  const refusal = (what: string): SetupError =>
    new SetupError(`${file} exists and ${what}: choose another name, or delete it`)
  if (!found.isFile()) throw refusal('is not a backup')
  const theirs = await readContents(createReadStream(file)).catch((error: unknown) => {
    if (error instanceof DamagedBackup) return null
    if (error instanceof BadBackup) throw refusal(error.message.replace(/: [^:)]*$/, ''))
    throw refusal(`cannot be read (${whyUnreadable(file)})`)
  })
  if (!theirs) return 'damaged'
  if (theirs.id !== ours.id) throw refusal('is the backup of another association')
  if (ours.isEmpty && !theirs.isEmpty) throw refusal('has members or meetings, while this database has none')
  return 'replaceable'
}

/** Runs `work`, and puts the file's name before what is wrong with it. */
async function naming<T>(file: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    const name = file === '-' ? 'the input' : file
    if (error instanceof BadBackup) throw new SetupError(`${name} ${error.message}; nothing is restored`)
    if (isOfFile(error)) throw new SetupError(`${name} cannot be read: ${whyUnreadable(file)}`)
    throw error
  }
}

type Restore = Readonly<{
  file: string
  filesTo: string
  known: Known
  key: string | null
  withFiles?: boolean
}>

/** `plenum restore FILE`. Without -data, the backup's files go into `filesTo`. */
export async function runRestore(
  config: Config,
  { file, filesTo, known, key, withFiles = true }: Restore,
): Promise<Outcome> {
  return await naming(file, async () => {
    const readKey = async (): Promise<string> => key ?? (file === '-' ? '' : await askSecret('Key'))
    const opened = await openBackup(decrypted(file === '-' ? process.stdin : createReadStream(file), readKey))
    try {
      checkRestorable(opened.head, doors)
      return await withDatabase(
        config,
        (sql) => restore(sql, config, opened, { known, folder: withFiles ? (config.data ?? filesTo) : null }),
        noTimeout,
      )
    } finally {
      await opened.close()
    }
  })
}

async function restore(
  sql: Sql,
  config: Config,
  opened: Opened,
  { known, folder }: { known: Known; folder: string | null },
): Promise<Outcome> {
  const { files, made } = opened.head
  const notes: string[] = []
  // Files come first: without the commit they do no harm, and the next attempt finds them as it needs them.
  const writeFiles = async (keepsDomain: boolean): Promise<void> => {
    if (folder === null) return
    for (const { flag, name, make } of folderFiles) {
      const set = config.keyFiles[name]
      // A folder's first start would take a missing key for a lost one.
      const text = files[name] ?? (config.data !== null && set === undefined ? make() : undefined)
      if (text === undefined || (set !== undefined && readSetting(set) === text)) continue
      const path = join(folder, name)
      if (!(await put(path, text)))
        throw new SetupError(`${path} is not the one in the backup: move it away; nothing is restored`)
      if (config.data === null) notes.push(`give the server -${flag} ${path}`)
    }
    const saved = files[settingsName]
    if (saved === undefined || config.data === null) return
    const path = join(folder, settingsName)
    const settings = keepsDomain || hasFile(path) ? saved : withoutDomain(saved)
    if (!(await put(path, settings)))
      notes.push(`${path} stays as it is, though the backup has other settings`)
    else if (settings !== saved)
      notes.push(`a copy does not take the domain: for the real server, remove each "#real: " in ${path}`)
  }
  try {
    const rows = await restoreBackup(sql, doors, opened, async (tx) => {
      const settled = await settleRestore(tx, opened.head, known)
      notes.push(...settled.notes)
      await writeFiles(settled.keepsDomain)
    })
    return { ok: true, text: [`restored the backup of ${made}: ${rows} rows`, ...notes].join('\n') }
  } catch (error) {
    if (!(error instanceof NotEmpty)) throw error
    throw new SetupError(
      config.data === null
        ? `a restore needs an empty database, and ${error.message}: create a new one`
        : `a restore needs a new folder, and ${config.data} has data: name another, or move this one away`,
    )
  }
}

/** Writes a missing file. Resolves to whether the file has this text then. */
async function put(path: string, text: string): Promise<boolean> {
  try {
    return (
      (await writeWhole(path, [text], { replace: false, asFolder: true })) ||
      (await readFile(path, 'utf8')) === text
    )
  } catch (error) {
    throw new SetupError(`${path} cannot be written: ${whyUnwritable(error as Error)}; nothing is restored`)
  }
}
