import { chmod, mkdir, stat } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import type { Sql } from 'postgres'
import { contentsOf } from './backup-contents.ts'
import { listShelved, ownerOf } from './backup-shelf.ts'
import { exists } from '../db/local/account.ts'
import { type Machine, MajorGone } from '../db/local/binaries.ts'
import { majorOf } from '../db/local/cluster.ts'
import { LocalPostgres } from '../db/local/local-postgres.ts'
import { currentBackup, positionOf, readSeal, type Seal, writeSeal } from '../db/local/seal.ts'
import { describeError } from '../db/pool.ts'
import { readOwedRewrites } from '../db/rewrite.ts'
import { lacksAll } from '../db/rights.ts'
import { SetupError } from '../db/schema.ts'
import { doors } from '../doors.ts'
import type { Log } from '../edge/log/log.ts'
import { whyUnwritable } from '../edge/files/write-file.ts'
import type { Door, Outcome } from '../hub/door.ts'
import { type AutoBackups, maxBackupMs } from './auto-backups.ts'
import { runCommand, withDatabase } from './commands.ts'
import { LostKeys, makeMissing, replaceLost } from './folder-keys.ts'
import { removeUndecided } from './old-data.ts'
import {
  commandOn,
  describeLoss,
  type FolderConfig,
  rebuild,
  rebuildUnasked,
  requireTarget,
  settleRebuild,
  shelvesOf,
  targetOf,
} from './rebuild.ts'
import type { Config } from './settings/config.ts'
import { backupsName, folderFiles, postgresName, settingsName } from './settings/folder-defaults.ts'
import { hasOrganisers, type Known } from './restored.ts'
import { isBallotRunning, Rewrites } from './rewrites.ts'

const firstSettings = `# Plenum's settings: one NAME=value a line. "plenum help all" lists the variables. Restart Plenum after a change.
# Where it listens. :8199 lets the other devices of your network in:
#PLENUM_LISTEN=127.0.0.1:8199
# Then keep the status pages, which show members' names, to this machine:
#PLENUM_ADMINLISTEN=127.0.0.1:8198
# Behind a web server, the address in members' browsers:
#PLENUM_ORIGIN=https://meetings.example.org
#PLENUM_BEHINDPROXY=true
`

/** Commands that may make a folder. For the others a missing one is a mistyped path. */
const makers = new Set(['serve', 'init', 'restore'])
/** Commands that need the folder for themselves. */
const loners = new Set(['serve', 'restore', 'rebuild'])

export type FolderDeps = Readonly<{
  machine: Machine
  log: Log
  /** Tells a supervisor that the next step may take this long. */
  takeTime: (ms: number) => void
}>

/** An open data folder. */
export type DataFolder = Readonly<{
  postgres: LocalPostgres
  lostKeys: LostKeys
  /** The last user backs up what has changed, and stops PostgreSQL. A server makes its backup in any case. */
  close: (backups: AutoBackups) => Promise<void>
}>

/**
 * Opens the data folder for a command: makes what is missing, and starts its PostgreSQL unless that runs. The settings
 * have to be read again afterwards.
 *
 * @throws SetupError
 */
export async function openFolder(
  config: FolderConfig,
  command: string,
  deps: FolderDeps,
): Promise<DataFolder> {
  const folder = config.data
  let postgres: LocalPostgres | undefined
  try {
    await prepare(folder, command)
    const opened = (postgres = await openPostgres(config, command, deps))
    await removeUndecided(folder)
    // A restore brings its own files.
    if (command !== 'restore') await makeFiles(config, command, deps.log)
    if (command === 'serve') await warnOfAge(folder, deps)
    const lostKeys = await LostKeys.find(folder, deps.log)
    return { postgres, lostKeys, close: (backups) => close(config, opened, backups, { ...deps, command }) }
  } catch (error) {
    await postgres?.close()
    throw explain(error, folder)
  }
}

function explain(error: unknown, folder: string): unknown {
  if (!(error instanceof Error && 'syscall' in error)) return error
  return new SetupError(`-data: ${folder} cannot be used: ${whyUnwritable(error)}`, { cause: error })
}

async function prepare(folder: string, command: string): Promise<void> {
  if (makers.has(command)) await mkdir(folder, { recursive: true, mode: 0o700 })
  await settleRebuild(folder)
  const data = await stat(join(folder, postgresName, 'data')).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error
  })
  if (!data && !makers.has(command))
    throw new SetupError(
      `-data: ${folder} is not a folder of Plenum's; "plenum -data" or "plenum init -data" makes a new one`,
    )
  // A copy that has lost its modes shows keys and backups to every user.
  if (data && (data.mode & 0o007) !== 0) await chmod(folder, 0o700)
}

async function openPostgres(config: FolderConfig, command: string, deps: FolderDeps): Promise<LocalPostgres> {
  const { machine, log } = deps
  const open = (): Promise<LocalPostgres> =>
    LocalPostgres.open(join(config.data, postgresName), { machine, log, alone: loners.has(command) })
  try {
    return await open()
  } catch (error) {
    if (!(error instanceof MajorGone) || command === 'restore') throw error
    deps.takeTime(maxBackupMs)
    // Otherwise systemd would end a long rebuild, and each start would begin it again.
    const extending = setInterval(deps.takeTime, maxBackupMs / 2, maxBackupMs)
    const reason = await rebuildUnasked(config, machine, error).finally(() => clearInterval(extending))
    log({ level: 'warn', event: 'postgresRebuilt', reason })
    return await open()
  }
}

async function makeFiles(config: FolderConfig, command: string, log: Log): Promise<void> {
  const folder = config.data
  const make = async (name: string, text: () => string): Promise<void> => {
    const file = join(folder, name)
    if (!(await exists(file)) && (await makeMissing(file, text())))
      log({ level: 'info', event: 'fileMade', file })
  }
  if (makers.has(command)) await refuseFreshStart(config)
  for (const key of folderFiles) {
    if (await exists(join(folder, key.name))) continue
    // An association has had its key from the start, unless a flag names another.
    const owner = key.name in config.keyFiles ? null : await withDatabase(config, associationIn)
    const backups = (await listShelved(...shelvesOf(config))).filter((one) => one.owner === owner)
    if (owner !== null) await replaceLost(folder, key, backups, log)
    else if (makers.has(command) || command === 'migrate') await make(key.name, key.make)
  }
  if (makers.has(command)) await make(settingsName, () => firstSettings)
}

/** The mark on the backups of the database's association; null if it has none yet. */
async function associationIn(sql: Sql): Promise<string | null> {
  return (await hasOrganisers(sql)) ? ownerOf(await contentsOf(sql)) : null
}

/** A folder that has backups but no data has lost it, and must not become a new association in silence. */
async function refuseFreshStart(config: FolderConfig): Promise<void> {
  const shelf = join(config.data, backupsName)
  const [newest] = await listShelved(shelf)
  if (newest && (await withDatabase(config, contentsOf)).id === null)
    throw new SetupError(
      `${config.data} has backups, but its database is missing or empty. This brings back the newest:\n  ${commandOn(config.data, 'restore', newest.path)}\nTo begin a new association instead, move ${shelf} away`,
    )
}

/** A system's upgrade removes the older PostgreSQL sooner or later. */
async function warnOfAge(folder: string, { machine, log }: FolderDeps): Promise<void> {
  const [major, target] = [await majorOf(join(folder, postgresName)), await targetOf(folder, machine)]
  if (major === null || !target || target.major <= major) return
  const reason = `this folder runs on PostgreSQL ${major}, and the machine has ${target.major}. To move it, stop Plenum and run: ${commandOn(folder, 'rebuild')}`
  log({ level: 'warn', event: 'postgresOutdated', reason })
}

async function close(
  config: FolderConfig,
  postgres: LocalPostgres,
  backups: AutoBackups,
  { command, log }: FolderDeps & { command: string },
): Promise<void> {
  const cluster = join(config.data, postgresName)
  const failed = (error: unknown): null => {
    log({
      level: 'error',
      event: 'backupFailed',
      reason: `the backup at the stop has failed: ${describeError(error)}`,
    })
    return null
  }
  const isLast = await postgres.leave()
  if (!isLast && command === 'serve') await backups.atStop()
  // What cannot be done now stays owed until the next start.
  if (isLast) await withDatabase(config, (sql) => new Rewrites(config, log).look(sql)).catch(() => undefined)
  const current = isLast ? await backUpAll(config, backups).catch(failed) : null
  await postgres.close()
  if (current) await writeSeal(cluster, current).catch(failed)
}

/** No backup has a database that somebody has added to the folder's PostgreSQL. */
async function hasOtherDatabases(sql: Sql): Promise<boolean> {
  const others = await sql`
    select from pg_database where not datistemplate and datname not in ('postgres', current_database())`
  return others.length > 0
}

/** Resolves to a backup after which nothing was written; null if there is none. */
async function backUpAll(config: FolderConfig, backups: AutoBackups): Promise<Omit<Seal, 'control'> | null> {
  const known = await readSeal(join(config.data, postgresName))
  return await withDatabase(config, async (sql) => {
    let position = await positionOf(sql)
    if (known?.position === position) return known
    // PostgreSQL's own housekeeping writes too, now and then.
    for (let tries = 0; tries < 3; tries++) {
      const made = await backups.atStop()
      if (!made?.isComplete || (await hasOtherDatabases(sql))) break
      // An older release's tables have no list of owed rewrites.
      const owed = await readOwedRewrites(sql).catch(() => null)
      const isClean = made.isClean && owed?.length === 0
      const before = position
      position = await positionOf(sql)
      if (position === before) return { backup: made.path, position, isClean }
    }
    return null
  })
}

/** `plenum rebuild`: from `file`, or else with everything that the folder holds. */
export async function runRebuild(
  config: FolderConfig,
  { file, known, key }: { file: string | null; known: Known; key: string | null },
  deps: FolderDeps & { backups: AutoBackups },
): Promise<Outcome> {
  const { data: folder } = config
  const { machine } = deps
  const cluster = join(folder, postgresName)
  try {
    await prepare(folder, 'rebuild')
    const target = await requireTarget(folder, machine)
    if (file !== null) {
      const isCurrent = resolve(file) === (await currentBackup(cluster))
      const plan = { machine, target, backup: file, withFiles: true, key }
      return {
        ok: true,
        text: await rebuild(config, { ...plan, known: isCurrent && known !== 'copy' ? 'current' : known }),
      }
    }
    // If the old version is gone, opening it is all that is needed.
    const opened = await openFolder(config, 'rebuild', deps)
    const isBallotOn = await withDatabase(config, isBallotRunning).finally(() => opened.close(deps.backups))
    if ((await majorOf(cluster)) === target.major)
      return {
        ok: true,
        text: `the folder runs on PostgreSQL ${target.major}, the newest that this machine has`,
      }
    if (isBallotOn)
      return {
        ok: false,
        text: "Nothing has been changed. A meeting's secret ballot is under way, and no backup holds its ballots. Start Plenum, and rebuild once the chair has ended or cancelled it",
      }
    const backup = await currentBackup(cluster)
    if (backup === null) return { ok: false, text: await describeLoss(config, target) }
    return {
      ok: true,
      text: await rebuild(config, { machine, target, backup, withFiles: false, known: 'current' }),
    }
  } catch (error) {
    throw explain(error, folder)
  }
}

/** Does what `plenum init` does if the database has no members' tables yet, and returns the organiser's link; else null. */
export async function initialiseFolder(config: Config): Promise<string | null> {
  const foreign = doors.flatMap(({ schema }: Door) => schema.foreign ?? [])
  const lacks = await withDatabase(config, (sql) =>
    Promise.all(foreign.map((tables) => lacksAll(sql, tables))),
  )
  if (lacks.includes(false)) return null
  const { doorCommands } = await import('./settings/commands.ts')
  const init = doorCommands.find(({ name }) => name === 'init')
  if (!init) return null
  const { text, ok } = await runCommand(config, init, null)
  if (!ok) throw new SetupError(text)
  return text
}
