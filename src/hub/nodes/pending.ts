import type { Millis } from '../telling.ts'

/**
 * The initial resend delay, as messages can be lost silently. It doubles, to spare an owner with a slow
 * database.
 */
const againMs = 4000

/** Jobs for a room's owner, kept by number until they are confirmed as finished. */
export class Pending<Job> {
  readonly #jobs = new Map<number, Job>()
  /** The jobs not yet sent to the room's current owner. */
  #unsent: (readonly [n: number, job: Job])[] = []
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
    return this.#jobs.size
  }

  get(n: number): Job | undefined {
    return this.#jobs.get(n)
  }

  push(jobs: readonly Job[]): void {
    for (const job of jobs) this.#add(this.#nextNumber(), job)
  }

  /** Starts over for a new owner: all jobs count as unsent, and `first` goes before them. */
  restart(first: readonly Job[]): void {
    const waiting = Array.from(this.#jobs)
    this.#jobs.clear()
    this.#unsent = []
    this.push(first)
    for (const [n, job] of waiting) this.#add(n, job)
    this.#sent = 0
  }

  /** Returns the unsent jobs and marks them as sent. `after` and `upTo` are as in `DirectMessage`. */
  takeUnsent(): { after: number; upTo: number; jobs: (readonly [n: number, job: Job])[] } {
    const after = this.#sent
    // The former owner may have said meanwhile that it has done some of them.
    const jobs = this.#unsent.filter(([n]) => this.#jobs.has(n))
    this.#unsent = []
    this.#sent = jobs.reduce((highest, [n]) => Math.max(highest, n), after)
    return { after, upTo: this.#sent, jobs }
  }

  finished(numbers: readonly number[], now: Millis): void {
    for (const n of numbers) this.#jobs.delete(n)
    this.#again = { at: now + againMs, delay: againMs }
    if (this.#jobs.size === 0) this.#emptied?.()
  }

  /** Whether the pending jobs are overdue and should be resent. The delay doubles each time. */
  isLate(now: Millis): boolean {
    if (this.#jobs.size === 0) this.#again = { at: now + againMs, delay: againMs }
    if (now < this.#again.at) return false
    const delay = this.#again.delay * 2
    this.#again = { at: now + delay, delay }
    return true
  }

  /** Removes and returns all pending jobs. */
  takeAll(): (readonly [n: number, job: Job])[] {
    const jobs = Array.from(this.#jobs)
    this.#jobs.clear()
    this.#unsent = []
    this.#emptied?.()
    return jobs
  }

  /** Resolves when nothing waits. */
  async empty(): Promise<void> {
    while (this.#jobs.size > 0) await new Promise<void>((resolve) => (this.#emptied = resolve))
  }

  #add(n: number, job: Job): void {
    this.#jobs.set(n, job)
    this.#unsent.push([n, job])
  }
}
