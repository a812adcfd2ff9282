import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { ISql } from 'postgres'
import { diskFullState, isStorageFault } from '../db/failure.ts'
import { hostFault } from '../db/local/cluster.ts'
import type { Log, LogEntry } from '../edge/log/log.ts'
import type { Standing, Upkeep } from '../hub/door.ts'
import { type AutoBackups, secretPeriodsIn } from './auto-backups.ts'
import { freeBytes, megabyte, spareBytes } from './disk.ts'
import type { LostKeys } from './folder-keys.ts'
import { postgresName } from './settings/folder-defaults.ts'
import type { Config } from './settings/config.ts'
import { confirmReal, describeCopy } from './restored.ts'
import { copyWords, isCopy } from '../db/backup/restored.ts'
import { troubleOf } from './offsite/plan.ts'
import { sendIfDue } from './offsite/send.ts'
import { confirmDeleted, type PlaceKind, readKeptBackups, replacementMs } from './kept-backups.ts'
import { listOldSecrets, removeUndecided } from './old-data.ts'
import { Rewrites } from './rewrites.ts'
import { type Offsite, readOffsite } from './offsite/store.ts'

/** Disk and backups are looked after once in this many intervals of -poll. */
const pollsPerLook = 5
const lowBytes = 200 * megabyte
/** How long PostgreSQL's word counts that its disk is full, or that it cannot write. */
const rememberedMs = 60_000

const diskWords = {
  low: 'the disk is nearly full: make room on it',
  full: 'the disk is full, so nothing can be stored: make room on it',
} as const

export type CaretakerDeps = Readonly<{ backups: AutoBackups; lostKeys: LostKeys | null; log: Log }>

/** Looks after what an administrator would: backups, room on the disk, the signing key. */
export class Caretaker implements Upkeep {
  readonly #config: Config
  readonly #deps: CaretakerDeps
  readonly #rewrites: Rewrites
  readonly #stopping = new AbortController()
  #running: Promise<void> = Promise.resolve()
  /** An upload can take long, and must not hold up the rest. */
  #sending: Promise<void> | null = null
  #offsiteTrouble: string | null = null
  #isCopy = false
  #refusedAt = -Infinity
  #faultAt = -Infinity
  #isReadOnly = false
  #toldDisk: Standing['disk'] = 'fine'
  #toldFault: string | null = null
  #toldKept: readonly string[] = []

  constructor(config: Config, deps: CaretakerDeps) {
    this.#config = config
    this.#deps = deps
    this.#rewrites = new Rewrites(config, deps.log)
  }

  start(sql: ISql): void {
    const { signal } = this.#stopping
    const { backups } = this.#deps
    const { data } = this.#config
    // A database that does not answer is logged by those who serve from it.
    const ignore = (): void => undefined
    this.#running = (async () => {
      await this.#tellCopy(sql).catch(ignore)
      for (const folder of await this.#oldSecrets().catch(() => []))
        this.#deps.log({ level: 'warn', event: 'oldDataKept', folder })
      if (!signal.aborted) await backups.begin(sql).catch(ignore)
      while (await wait(this.#config.pollMs * pollsPerLook, true, { signal }).catch(() => false)) {
        await this.#tellDisk()
        await this.#tellCopy(sql).catch(ignore)
        await this.#lookAtMode(sql).catch(ignore)
        await this.#hostFault()
        // A rebuild that ran at the start may have been killed since.
        if (data !== null) await removeUndecided(data).catch(ignore)
        await this.#rewrites.look(sql, signal).catch(ignore)
        await backups.look(sql, signal).catch(ignore)
        await this.#tellKept(sql).catch(ignore)
        await this.#lookOffsite(sql).catch(ignore)
      }
    })()
  }

  /** It resolves at the latest when the pool that `start` was given has ended. */
  async stop(): Promise<void> {
    this.#stopping.abort()
    this.#deps.backups.cancel()
    await this.#running
    await this.#sending
  }

  /** Sees every entry of the log, where each door reports what the database has refused. */
  note(entry: LogEntry): void {
    const said = 'error' in entry ? entry.error : 'reason' in entry ? entry.reason : ''
    const state = typeof said === 'string' && said[5] === ':' ? said.slice(0, 5) : ''
    if (state === diskFullState) this.#refusedAt = performance.now()
    else if (isStorageFault(state)) this.#faultAt = performance.now()
  }

  takesNoWrites(): boolean {
    return this.#isReadOnly || performance.now() - this.#faultAt < rememberedMs
  }

  async disk(): Promise<Standing['disk']> {
    const { data } = this.#config
    const wasRefused = performance.now() - this.#refusedAt < rememberedMs
    if (data === null) return wasRefused ? 'full' : 'fine'
    const free = await freeBytes(data)
    return free < (wasRefused ? spareBytes : megabyte) ? 'full' : free < lowBytes ? 'low' : 'fine'
  }

  async standing(sql: ISql): Promise<Standing> {
    const { backups, lostKeys } = this.#deps
    const isKeyLost = (await lostKeys?.any()) ?? false
    const place = await readOffsite(sql)
    const offsite = place && {
      last: place.copiedAt?.toISOString() ?? null,
      isFailing: !this.#isCopy && troubleOf(place) !== null,
    }
    const undeletable = this.#isCopy ? null : await this.#placeWithSecrets(sql, place)
    return { disk: await this.disk(), isKeyLost, offsite, undeletable, ...(await backups.standing(sql)) }
  }

  /** Where a counted vote's secrets are overdue in a backup. If the cause is known, nobody waits for the usual time. */
  async #placeWithSecrets(sql: ISql, offsite: Offsite | null): Promise<PlaceKind | null> {
    const { backups } = this.#deps
    // The folder may have changed since the last look. A database that takes no writes must still give its standing.
    await backups.remember(sql).catch(() => undefined)
    const periods = await secretPeriodsIn(sql)
    const isHeldUp = {
      local: backups.hasUndeletable || backups.isFailing,
      offsite: Boolean(offsite?.failure ?? offsite?.inventory.unchecked),
    }
    for (const place of ['local', 'offsite'] as const) {
      const kept = await readKeptBackups(sql, periods, isHeldUp[place] ? 0 : replacementMs)
      if (kept.some((one) => one.place === place)) return place
    }
    return offsite?.inventory.keptSecrets ? 'offsite' : null
  }

  /** Logs each overdue backup once. */
  async #tellKept(sql: ISql): Promise<void> {
    if (this.#isCopy) return
    await this.#deps.backups.remember(sql)
    const kept = await readKeptBackups(sql, await secretPeriodsIn(sql), replacementMs)
    for (const { name: file, location } of kept.filter(({ name }) => !this.#toldKept.includes(name)))
      this.#deps.log({
        level: 'error',
        event: 'secretBackupKept',
        file,
        reason: `it may still be in ${location}`,
      })
    this.#toldKept = kept.map(({ name }) => name)
  }

  async #oldSecrets(): Promise<string[]> {
    const { data } = this.#config
    return data === null ? [] : await listOldSecrets(data)
  }

  async hasOldSecrets(): Promise<boolean> {
    return (await this.#oldSecrets()).length > 0
  }

  async confirmDeleted(tx: ISql, place: PlaceKind): Promise<void> {
    await confirmDeleted(tx, place, await secretPeriodsIn(tx))
  }

  async acceptKey(): Promise<void> {
    await this.#deps.lostKeys?.accept()
  }

  offsiteTrouble(): string | null {
    return this.#offsiteTrouble
  }

  readonly confirmReal = confirmReal

  /** Why this process is not ready; null if it is. Nodes that share a full disk elsewhere must not all be dropped. */
  async obstacle(): Promise<string | null> {
    return (await this.isOwnDiskFull()) ? diskWords.full : await this.#hostFault()
  }

  async isOwnDiskFull(): Promise<boolean> {
    return this.#config.data !== null && (await this.disk()) === 'full'
  }

  /** Logs each fault once. */
  async #hostFault(): Promise<string | null> {
    const { data } = this.#config
    const reason = data === null ? null : await hostFault(join(data, postgresName))
    if (reason !== null && reason !== this.#toldFault)
      this.#deps.log({ level: 'warn', event: 'postgresLost', reason })
    return (this.#toldFault = reason)
  }

  /** What somebody has to see to, though the server serves; null if nothing. */
  async worry(ofDoors: readonly (string | null)[]): Promise<string | null> {
    const disk = await this.disk()
    const worries = [
      this.#isCopy && copyWords,
      disk !== 'fine' && diskWords[disk],
      this.takesNoWrites() &&
        'the database takes no writes: see whether it is read-only, or its quota is used up',
      (await this.#deps.lostKeys?.any()) && 'the signing key was lost, and a new one signs the minutes',
      this.#deps.backups.isFailing && 'backups fail',
      this.#rewrites.trouble !== null &&
        `a counted vote's secrets are still in the database's files: ${this.#rewrites.trouble}`,
      this.#offsiteTrouble !== null && `off-site backups fail: ${this.#offsiteTrouble}`,
    ]
    return [...worries, ...ofDoors].filter(Boolean).join('; ') || null
  }

  async #lookOffsite(sql: ISql): Promise<void> {
    const place = this.#isCopy ? null : await readOffsite(sql)
    this.#offsiteTrouble = place && troubleOf(place)
    if (!place || this.#config.backups === null) return
    this.#sending ??= sendIfDue(place, { ...this.#deps, sql, stopping: this.#stopping.signal })
      .catch(() => undefined)
      .finally(() => (this.#sending = null))
  }

  async #tellCopy(sql: ISql): Promise<void> {
    const wasCopy = this.#isCopy
    this.#isCopy = await isCopy(sql)
    if (this.#isCopy && !wasCopy)
      this.#deps.log({ level: 'warn', event: 'restoredCopy', reason: await describeCopy(sql) })
  }

  /** It fails as a write would, so that the driver replaces a session that alone is still read-only. */
  async #lookAtMode(sql: ISql): Promise<void> {
    this.#isReadOnly = (await sql`select where current_setting('transaction_read_only')::boolean`).count > 0
    if (this.#isReadOnly) await sql`do $$ begin raise read_only_sql_transaction; end $$`
  }

  async #tellDisk(): Promise<void> {
    const disk = await this.disk()
    if (disk !== this.#toldDisk && disk !== 'fine')
      this.#deps.log({
        level: disk === 'full' ? 'error' : 'warn',
        event: 'diskFull',
        reason: diskWords[disk],
      })
    this.#toldDisk = disk
  }
}
