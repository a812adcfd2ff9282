import type { ISql } from 'postgres'
import { codeOf, describeError, openPool } from '../db/pool.ts'
import {
  bytesOf,
  clearWriteAheadLog,
  mayRewrite,
  readOwedRewrites,
  releaseRewrites,
  rewriteTable,
  settleRewrites,
} from '../db/rewrite.ts'
import { doors } from '../doors.ts'
import type { Log } from '../edge/log/log.ts'
import type { Door } from '../hub/door.ts'
import { dayMs } from './backup-shelf.ts'
import { freeBytes, spareBytes } from './disk.ts'
import type { Config } from './settings/config.ts'

/** A rewrite holds its table up for a moment, which a meeting's ballot is spared unless it has been forgotten. */
const ballotWaitMs = 3_600_000
/** A rewrite that has failed may have filled somebody else's disk, so it is not repeated at once. */
const looksAfterFailure = 60
const lockTimeoutState = '55P03'

/** Whether a meeting's secret ballot is under way. */
export async function isBallotRunning(sql: ISql): Promise<boolean> {
  const reasons = await Promise.all(doors.map(async ({ schema }: Door) => await schema.secretsAtHand?.(sql)))
  return reasons.some(Boolean)
}

/** Rewrites the tables from which a vote's secrets were deleted, and in a data folder clears the write-ahead log. */
export class Rewrites {
  readonly #config: Config
  readonly #log: Log
  #pause = 0
  #trouble: string | null = null

  constructor(config: Config, log: Log) {
    this.#config = config
    this.#log = log
  }

  /** Why a rewrite has been owed for over a day; null if none has. */
  get trouble(): string | null {
    return this.#trouble
  }

  /** Does what can be done now. The rest stays owed. */
  async look(sql: ISql, stopping?: AbortSignal): Promise<void> {
    if (this.#pause-- > 0) return
    const isOwed = (await readOwedRewrites(sql)).length > 0
    const reason = isOwed ? await this.#attempt(stopping) : null
    const isOverdue = reason !== null && (await readOwedRewrites(sql)).some(({ ageMs }) => ageMs > dayMs)
    if (isOverdue && reason !== this.#trouble) this.#log({ level: 'warn', event: 'rewriteOverdue', reason })
    this.#trouble = isOverdue ? reason : null
  }

  /** Returns why something is still owed, or null. */
  async #attempt(stopping?: AbortSignal): Promise<string | null> {
    const { database } = this.#config
    if (!database || stopping?.aborted) return null
    const sql = openPool(database, { timezone: null, max: 1, statementTimeoutMs: 0, lockTimeoutMs: 250 })
    const end = (): void => void sql.end({ timeout: 0 })
    stopping?.addEventListener('abort', end)
    try {
      return await this.#rewriteOwed(sql)
    } catch (error) {
      if (codeOf(error) !== lockTimeoutState) this.#pause = looksAfterFailure
      return stopping?.aborted ? null : describeError(error)
    } finally {
      stopping?.removeEventListener('abort', end)
      await sql.end({ timeout: 0 })
    }
  }

  async #rewriteOwed(sql: ISql): Promise<string | null> {
    await releaseRewrites(sql)
    const isBallotOn = await isBallotRunning(sql)
    const due = (await readOwedRewrites(sql)).filter(
      ({ state, ageMs }) => state === 'ready' && (!isBallotOn || ageMs > ballotWaitMs),
    )
    const forbidden: string[] = []
    const tooLarge: string[] = []
    for (const table of new Set(due.map((one) => one.table)))
      if (!(await mayRewrite(sql, table))) forbidden.push(table)
      else if (await this.#hasRoomFor(sql, table)) await rewriteTable(sql, table)
      else tooLarge.push(table)
    const owed = await readOwedRewrites(sql)
    const done = owed.filter(({ state }) => state === 'done')
    if (done.length > 0) {
      if (this.#config.data !== null) await clearWriteAheadLog(sql)
      await settleRewrites(sql, done)
      this.#log({
        level: 'info',
        event: 'tablesRewritten',
        tables: [...new Set(done.map(({ table }) => table))].join(', '),
      })
    }
    const oldest = owed.find(({ state }) => state !== 'done')
    if (!oldest) return null
    if (oldest.state === 'held')
      return 'a transaction or a replication slot is older than the count: see pg_stat_activity and pg_replication_slots'
    if (forbidden.includes(oldest.table))
      return `Plenum's role may not rewrite its tables: run "VACUUM FULL ${forbidden.join(', ')}" in this database as a superuser`
    return tooLarge.includes(oldest.table)
      ? `the disk has no room for a copy of ${oldest.table}`
      : `${oldest.table} is in use at every attempt: see pg_locks`
  }

  async #hasRoomFor(sql: ISql, table: string): Promise<boolean> {
    const { data } = this.#config
    // The new files are written to the log too.
    return data === null || (await freeBytes(data)) > 2 * (await bytesOf(sql, table)) + spareBytes
  }
}
