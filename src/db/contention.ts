import { setTimeout as wait } from 'node:timers/promises'
import pLimit from 'p-limit'
import type { Sql } from 'postgres'
import type { DatabaseOptions } from './conninfo.ts'
import { isOutdatedPlan } from './failure.ts'
import { codeOf, openPool, type PoolOptions, statementTimeoutMs } from './pool.ts'

/**
 * How long a door's transaction may hold a connection while waiting for one lock. Our own locks last for one
 * commit, so a longer wait means that another program holds it.
 */
const lockTimeoutMs = 250

/** SQLSTATE of a transaction that was rolled back because `lock_timeout` expired. */
const lockedState = '55P03'
/**
 * Maximum number of attempts after a table was altered. Each one renews only one prepared statement of one
 * connection, and the next may get another connection.
 */
const maxRenewals = 50
const pauseMs = { first: 50, max: 500 }

/**
 * Runs a transaction, retrying on lock timeouts. Passes on its result or error, including the lock timeout
 * once the retry time is used up.
 */
export type Retry = <T>(transaction: () => Promise<T>) => Promise<T>

/**
 * Keeps foreign locks from using up a door's connections: a transaction that hit a lock waits without a connection, and
 * retries run one at a time.
 */
export class Contention {
  readonly #retry = pLimit(1)
  readonly #timeoutMs: number
  readonly #clock: () => number

  /** `timeoutMs` is how long to keep retrying. */
  constructor(timeoutMs: number, clock: () => number) {
    this.#timeoutMs = timeoutMs
    this.#clock = clock
  }

  /**
   * Creates a `Retry` for one sequence of transactions, such as a room's, or for callers that need the same
   * locks.
   */
  retrier(): Retry {
    let blocked = false
    return async <T>(transaction: () => Promise<T>): Promise<T> => {
      const end = this.#clock() + this.#timeoutMs
      let renewals = 0
      for (let pause = pauseMs.first; ; pause = Math.min(pause * 2, pauseMs.max)) {
        try {
          // A caller that was blocked is likely to block again, and must not hold up the others.
          const result = await (blocked ? this.#retry(transaction) : transaction())
          blocked = false
          return result
        } catch (error) {
          blocked = codeOf(error) === lockedState
          if (isOutdatedPlan(error) && renewals++ < maxRenewals) continue
          if (!blocked || this.#clock() + pause > end) throw error
        }
        await wait(pause)
      }
    }
  }
}

/** A door's own connection pool, which isolates it from load on other doors (a bulkhead). */
export type Bulkhead = Readonly<{ sql: Sql; retrier: () => Retry }>

/**
 * Opens a pool of `pool.max` connections for one door. Statements and lock waits have the same time limit.
 */
export function openBulkhead(options: DatabaseOptions, pool: PoolOptions, clock: () => number): Bulkhead {
  const contention = new Contention(statementTimeoutMs(options), clock)
  return {
    sql: openPool(options, { ...pool, lockTimeoutMs, readsFairly: true }),
    retrier: () => contention.retrier(),
  }
}
