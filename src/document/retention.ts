import { setTimeout as wait } from 'node:timers/promises'
import type { Retry } from '../db/contention.ts'
import { isRefused } from '../db/failure.ts'
import { describeError } from '../db/pool.ts'
import { refusalEveryMs, LogThrottle } from '../edge/log/log-throttle.ts'
import { runInBatches } from '../hub/batch-limit.ts'
import type { Log } from './events.ts'
import type { DocumentCluster } from './nodes/cluster.ts'
import type { Quota } from './quota.ts'
import { findExpiredTokens, purgeTokens } from './store/access.ts'
import { purgeClaims } from './store/claims.ts'
import {
  countQuota,
  findExpiredDocuments,
  purgeDocuments,
  type Store,
  touchDocuments,
} from './store/documents.ts'

type Deps = {
  store: Store
  retry: Retry
  clock: () => number
  log: Log
  quota: Quota
  cluster: DocumentCluster | null
  /** How long an unused document is kept, in milliseconds; null means forever. */
  expirationMs: number | null
  /** The documents that have a room here; `number` is null if nobody has the document open. */
  used: () => readonly Readonly<{ id: string; number: string | null }>[]
  /** A write or a read failed, or was refused. */
  onFailed: (error: unknown) => void
}

const maxPurgeMs = 60_000
const minPurgeMs = 1000
/** How long an expired token is kept, so that it is not mistaken for a document id. */
const tokensKnownDays = 366
/** The batch size of deletions, so that they do not block others for long. */
const maxPurged = 1000
/** How long a row is skipped after the database refused to delete it. */
const skippedForMs = 3_600_000
const retryMs = 1000

/** A document's number, not a token's hash. */
const isNumber = (name: string): boolean => /^\d{1,19}$/.test(name)

/**
 * Manages the lifetime of documents and tokens: records use, deletes expired ones, and recounts the quota.
 */
export class Retention {
  /** Resolves when the initial quota count has finished or been given up. */
  readonly counted: Promise<void>
  readonly #deps: Deps
  readonly #unpurged: LogThrottle
  readonly #untouched: LogThrottle
  readonly #unpurgeable = new Set<string>()
  #skippedSince = -Infinity
  #timer: NodeJS.Timeout | null = null
  #closed = false

  constructor(deps: Deps) {
    this.#deps = deps
    this.#unpurged = new LogThrottle(refusalEveryMs, deps.clock)
    this.#untouched = new LogThrottle(refusalEveryMs, deps.clock)
    this.counted = this.#count()
    this.#schedule()
  }

  /** Updates these documents' access times, on a best-effort basis. Never rejects. */
  async touch(numbers: readonly string[]): Promise<void> {
    await this.#touch(numbers).catch((error: unknown) => this.#notTouched(error))
  }

  close(): void {
    this.#closed = true
    if (this.#timer) clearTimeout(this.#timer)
  }

  /** Rejects if the database is unavailable. Refused rows are only logged. */
  async #touch(numbers: readonly string[]): Promise<void> {
    const { store, retry } = this.#deps
    const touch = (part: readonly string[]): Promise<void> => retry(() => touchDocuments(store, part))
    await runInBatches(numbers, touch, (_, error) => this.#notTouched(error))
  }

  #notTouched(error: unknown): void {
    this.#deps.onFailed(error)
    const count = isRefused(error) ? this.#untouched.record() : null
    if (count !== null)
      this.#deps.log({ level: 'warn', event: 'documentUseRefused', count, error: describeError(error) })
  }

  /** The initial quota count. Joins wait for it. */
  async #count(): Promise<void> {
    const { quota, onFailed } = this.#deps
    while (!this.#closed) {
      try {
        return await this.#recount()
      } catch (error) {
        onFailed(error)
        // Clients learn of the refusal when they open a document. The next purge counts again.
        if (isRefused(error)) return quota.gone(null)
        await wait(retryMs)
      }
    }
  }

  async #recount(): Promise<void> {
    const { quota, store } = this.#deps
    await quota.recount(() => countQuota(store.sql))
  }

  #schedule(): void {
    const { expirationMs } = this.#deps
    const ms = Math.max(minPurgeMs, Math.min(maxPurgeMs, (expirationMs ?? Infinity) / 4))
    this.#timer = setTimeout(() => {
      void this.#purge().then(() => {
        if (!this.#closed) this.#schedule()
      })
    }, ms)
  }

  async #purge(): Promise<void> {
    const { store, retry, quota, cluster, used, log, expirationMs, onFailed } = this.#deps
    try {
      if (expirationMs !== null) await this.#touch(used().flatMap(({ number }) => number ?? []))
      await cluster?.releaseUnused()
      if (!cluster || (await cluster.leads('purge'))) {
        const tokens = await this.#purgeTokens()
        const documents = expirationMs === null ? 0 : await this.#purgeDocuments(expirationMs)
        if (documents + tokens > 0) log({ level: 'info', event: 'documentsPurged', documents, tokens })
        if (cluster) await retry(() => purgeClaims(store.sql))
      }
      // The bus may have lost what other nodes reported.
      if (quota.doubtful || cluster) await this.#recount()
    } catch (error) {
      // It is unknown how much the purge deleted.
      quota.gone(null)
      onFailed(error)
      log({ level: 'warn', event: 'documentPurgeFailed', error: describeError(error) })
    }
  }

  async #purgeTokens(): Promise<number> {
    const { store } = this.#deps
    const skipped = this.#skipped()
    let tokens = 0
    await this.#purgeWith(
      () => findExpiredTokens(store.sql, tokensKnownDays, Array.from(skipped), maxPurged),
      async (hashes) => void (tokens += await purgeTokens(store, hashes)),
    )
    return tokens
  }

  async #purgeDocuments(olderThanMs: number): Promise<number> {
    const { store, quota, used } = this.#deps
    const skipped = this.#skipped()
    // A document that is opened meanwhile has a room, or is marked as used.
    const expiry = () => ({ olderThanMs, used: used().map(({ id }) => id) })
    let documents = 0
    await this.#purgeWith(
      () => findExpiredDocuments(store.sql, expiry(), Array.from(skipped).filter(isNumber), maxPurged),
      async (numbers) => {
        const purged = await purgeDocuments(store, numbers, expiry())
        documents += purged.documents
        quota.gone(purged.freed)
      },
    )
    return documents
  }

  /**
   * Deletes batches from `find` with `remove` until a batch is not full. Rows that the database refuses are
   * skipped.
   */
  async #purgeWith(
    find: () => Promise<string[]>,
    remove: (names: readonly string[]) => Promise<void>,
  ): Promise<void> {
    const { retry } = this.#deps
    for (let found = maxPurged; found === maxPurged && !this.#closed;) {
      const skipped = this.#skipped()
      if (skipped.size >= maxPurged) return
      const names = await retry(find)
      found = names.length
      await runInBatches(
        names,
        (part) => retry(() => remove(part)),
        (name, error) => {
          skipped.add(name)
          this.#notPurged(error)
        },
      )
    }
  }

  /** The rows that the database refused to delete. The set is cleared hourly, so that they are retried. */
  #skipped(): Set<string> {
    const now = this.#deps.clock()
    if (now - this.#skippedSince >= skippedForMs) {
      this.#unpurgeable.clear()
      this.#skippedSince = now
    }
    return this.#unpurgeable
  }

  #notPurged(error: unknown): void {
    const count = this.#unpurged.record()
    if (count !== null)
      this.#deps.log({ level: 'warn', event: 'documentPurgeRefused', count, error: describeError(error) })
  }
}
