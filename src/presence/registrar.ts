import type { Sql } from 'postgres'
import type { Retry } from '../db/contention.ts'
import { isRefused } from '../db/failure.ts'
import { codeOf, describeError } from '../db/pool.ts'
import { fencedState } from '../db/schema.ts'
import { refusalEveryMs, LogThrottle } from '../edge/log/log-throttle.ts'
import { runInBatches } from '../hub/batch-limit.ts'
import type { Log } from './events.ts'
import {
  applyChanges,
  type Departure,
  type Key,
  leave,
  postpone,
  type Changes,
  register,
  sweep,
  type Why,
} from './store/store.ts'

export type RegistrarDeps = Readonly<{
  sql: Sql
  retrier: () => Retry
  clock: () => number
  log: Log
  /** This process's number among the nodes; null if it runs standalone. */
  member: number | null
  /** Called with this node's committed changes, in log order. */
  told: (changes: Changes) => void
  onFailed: (error: unknown) => void
}>

/** A device that has connections here, or had some a moment ago. */
type Held = {
  readonly key: Key
  /** The device's number of connections. */
  count: number
  /** Whether the database has its row; null during a write, or if the outcome is unknown. */
  isStored: boolean | null
  /** The registration number under which its row was last written, if any. */
  writtenBy: number | null
  /**
   * Its arrival may have been announced before a failover lost it. It must be rewritten, so that its
   * departure is announced too.
   */
  isOwed: boolean
  why: Why
  waiting: { done: () => void; failed: (error: unknown) => void }[]
}

const maxAtOnce = 500
const retryMs = 1000
/** The retry interval for a device whose write was refused. Other devices are not held up. */
const refusedRetryMs = 10_000
const sweepMs = 1000

const newlyHeld = (key: Key): Held => ({
  key,
  count: 0,
  isStored: false,
  writtenBy: null,
  isOwed: false,
  why: 'left',
  waiting: [],
})

const nameOf = ({ domain, user, client }: Key): string => JSON.stringify([domain, user, client])

/**
 * Records in the database which devices are connected here. Only a device's first connect and last disconnect
 * are written. Changes are batched during a commit, and those that cancel out are skipped.
 */
export class Registrar {
  readonly #deps: RegistrarDeps
  readonly #retry: Retry
  readonly #held = new Map<string, Held>()
  readonly #changed = new Set<Held>()
  readonly #refusals: LogThrottle
  /** Devices whose stored state is out of date because the database refused the write. */
  readonly #refusedOnes = new Set<Held>()
  readonly #timers: readonly NodeJS.Timeout[]
  #me: Promise<number> | null = null
  #flushing: Promise<void> | null = null
  #timer: NodeJS.Timeout | null = null
  #isSweeping = false
  #closed = false

  constructor(deps: RegistrarDeps) {
    this.#deps = deps
    this.#retry = deps.retrier()
    this.#refusals = new LogThrottle(refusalEveryMs, deps.clock)
    this.#timers = [
      setInterval(() => void this.#sweep(), sweepMs),
      setInterval(() => this.#tryRefused(), refusedRetryMs),
    ]
  }

  /** How many devices are held here. */
  get size(): number {
    return this.#held.size
  }

  /**
   * Counts a new connection. Resolves when its device is visible to others. If it rejects, the connection is
   * not counted.
   */
  async hold(key: Key): Promise<void> {
    const name = nameOf(key)
    const known = this.#held.get(name)
    const held = known ?? newlyHeld(key)
    if (!known) this.#held.set(name, held)
    held.count++
    if (held.isStored) return
    await new Promise<void>((done, failed) => {
      held.waiting.push({ done, failed })
      this.#change(held)
    })
  }

  /** Releases a connection counted by `hold`. */
  release(key: Key, why: Why): void {
    const held = this.#held.get(nameOf(key))
    if (!held) return
    held.count--
    held.why = why
    if (held.count === 0) this.#change(held)
  }

  /**
   * Writes pending changes, then records this node's shutdown. Its clients have a grace period to reconnect elsewhere.
   */
  async close(): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer)
    if (this.#timer) clearTimeout(this.#timer)
    else this.#flush()
    await this.#flushing
    this.#closed = true
    const me = await this.#me?.catch(() => null)
    if (typeof me === 'number') await leave(this.#deps.sql, me).catch(() => undefined)
  }

  #change(held: Held): void {
    this.#changed.add(held)
    if (!this.#timer) this.#flush()
  }

  #flush(): void {
    if (this.#flushing || this.#closed || this.#changed.size === 0) return
    this.#flushing = this.#write().finally(() => {
      this.#flushing = null
      if (!this.#timer) this.#flush()
    })
  }

  async #write(): Promise<void> {
    // Batch this turn's changes into one commit.
    await new Promise((resolve) => setImmediate(resolve))
    const [first] = this.#changed
    const batch = Array.from(this.#changed)
      .filter(({ key }) => key.domain === first?.key.domain)
      .slice(0, maxAtOnce)
    for (const held of batch) this.#changed.delete(held)
    try {
      await runInBatches(
        batch,
        (part) => this.#commit(part),
        (held, error) => this.#refused(held, error),
      )
    } catch (error) {
      this.#failed(batch, error)
    }
  }

  async #commit(batch: readonly Held[]): Promise<void> {
    const number = this.#number()
    const me = await number
    const arrived = batch.filter(({ count, isStored, isOwed }) => (count > 0 || isOwed) && !isStored)
    const gone = batch.filter(({ count, isStored, isOwed }) => count === 0 && !isOwed && isStored !== false)
    const before = batch.map(({ isStored, writtenBy }) => ({ isStored, writtenBy }))
    // A client that arrives now must wait, because its row may be about to be deleted.
    for (const held of [...arrived, ...gone]) held.isStored = null
    // Devices written under an earlier registration number need their old row deleted.
    const moved = arrived.filter(({ writtenBy }) => writtenBy !== null && writtenBy !== me)
    const departures = [...gone, ...moved].map(({ key, why, writtenBy }): Departure => ({
      ...key,
      node: writtenBy ?? me,
      why,
    }))
    // Set this before the commit, so that the row can be found even if the outcome is unknown.
    for (const held of arrived) held.writtenBy = me
    const keys = arrived.map(({ key }) => key)
    const domain = batch[0]?.key.domain ?? ''
    try {
      await this.#fenced(number, () => this.#apply(me, domain, keys, departures))
    } catch (error) {
      // A refused write changed nothing, so restore the state.
      if (isRefused(error)) for (const [index, held] of batch.entries()) Object.assign(held, before[index])
      throw error
    }
    // If our registration was lost meanwhile, the rows must be written again.
    const isMine = this.#me === number
    for (const held of arrived) Object.assign(held, { isStored: isMine, isOwed: !isMine })
    for (const held of gone) held.isStored = false
    for (const held of batch) this.#settle(held)
  }

  async #apply(
    me: number,
    domain: string,
    arrived: readonly Key[],
    gone: readonly Departure[],
  ): Promise<void> {
    if (arrived.length + gone.length === 0) return
    this.#deps.told(await this.#retry(() => applyChanges(this.#deps.sql, me, domain, arrived, gone)))
  }

  /** After a commit, completes the waiting joins, or queues another write if the state has changed again. */
  #settle(held: Held): void {
    if (held.count > 0 !== held.isStored) return this.#change(held)
    for (const { done } of held.waiting.splice(0)) done()
    if (held.count === 0) this.#held.delete(nameOf(held.key))
  }

  /**
   * Handles a change that the database refused. An arrival fails; a departure or a continued stay must still be
   * written.
   */
  #refused(held: Held, error: unknown): void {
    this.#tellFailed(error)
    this.#dismiss(held, error)
    if (held.isOwed || held.count > 0 !== held.isStored) this.#refusedOnes.add(held)
    else if (held.count === 0) this.#held.delete(nameOf(held.key))
  }

  #tryRefused(): void {
    for (const held of this.#refusedOnes) this.#change(held)
    this.#refusedOnes.clear()
  }

  /** Requeues a failed batch. Unless we were fenced, waiting joins fail and their clients reconnect. */
  #failed(batch: readonly Held[], error: unknown): void {
    for (const held of batch) this.#changed.add(held)
    if (codeOf(error) === fencedState) return
    this.#tellFailed(error)
    for (const held of batch) this.#dismiss(held, error)
    this.#timer = setTimeout(() => {
      this.#timer = null
      this.#flush()
    }, retryMs)
  }

  #tellFailed(error: unknown): void {
    this.#deps.onFailed(error)
    const count = this.#refusals.record()
    if (count !== null)
      this.#deps.log({ level: 'warn', event: 'presenceNotStored', count, error: describeError(error) })
  }

  #dismiss(held: Held, error: unknown): void {
    const waiting = held.waiting.splice(0)
    held.count -= waiting.length
    for (const { failed } of waiting) failed(error)
  }

  /**
   * Runs work that is fenced off if this process was declared dead, or after a database failover that may
   * have lost writes. All devices, even those that have left meanwhile, are then rewritten under a new
   * registration number.
   */
  async #fenced<Result>(number: Promise<number>, work: () => Promise<Result>): Promise<Result> {
    try {
      return await work()
    } catch (error) {
      if (codeOf(error) === fencedState && this.#me === number) {
        this.#me = null
        for (const held of this.#held.values()) {
          held.isOwed ||= held.isStored !== false
          held.isStored = false
          this.#changed.add(held)
        }
      }
      throw error
    }
  }

  #number(): Promise<number> {
    this.#me ??= register(this.#deps.sql, this.#deps.member).catch((error: unknown) => {
      this.#me = null
      throw error
    })
    return this.#me
  }

  /**
   * Sends this process's heartbeat, and records the departure of dead nodes' devices that did not reconnect.
   */
  async #sweep(): Promise<void> {
    if (this.#isSweeping) return
    this.#isSweeping = true
    const number = this.#number()
    try {
      const me = await number
      let expired: Departure[]
      do {
        expired = await this.#fenced(number, () => sweep(this.#deps.sql, me))
        for (const domain of new Set(expired.map((departure) => departure.domain)))
          await this.#bury(
            me,
            domain,
            expired.filter((departure) => departure.domain === domain),
          )
        // Repeat, because all of a large node's thousands of rows expire at the same moment.
      } while (expired.length > 0 && !this.#closed)
    } catch (error) {
      if (codeOf(error) !== fencedState) this.#tellFailed(error)
      else if (!this.#timer) this.#flush()
    } finally {
      this.#isSweeping = false
    }
  }

  /** Records these departures. One that the database refuses is postponed, and does not block the others. */
  async #bury(me: number, domain: string, expired: readonly Departure[]): Promise<void> {
    const refused: Departure[] = []
    await runInBatches(
      expired,
      (part) => this.#apply(me, domain, [], part),
      (departure, error) => {
        refused.push(departure)
        this.#tellFailed(error)
      },
    )
    if (refused.length > 0) await postpone(this.#deps.sql, refused)
  }
}
