import { createReadStream } from 'node:fs'
import { chown, mkdir, readdir, rm, stat } from 'node:fs/promises'
import { basename, dirname } from 'node:path'
import process from 'node:process'
import pLimit from 'p-limit'
import type { ISql, Sql } from 'postgres'
import { takeBackup } from '../db/backup/backup.ts'
import { contentsOf, readContents } from './backup-contents.ts'
import { BadBackup } from '../db/backup/file.ts'
import { dayMs, listShelved, type Occasion, ownerOf, type Shelved, shelve, surplus } from './backup-shelf.ts'
import { codeOf, describeError, openPool } from '../db/pool.ts'
import { SetupError } from '../db/schema.ts'
import { doors } from '../doors.ts'
import type { Log } from '../edge/log/log.ts'
import { readSetting } from '../edge/files/read-file.ts'
import { whyUnwritable, writeWhole } from '../edge/files/write-file.ts'
import type { Door, SecretPeriod, Standing } from '../hub/door.ts'
import { freeBytes, spareBytes } from './disk.ts'
import type { Config } from './settings/config.ts'
import { isBehind } from './upgrade.ts'
import { isCopy } from '../db/backup/restored.ts'
import { unlessDied } from './backup-attempts.ts'
import { hasEndedSince, holdingSecrets, lastBeforeSecrets, replacedBy } from './secret-backups.ts'
import { rememberBackups } from './kept-backups.ts'

/** How long a backup may take, and how long while people wait for a restart. */
export const maxBackupMs = 600_000
const maxHurriedMs = 7000

/** How many looks pass before a backup that has failed is tried again. */
const pauses = { on: 0, failing: 12 } as const

export type BackupsDeps = Readonly<{
  version: string
  /** The files that belong into a backup, by their names in a data folder. */
  paths: Readonly<Record<string, string>>
  log: Log
  /** Tells a supervisor that the next step may take this long. */
  takeTime: (ms: number) => void
}>

/** A backup that was read back. It is not complete if the database has tables that Plenum did not make, or a meeting's ballot. */
export type Made = Readonly<{ path: string; made: Date; isClean: boolean; isComplete: boolean }>

/** The backups that Plenum makes by itself. A failure is logged, and stops nothing else. */
export class AutoBackups {
  readonly #config: Config
  readonly #deps: BackupsDeps
  /** As last read, so that a key which is deleted while in use is still saved. */
  readonly #files: Record<string, string> = {}
  #state: keyof typeof pauses = 'on'
  #told = ''
  #pause = 0
  /** What had been finished at the last backup, or at the start. */
  #finished: string | null = null
  /** The last backup that this process has read back, with the periods as they stand in it. */
  #checked = { made: new Date(0), periods: [] as SecretPeriod[] }
  /** The backups with a finished vote's secrets that could not be deleted. */
  #undeletable: readonly string[] = []
  readonly #inTurn = pLimit(1)
  #beforeUpgrade: Made | null = null
  #isCancelled = false
  #maxMs = maxBackupMs
  /** Ends the backup that is being made. */
  #cancel = (): void => undefined

  constructor(config: Config, deps: BackupsDeps) {
    this.#config = config
    this.#deps = deps
    if (config.backups !== null) this.#readFiles()
  }

  get isFailing(): boolean {
    return this.#state === 'failing'
  }

  get hasUndeletable(): boolean {
    return this.#undeletable.length > 0
  }

  async standing(sql: ISql): Promise<Pick<Standing, 'backups' | 'lastBackup'>> {
    if (this.#config.backups === null) return { backups: 'off', lastBackup: null }
    const [last] = await this.#own(sql)
    return { backups: this.#state, lastBackup: last?.made.toISOString() ?? null }
  }

  /** Notes what is finished already. */
  async begin(sql: ISql): Promise<void> {
    if (this.#config.backups !== null) this.#finished = await finishedIn(sql)
  }

  /** Makes a backup if a meeting has ended, or a day has passed. Then deletes those with a finished vote's secrets. */
  async look(sql: ISql, stopping: AbortSignal): Promise<void> {
    if (this.#config.backups === null || this.#pause-- > 0 || (await isCopy(sql))) return
    const finished = await finishedIn(sql)
    const periods = await secretPeriodsIn(sql)
    const own = await this.#own(sql)
    // One from the future is of a clock that was wrong, and must not hide today's.
    const hasDaily = own.some(
      ({ occasion, made }) => occasion === 'daily' && Math.abs(Date.now() - made.getTime()) <= dayMs,
    )
    const hasEnded = finished !== (this.#finished ?? finished) || this.#needsReplacement(own, periods)
    const isDue = hasEnded || !hasDaily
    if (stopping.aborted) return
    if (!isDue || (await this.#make(hasEnded ? 'meeting' : 'daily'))) this.#finished = finished
    this.#pause = isDue ? pauses[this.#state] : 0
    await this.#forget(this.#replaced(own))
  }

  /** Records which backups the folder has. One that cannot be read, as on a disk that is not mounted, may still have all. */
  async remember(sql: ISql): Promise<void> {
    const { backups: location } = this.#config
    if (location === null) return
    const isReadable = await readdir(location).then(
      () => true,
      () => false,
    )
    const present = (await this.#own(sql)).map((one) => ({ ...one, name: basename(one.path) }))
    await rememberBackups(sql, { place: 'local', location }, present, isReadable)
  }

  /** A file with a later name proves nothing, as a clock may have been wrong. So only a backup of this process replaces others. */
  #replaced(own: readonly Shelved[]): Shelved[] {
    return replacedBy(this.#checked.made, own, this.#checked.periods)
  }

  #needsReplacement(own: readonly Shelved[], periods: readonly SecretPeriod[]): boolean {
    const [newest] = own
    return (
      this.#replaced(own).length < holdingSecrets(own, periods).length ||
      (newest !== undefined && hasEndedSince(newest.made, periods))
    )
  }

  /** Logs each failure once. */
  async #forget(backups: readonly Shelved[]): Promise<void> {
    const { log } = this.#deps
    const undeletable: string[] = []
    for (const { path: file } of backups)
      try {
        await rm(file, { force: true })
        log({ level: 'info', event: 'secretBackupDeleted', file })
      } catch (error) {
        undeletable.push(file)
        if (!this.#undeletable.includes(file))
          log({ level: 'error', event: 'secretBackupKept', file, reason: describeError(error) })
      }
    this.#undeletable = undeletable
  }

  /** Ends a backup that is being made. Only that of the stop may follow. */
  cancel(): void {
    this.#isCancelled = true
    this.#cancel()
  }

  /** Shortens the time for the backup at the stop. */
  hurry(): void {
    this.#maxMs = maxHurriedMs
  }

  /** Makes one backup, however often the migration has to be tried. */
  async beforeMigration(logProgress: Log = this.#deps.log): Promise<void> {
    if (this.#beforeUpgrade) return
    this.#beforeUpgrade = await this.#make('upgrade', async (sql) => {
      if (!(await isBehind(sql))) return false
      logProgress({
        level: 'info',
        event: 'migrating',
        reason: 'making a backup before the upgrade',
        seconds: 0,
      })
      return true
    })
  }

  atStop(): Promise<Made | null> {
    return this.#make('stop')
  }

  forOffsite(): Promise<Made | null> {
    return this.#make('offsite')
  }

  async #own(sql: ISql): Promise<Shelved[]> {
    const all = await listShelved(this.#config.backups ?? '')
    const owner = ownerOf(await contentsOf(sql))
    return all.filter((one) => one.owner === owner)
  }

  #readFiles(): Record<string, string> {
    for (const [name, path] of Object.entries(this.#deps.paths)) {
      const text = readSetting(path)
      if (text !== null) this.#files[name] = text
    }
    return this.#files
  }

  #make(occasion: Occasion, isNeeded?: (sql: Sql) => Promise<boolean>): Promise<Made | null> {
    return this.#inTurn(() =>
      this.#isCancelled && occasion !== 'stop' ? null : this.#attempt(occasion, isNeeded),
    )
  }

  async #attempt(occasion: Occasion, isNeeded?: (sql: Sql) => Promise<boolean>): Promise<Made | null> {
    const { database, backups: folder } = this.#config
    if (!database || folder === null) return null
    const sql = openPool(database, { timezone: null, max: 1, statementTimeoutMs: 0 })
    let ended: 'cancelled' | 'late' | null = null
    const end = (why: typeof ended): void => {
      ended ??= why
      void sql.end({ timeout: 0 })
    }
    this.#cancel = () => end('cancelled')
    // An upgrade would go on without its backup.
    const timer = occasion === 'upgrade' ? undefined : setTimeout(end, this.#maxMs, 'late')
    try {
      if (isNeeded && !(await isNeeded(sql))) return null
      if (occasion === 'stop' || occasion === 'upgrade') this.#deps.takeTime(maxBackupMs)
      return await this.#write(sql, folder, occasion)
    } catch (error) {
      if (ended !== 'cancelled')
        this.#fail(`no backup was made in ${folder}: ${ended ? 'it took too long' : explain(error)}`)
      return null
    } finally {
      clearTimeout(timer)
      await sql.end({ timeout: 0 })
    }
  }

  async #write(sql: Sql, folder: string, occasion: Occasion): Promise<Made | null> {
    const { version, log } = this.#deps
    const contents = await contentsOf(sql)
    // A copy may share this folder with the real server, whose backups it would push out.
    if (contents.id === null || (await isCopy(sql))) return null
    const about = { plenum: version, files: this.#readFiles(), reader: 'shelf' } as const
    const { made, warnings, leftOut, bytes } = await takeBackup(sql, doors, about)
    // The older Plenum, which would restore it, cannot end a ballot that lacks its keys.
    if (occasion === 'upgrade' && warnings.length > 0) {
      log({ level: 'info', event: 'backupPutOff', reason: `no backup is made now: ${warnings.join('; ')}` })
      return null
    }
    const periods = await secretPeriodsIn(sql)
    await makeFolder(folder)
    const all = await listShelved(folder)
    const size = all[0] ? (await stat(all[0].path)).size : 0
    if ((await freeBytes(folder)) < size + spareBytes) throw new SetupError('the disk is too full for it')
    // An older release's periods may be incomplete until the upgrade has added to them.
    const isClean = occasion !== 'upgrade' && periods.every(({ until }) => until !== null)
    const fresh = shelve(folder, made, occasion, { ...contents, isClean })
    const check = (path: string): Promise<unknown> => readContents(createReadStream(path))
    const options = { replace: true, asFolder: true, kind: fresh.owner, check }
    await unlessDied(
      fresh,
      () => writeWhole(fresh.path, bytes, options),
      () => this.#isCancelled,
    )
    this.#checked = { made, periods }
    const own = all.filter(({ owner }) => owner === fresh.owner)
    // `look` deletes those with secrets, and reports one that will not go.
    const exempt = [...lastBeforeSecrets(own, periods, made), ...holdingSecrets(own, periods)]
    for (const old of surplus(all, fresh)) if (!exempt.includes(old)) await rm(old.path, { force: true })
    // No look follows a stop.
    if (occasion === 'stop') await this.#forget(this.#replaced(own))
    this.#state = 'on'
    this.#told = ''
    log({ level: 'info', event: 'backupMade', occasion, file: fresh.path })
    return { path: fresh.path, made, isClean, isComplete: leftOut.length === 0 && warnings.length === 0 }
  }

  /** Logs each reason once in a row. */
  #fail(reason: string): void {
    this.#state = 'failing'
    if (reason === this.#told) return
    this.#told = reason
    this.#deps.log({ level: 'error', event: 'backupFailed', reason })
  }
}

async function finishedIn(sql: ISql): Promise<string> {
  return (await Promise.all(doors.map(async ({ schema }: Door) => await schema.finished?.(sql)))).join()
}

export async function secretPeriodsIn(sql: ISql): Promise<SecretPeriod[]> {
  return (
    await Promise.all(doors.map(async ({ schema }: Door) => (await schema.secretPeriods?.(sql)) ?? []))
  ).flat()
}

/** Not its parents: if they are missing, a disk is not mounted or the data folder has been moved. */
async function makeFolder(folder: string): Promise<void> {
  try {
    await mkdir(folder, { mode: 0o700 })
  } catch (error) {
    if (codeOf(error) === 'EEXIST') return
    throw error
  }
  const { uid, gid } = await stat(dirname(folder))
  if (process.getuid?.() === 0) await chown(folder, uid, gid)
}

function explain(error: unknown): string {
  if (error instanceof BadBackup) return 'what was written could not be read back'
  const isOfFile =
    error instanceof Error && 'syscall' in error && !/^(connect|read)$/.test(String(error.syscall))
  return isOfFile ? whyUnwritable(error) : describeError(error)
}
