/** Chooses the queued jobs to move to the front after the job `done` has finished. */
export type Prioritizer<Job> = (done: Job, waiting: readonly Job[]) => readonly Job[]

/**
 * A serial queue. Its consumer is handed all queued jobs and returns how many it took from the front, so that one
 * commit can carry many commands (group commit) while a single one never waits. The consumer is called once in a turn
 * of the event loop, so limiting a batch limits the cost of a turn.
 */
export class Mailbox<Job> {
  #jobs: Job[] = []
  readonly #consume: (jobs: readonly Job[]) => Promise<number>
  readonly #onError: (error: unknown) => void
  readonly #prioritize: Prioritizer<Job> | undefined
  readonly #limit: number
  /** Pending until the end of the turn in which the consumer was last called. */
  #turn: Promise<void> | null = null
  #running = false
  #closed = false
  #whenIdle: (() => void)[] = []

  /**
   * `consume` gets at least one job and resolves to how many are done; it gets the rest again. If it rejects,
   * consumption stops, and `onError` must close the mailbox and deal with its jobs and the room.
   */
  constructor(deps: {
    consume: (jobs: readonly Job[]) => Promise<number>
    onError: (error: unknown) => void
    limit: number
    prioritize?: Prioritizer<Job>
  }) {
    this.#consume = deps.consume
    this.#onError = deps.onError
    this.#limit = deps.limit
    this.#prioritize = deps.prioritize
  }

  /** Whether callers should refuse new jobs. Jobs that must not be lost (a departure, a timer) are pushed anyway. */
  get full(): boolean {
    return this.#jobs.length >= this.#limit
  }

  get size(): number {
    return this.#jobs.length
  }

  /** Jobs that are pushed together are handed over together. */
  push(...jobs: Job[]): void {
    if (this.#closed || jobs.length === 0) return
    this.#jobs.push(...jobs)
    if (!this.#running) void this.#run()
  }

  /** Resolves when nothing is queued or in progress. */
  idle(): Promise<void> {
    if (!this.#running) return Promise.resolve()
    return new Promise((resolve) => this.#whenIdle.push(resolve))
  }

  /** Stops accepting jobs and returns the queued ones, including those in progress, which are not interrupted. */
  close(): Job[] {
    this.#closed = true
    return this.#jobs.splice(0)
  }

  #applyPriority(done: Job): void {
    const first = this.#prioritize?.(done, this.#jobs)
    if (!first?.length) return
    const moved = new Set(first)
    this.#jobs = [...first, ...this.#jobs.filter((job) => !moved.has(job))]
  }

  async #run(): Promise<void> {
    this.#running = true
    try {
      while (this.#jobs.length > 0) {
        if (this.#turn) {
          await this.#turn
          continue
        }
        this.#turn = this.#nextTurn()
        const taken = await this.#consume(this.#jobs)
        const done = this.#jobs.splice(0, taken).at(-1)
        if (done !== undefined) this.#applyPriority(done)
      }
    } catch (error) {
      this.#onError(error)
    } finally {
      this.#running = false
      for (const resolve of this.#whenIdle.splice(0)) resolve()
    }
  }

  /** Resolves in the next turn of the event loop. */
  #nextTurn(): Promise<void> {
    return new Promise((resolve) => {
      setImmediate(() => {
        this.#turn = null
        resolve()
      })
    })
  }
}
