import type { Millis } from '../telling.ts'

/**
 * The initial resend delay, as messages can be lost silently. It doubles, to spare an owner with a slow
 * database.
 */
const againMs = 4000

type Numbered<Job> = readonly [n: number, job: Job]

/** Jobs for a room's owner, kept by number until they are confirmed as finished. */
export class Pending<Job> {
  /**
   * In the order in which they are sent, which is nearly always that of their answers. A busy Map would keep all its
   * former entries alive until a full garbage collection: each table that V8 replaces points to the next.
   */
  #jobs: Numbered<Job>[] = []
  /** How many jobs at the front have been sent to the room's current owner. */
  #sentCount = 0
  /** Where the last search ended, and the next one begins. */
  #found = 0
  readonly #nextNumber: () => number
  /** The highest job number sent to the room's current owner. */
  #sent = 0
  /** The time of the next resend, and the current backoff. */
  #again: { at: Millis; delay: Millis }
  /** Called when no job is pending any more. */
  #emptied: (() => void) | null = null

  /** `nextNumber` must be strictly increasing. */
  constructor(nextNumber: () => number, now: Millis) {
    this.#nextNumber = nextNumber
    this.#again = { at: now + againMs, delay: againMs }
  }

  get size(): number {
    return this.#jobs.length
  }

  get(n: number): Job | undefined {
    const { length } = this.#jobs
    for (let step = 0; step < length; step++) {
      const at = (this.#found + step) % length
      if (this.#jobs[at]?.[0] !== n) continue
      this.#found = at
      return this.#jobs[at][1]
    }
    return undefined
  }

  push(jobs: readonly Job[]): void {
    for (const job of jobs) this.#jobs.push([this.#nextNumber(), job])
  }

  /** Starts over for a new owner: all jobs count as unsent, and `first` goes before them. */
  restart(first: readonly Job[]): void {
    const waiting = this.#jobs.splice(0)
    this.push(first)
    this.#jobs = this.#jobs.concat(waiting)
    this.#sent = this.#sentCount = 0
  }

  /** Returns the unsent jobs and marks them as sent. `after` and `upTo` are as in `DirectMessage`. */
  takeUnsent(): { after: number; upTo: number; jobs: Numbered<Job>[] } {
    const after = this.#sent
    const jobs = this.#jobs.slice(this.#sentCount)
    this.#sentCount = this.#jobs.length
    this.#sent = jobs.reduce((highest, [n]) => Math.max(highest, n), after)
    return { after, upTo: this.#sent, jobs }
  }

  /** Removes jobs. A former owner may have finished some that count as unsent. */
  finished(numbers: readonly number[], now: Millis): void {
    if (numbers.every((n, at) => this.#jobs[at]?.[0] === n)) {
      this.#jobs.splice(0, numbers.length)
      this.#sentCount = Math.max(0, this.#sentCount - numbers.length)
    } else {
      const finished = new Set(numbers)
      const waits = ([n]: Numbered<Job>): boolean => !finished.has(n)
      this.#sentCount = this.#jobs.slice(0, this.#sentCount).filter(waits).length
      this.#jobs = this.#jobs.filter(waits)
    }
    this.#found = 0
    this.#again = { at: now + againMs, delay: againMs }
    if (this.#jobs.length === 0) this.#emptied?.()
  }

  /** Whether the pending jobs are overdue and should be resent. The delay doubles each time. */
  isLate(now: Millis): boolean {
    if (this.#jobs.length === 0) this.#again = { at: now + againMs, delay: againMs }
    if (now < this.#again.at) return false
    const delay = this.#again.delay * 2
    this.#again = { at: now + delay, delay }
    return true
  }

  /** Removes and returns all pending jobs. */
  takeAll(): Numbered<Job>[] {
    const jobs = this.#jobs.splice(0)
    this.#sentCount = 0
    this.#emptied?.()
    return jobs
  }

  /** Resolves when no job is pending. */
  async empty(): Promise<void> {
    while (this.#jobs.length > 0) await new Promise<void>((resolve) => (this.#emptied = resolve))
  }
}
