/**
 * Gives a data folder a new PostgreSQL, filled from a backup. It is built as `postgres.half-PID`, and renamed to
 * `postgres.ready-ID` when it is whole. Then `postgres` becomes `postgres.old-ID`, which is the step that decides.
 */
import { createHash } from 'node:crypto'
import { readdir, realpath, rename } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { listShelved } from './backup-shelf.ts'
import { exists, serverAccount } from '../db/local/account.ts'
import { localOptions } from '../db/local/address.ts'
import { type Binaries, type Machine, type MajorGone, newestOwn, oldestMajor } from '../db/local/binaries.ts'
import { majorOf, runningServer } from '../db/local/cluster.ts'
import { FolderInUse, LocalPostgres } from '../db/local/local-postgres.ts'
import { controlOf, currentBackup, lastWritten } from '../db/local/seal.ts'
import { SetupError } from '../db/schema.ts'
import { isAlive } from '../edge/process/processes.ts'
import { syncFolder } from '../edge/files/write-file.ts'
import type { Outcome } from '../hub/door.ts'
import { runRestore } from './backup.ts'
import { deleteIfSecret, remove, removeUndecided } from './old-data.ts'
import type { Config } from './settings/config.ts'
import { backupsName, postgresName } from './settings/folder-defaults.ts'
import type { Known } from './restored.ts'

export type FolderConfig = Config & Readonly<{ data: string }>

export const commandOn = (folder: string, command: string, file?: string): string =>
  ['plenum', command, ...(file ? [quoted(file)] : []), '-data', quoted(folder)].join(' ')

const quoted = (path: string): string =>
  /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`

/** Where a folder's own backups can be. */
export const shelvesOf = ({ data, backups }: FolderConfig): string[] => [
  join(data, backupsName),
  ...(backups === null ? [] : [backups]),
]

/** The PostgreSQL that a rebuild takes: never npm's copy. */
export async function targetOf(folder: string, machine: Machine): Promise<Binaries | null> {
  return await newestOwn(machine, await serverAccount(join(folder, postgresName)))
}

/** Completes a rebuild that was killed after its deciding step, and removes what one left before that. */
export async function settleRebuild(folder: string): Promise<void> {
  const names = await readdir(folder).catch((): string[] => [])
  for (const name of names) {
    const [, step, id] = /^postgres\.(half|ready)-(\w+)$/.exec(name) ?? []
    if (step === 'half' && (Number(id) === process.pid || !isAlive(Number(id))))
      await remove(join(folder, name))
    if (step === 'ready' && names.includes(`postgres.old-${id}`) && !names.includes(postgresName))
      await renameOnce(join(folder, name), join(folder, postgresName))
  }
}

/** What a start does if the folder's PostgreSQL is gone. Resolves to what was done; throws `SetupError` if nothing was. */
export async function rebuildUnasked(
  config: FolderConfig,
  machine: Machine,
  gone: MajorGone,
): Promise<string> {
  const target = await targetOf(config.data, machine)
  if (!target) throw gone
  const backup = await currentBackup(join(config.data, postgresName))
  if (backup === null) throw new SetupError(`${gone.message}\n${await describeLoss(config, target)}`)
  try {
    return await rebuild(config, { machine, target, backup, withFiles: false, known: 'current' })
  } catch (error) {
    if (!(error instanceof SetupError)) throw error
    throw new SetupError(
      `${gone.message}\nMoving it to PostgreSQL ${target.major} has failed: ${error.message}`,
    )
  }
}

/** Says why the folder is not rebuilt by itself, and what it would cost. */
export async function describeLoss(config: FolderConfig, { major }: Binaries): Promise<string> {
  const all = await listShelved(...shelvesOf(config))
  const [newest] = all
  const unchanged = 'Nothing has been changed.'
  if (!newest || all.some(({ owner }) => owner !== newest.owner))
    return `${unchanged} Plenum knows no backup of this folder. With one of yours, this moves it to PostgreSQL ${major}, and loses all that was done after the backup:\n  ${commandOn(config.data, 'rebuild', 'FILE')}`
  const until = await lastWritten(join(config.data, postgresName))
  return `${unchanged} No backup is known to hold everything, as after a crash or a stop during a meeting's secret ballot. The newest is of ${newest.made.toISOString()}, and the database was last written at ${until.toISOString()}. This moves the folder to PostgreSQL ${major}, and loses what was done between those times, and the whole of a meeting's secret ballot that was under way:\n  ${commandOn(config.data, 'rebuild', newest.path)}`
}

/** @throws SetupError that says how to install one */
export async function requireTarget(folder: string, machine: Machine): Promise<Binaries> {
  const target = await targetOf(folder, machine)
  if (target) return target
  throw new SetupError(
    `a rebuild needs a PostgreSQL of this machine's, ${oldestMajor} or newer: sudo apt install postgresql`,
  )
}

type Plan = Readonly<{
  machine: Machine
  target: Binaries
  backup: string
  withFiles: boolean
  known: Known
  key?: string | null
}>

/** Resolves to a sentence about what was done. */
export async function rebuild(
  config: FolderConfig,
  { machine, target, backup, withFiles, known, key = null }: Plan,
): Promise<string> {
  const folder = config.data
  const cluster = join(folder, postgresName)
  const [major, control] = [await majorOf(cluster), await controlOf(cluster)]
  // Processes that begin the same rebuild together arrive at the same names, which only one of them gets.
  const id = createHash('sha256').update(`${control}${backup}`).digest('hex').slice(0, 8)
  const place = (name: string): string => `${cluster}.${name}`
  const [half, ready, old] = [place(`half-${process.pid}`), place(`ready-${id}`), place(`old-${id}`)]
  const requireUntouched = async (): Promise<void> => {
    if ((await runningServer(await realpath(cluster))) !== null || (await controlOf(cluster)) !== control)
      throw new FolderInUse('this folder is in use by another Plenum: stop that first')
  }
  await requireUntouched()
  let restored: Outcome
  try {
    const only = { ...machine, folders: [dirname(target.postgres)] }
    const postgres = await LocalPostgres.open(half, { machine: only, alone: true, log: () => undefined })
    try {
      restored = await runRestore(
        { ...config, database: localOptions(half) },
        { file: backup, filesTo: folder, withFiles, known, key },
      )
    } finally {
      await postgres.close()
    }
    if (!(await exists(old))) {
      await requireUntouched()
      await renameOnce(half, ready)
      await renameOnce(cluster, old)
    }
    await settleRebuild(folder)
    if ((await controlOf(cluster)) === control)
      throw new SetupError(`${old} is in the way: move it elsewhere`)
  } finally {
    await remove(half)
  }
  await removeUndecided(folder)
  const what = major === target.major ? 'been rebuilt' : `moved from PostgreSQL ${major} to ${target.major}`
  const left = (await deleteIfSecret(old, resolve(backup)))
    ? "The old data is deleted, since that backup has all of it, and its files may have held a vote's secrets"
    : `The old files are in ${old}: delete them once you have seen that all is well`
  return `the folder has ${what}, with the data of ${backup}. ${left}${known === 'current' ? '' : `\n${restored.text}`}`
}

/** It is no failure if another process was faster. */
async function renameOnce(from: string, to: string): Promise<void> {
  await rename(from, to).catch(async (error: unknown) => {
    if (!(await exists(to))) throw error
  })
  await syncFolder(dirname(to))
}
