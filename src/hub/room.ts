import type { Retry } from '../db/contention.ts'
import { isRefused } from '../db/failure.ts'
import { codeOf } from '../db/pool.ts'
import { fencedState, movedState, outdatedState } from '../db/schema.ts'
import { Mailbox } from './mailbox.ts'
import { BatchLimit } from './batch-limit.ts'
import { Postponement } from './postponement.ts'
import {
  Conflict,
  type Decision,
  type FailurePolicy,
  RoomClosed,
  type RoomHooks,
  type RoomRules,
  type RoomStore,
} from './room-rules.ts'
import { StallDetector } from './stall-detector.ts'
import type { Millis } from './telling.ts'

/** The part of the room's other half that the owner needs. */
type Listening<View, Fact> = {
  readonly view: View | null
  onFacts: (facts: readonly Fact[]) => void
  reload: (view: View | null) => void
  flush: () => void
  finish: () => void
}

export type RoomDeps<View, Job, Write, Committed, Fact, Answer> = {
  rules: RoomRules<View, Job, Write, Committed, Fact, Answer>
  store: RoomStore<View, Write, Committed>
  replica: Listening<View, Fact>
  hooks: RoomHooks<View, Job, Write, Committed, Fact, Answer>
  retry: Retry
  clock: () => Millis
  /** Number of queued jobs at which the room is `full`. */
  maxQueued: number
  onUnknown: FailurePolicy
  /** Whether the replica's view may be out of date; it is then reloaded before the first decision. */
  isStale?: boolean
}

const retryMs = 1000

/** Exclusive work: it is queued in order with the jobs, but never batched. It never rejects. */
class Alone {
  readonly work: () => Promise<void>
  readonly dropped: () => void

  constructor(work: () => Promise<void>, dropped: () => void) {
    this.work = work
    this.dropped = dropped
  }
}

/**
 * The owner half of a room: its mailbox, batches and timers. It is the only place that commits. A decision is first
 * made durable, then published as facts to the listening half, then answered. The door's `FailurePolicy` says what
 * happens when a commit's outcome is unknown.
 */
export class Room<View, Job, Write, Committed, Fact, Answer> {
  readonly #deps: RoomDeps<View, Job, Write, Committed, Fact, Answer>
  readonly #mailbox: Mailbox<Job | Alone>
  /** A queue entry that wakes the room: due work is checked after every entry. */
  readonly #look = new Alone(
    () => this.#loadAhead(),
    () => undefined,
  )
  /** Number of `Alone` entries in the queue. */
  #alone = 0
  /** Number of finished entries that are still in the queue, while the work that was due after them is done. */
  #finished = 0
  readonly #retry: Retry
  #isInvalidated = false
  /** The batch sizes for jobs and for due work. */
  readonly #batchLimit = new BatchLimit()
  readonly #dueBatchLimit = new BatchLimit()
  readonly #postponement = new Postponement()
  readonly #stall = new StallDetector()
  #timer: NodeJS.Timeout | null = null
  #draining = false
  #closed = false

  constructor(deps: RoomDeps<View, Job, Write, Committed, Fact, Answer>) {
    this.#deps = deps
    this.#isInvalidated = deps.isStale ?? false
    this.#mailbox = new Mailbox<Job | Alone>({
      consume: (jobs) => this.#consume(jobs),
      onError: (error) => deps.hooks.failed(error),
      limit: deps.maxQueued,
      prioritize: (done, waiting) =>
        done instanceof Alone ? [] : (deps.rules.prioritize?.(done, this.#jobsAtFront(waiting)) ?? []),
    })
    this.#retry = (transaction) =>
      deps.retry(() => (this.#closed ? Promise.reject(new RoomClosed()) : transaction()))
  }

  /** How many jobs wait. */
  get queued(): number {
    return this.#mailbox.size
  }

  /** Whether callers should refuse new jobs. */
  get full(): boolean {
    return this.#mailbox.full
  }

  /** Whether a commit is taking so long that the database counts as unavailable. */
  get stalled(): boolean {
    return this.#stall.isStalled
  }

  get draining(): boolean {
    return this.#draining
  }

  /** Jobs that are pushed together are decided together if they can share a commit. */
  push(...jobs: Job[]): void {
    this.#mailbox.push(...jobs)
  }

  /** Queues a check for due work. */
  wake(): void {
    this.#pushAlone(this.#look)
  }

  /**
   * Runs `work` exclusively, in queue order, and returns its result. Rejects with its error, or with `RoomClosed` if
   * the room is draining or closes before the work is done.
   */
  alone<Result>(work: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const refuse = (): void => reject(new RoomClosed('it is not served here now'))
      if (this.#closed || this.#draining) return refuse()
      const asked = async (): Promise<void> => work().then(resolve, reject)
      this.#pushAlone(new Alone(asked, refuse))
    })
  }

  /** Returns the view, loading it if it is missing or invalid; null if there is no such room. Call it within `alone`. */
  async load(): Promise<View | null> {
    const { store, replica, hooks } = this.#deps
    const before = replica.view
    if (this.#holds) return before
    const view = await store.load(before)
    this.#checkOpen()
    this.#isInvalidated = false
    if (view) this.#postponement.clear()
    if (view && before) hooks.reloaded(view)
    replica.reload(view)
    return view
  }

  /** Publishes facts that are already durable, or need no commit. */
  publish(facts: readonly Fact[]): void {
    const { replica, hooks } = this.#deps
    replica.onFacts(facts)
    hooks.published(facts)
  }

  /** Resolves when all queued work has been done and sent. */
  async drain(): Promise<void> {
    this.#draining = true
    await this.#mailbox.idle()
    this.#deps.replica.finish()
  }

  /** Stops the room, and abandons queued and running jobs. */
  close(): void {
    this.#closed = true
    if (this.#timer) clearTimeout(this.#timer)
    const jobs: Job[] = []
    for (const entry of this.#mailbox.close().slice(this.#finished))
      if (entry instanceof Alone) entry.dropped()
      else jobs.push(entry)
    this.#deps.hooks.dropped(jobs)
  }

  #pushAlone(alone: Alone): void {
    this.#alone++
    this.#mailbox.push(alone)
  }

  /** Whether there is a valid view to decide on. */
  get #holds(): boolean {
    return !this.#isInvalidated && this.#deps.replica.view !== null
  }

  /** Processes one batch, or fails all queued jobs. Either way they are consumed: senders are notified of a failure. */
  async #consume(jobs: readonly (Job | Alone)[]): Promise<number> {
    this.#stall.begin()
    let done = 0
    try {
      if (this.#dropsOutdatedView()) {
        await this.#loadAhead()
        await this.#doDue()
      }
      done = await this.#doRun(jobs)
      this.#finished = done
      await this.#doDue()
    } finally {
      this.#finished = 0
      this.#stall.end()
    }
    if (!this.#closed) this.#schedule(done)
    return done
  }

  #dropsOutdatedView(): boolean {
    const { rules, replica } = this.#deps
    const reason = replica.view && rules.outdated?.(replica.view)
    if (reason) this.#invalidate(new Conflict(reason))
    return Boolean(reason)
  }

  /** `queued` is the live queue and grows across awaits, so it is read again after a failure. */
  async #doRun(queued: readonly (Job | Alone)[]): Promise<number> {
    const [first] = queued
    if (first instanceof Alone) {
      this.#alone--
      await first.work()
      return 1
    }
    const jobs = this.#jobsAtFront(queued)
    const run = jobs.slice(0, this.#deps.rules.batch(jobs))
    for (;;) {
      const part = this.#batchLimit.of(run)
      try {
        const done = await this.#tryTwice(part)
        this.#batchLimit.done()
        this.#deps.hooks.finished?.(part.slice(0, done))
        return done
      } catch (error) {
        // Split the batch: one refused job must not fail the others.
        if (isRefused(error) && this.#canDecide && this.#batchLimit.refused(part.length)) continue
        // If the view cannot be loaded, fail all queued jobs: each would wait for the same error in turn.
        const given = this.#canDecide ? part : frontOf(queued)
        this.#handleFailure(error, given)
        if (!this.#closed) this.#deps.hooks.finished?.(given)
        return given.length
      }
    }
  }

  #jobsAtFront(queued: readonly (Job | Alone)[]): readonly Job[] {
    return this.#alone === 0 ? (queued as readonly Job[]) : frontOf(queued)
  }

  async #tryTwice(run: readonly Job[]): Promise<number> {
    try {
      return await this.#perform(run)
    } catch (error) {
      if (!isConflict(error) || this.#deps.onUnknown !== 'reload') throw error
      // The decision was made on a stale view: retry once on a reloaded one.
      this.#invalidate(error)
      return await this.#perform(run)
    }
  }

  async #perform(run: readonly Job[]): Promise<number> {
    const { rules, replica, hooks, clock, onUnknown } = this.#deps
    const view = onUnknown === 'reload' ? await this.load() : replica.view
    if (!view) {
      hooks.absent(run)
      return run.length
    }
    const decided = rules.decide(view, run, clock())
    const decision = decided instanceof Promise ? await decided : decided
    try {
      await this.#carryOut(view, decision)
      hooks.answer(decision.answers)
    } catch (error) {
      const answers = rules.declined?.(view, run, error)
      if (!answers) throw error
      hooks.answer(answers)
    }
    return decision.taken
  }

  async #carryOut(view: View, decision: Decision<Write, Fact, Answer>): Promise<void> {
    const { rules, hooks } = this.#deps
    const { write, fallbackFacts } = decision
    try {
      const committed = write === null ? null : await this.#commit(view, write)
      const facts = rules.facts(view, decision, committed)
      const preparing = hooks.prepare?.(facts) ?? null
      if (preparing) {
        await preparing
        this.#checkOpen()
      }
      this.publish(facts)
    } catch (error) {
      if (fallbackFacts === null || !isRefused(error)) throw error
      hooks.notStored(error)
      this.publish(fallbackFacts)
    }
  }

  async #commit(view: View, write: Write): Promise<Committed> {
    const { store, clock, hooks } = this.#deps
    const begun = clock()
    const committed = await store.commit(write, view, this.#retry)
    hooks.committed(clock() - begun, write, committed)
    this.#checkOpen()
    return committed
  }

  /** Reloads an invalid view before a job has to wait for it. */
  async #loadAhead(): Promise<void> {
    try {
      await this.load()
    } catch (error) {
      this.#handleFailure(error, [])
    }
  }

  /** Runs scheduled work that is due. */
  async #doDue(): Promise<void> {
    const { rules, replica, clock, hooks } = this.#deps
    try {
      for (;;) {
        const { view } = replica
        if (!view || !this.#holds || this.#closed) return
        const now = clock()
        const due = rules.due(view, now, this.#postponement.at(now), this.#dueBatchLimit)
        const next = due instanceof Promise ? await due : due
        if (!next) return
        try {
          await this.#carryOut(view, next.decision)
          this.#dueBatchLimit.done()
          this.#postponement.done(next.names)
        } catch (error) {
          if (!isRefused(error)) throw error
          if (this.#dueBatchLimit.refused(next.names.length)) continue
          hooks.notStored(error)
          this.#postponement.postpone(next.names, now)
        }
      }
    } catch (error) {
      this.#handleFailure(error, [])
    }
  }

  /** Whether the next decision can be made without loading the view. */
  get #canDecide(): boolean {
    return this.#deps.onUnknown !== 'reload' || this.#holds
  }

  #invalidate(error: unknown): void {
    if (this.#holds) this.#deps.hooks.invalidated(error)
    this.#isInvalidated = true
  }

  /** Handles an error after which no job of `run` was done, as far as we know. */
  #handleFailure(error: unknown, run: readonly Job[]): void {
    const { hooks, onUnknown } = this.#deps
    // `close` has already dropped the jobs of a closed room.
    const jobs = this.#closed ? [] : run
    if (isRefused(error)) {
      hooks.notStored(error)
      return hooks.refused(jobs, error)
    }
    if (error instanceof RoomClosed) return
    if (codeOf(error) === movedState) return hooks.moved?.()
    if (codeOf(error) === fencedState) {
      hooks.fenced(error)
      return this.#closed ? undefined : hooks.dropped(jobs)
    }
    // An error with a code comes from the database or the network; any other is a bug.
    if (!isConflict(error) && codeOf(error) === null) throw error
    if (!isConflict(error)) hooks.databaseFailed(error)
    if (onUnknown !== 'reject') this.#invalidate(error)
    if (onUnknown !== 'close') hooks.unavailable(jobs, error)
  }

  /** Called after awaits: another process may have taken over, and this room been closed, meanwhile. */
  #checkOpen(): void {
    if (this.#closed) throw new RoomClosed()
  }

  #schedule(taken: number): void {
    if (this.#timer) clearTimeout(this.#timer)
    this.#timer = null
    const { rules, replica, clock, hooks } = this.#deps
    const { view } = replica
    const now = clock()
    const wake = view && (this.#holds ? rules.nextDue(view, this.#postponement.names) : now + retryMs)
    if (wake !== null) this.#timer = setTimeout(() => this.wake(), Math.max(0, Math.ceil(wake - now)))
    else if (this.#mailbox.size <= taken) hooks.idle()
  }
}

/** The jobs before the next `Alone` entry. */
function frontOf<Job>(queued: readonly (Job | Alone)[]): readonly Job[] {
  const end = queued.findIndex((entry) => entry instanceof Alone)
  return queued.slice(0, end === -1 ? queued.length : end) as Job[]
}

const isConflict = (error: unknown): boolean => error instanceof Conflict || codeOf(error) === outdatedState
