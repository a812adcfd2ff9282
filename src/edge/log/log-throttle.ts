/** Rate-limits the logging of a frequent event, and counts its occurrences. */
export class LogThrottle {
  readonly #everyMs: number
  readonly #clock: () => number
  #count = 0
  #loggedAt = -Infinity

  /** `everyMs` is the minimum interval between log entries. `clock` returns milliseconds. */
  constructor(everyMs: number, clock: () => number) {
    this.#everyMs = everyMs
    this.#clock = clock
  }

  /**
   * Counts `times` occurrences. If a log entry is due, returns the count since the last one; otherwise null.
   */
  record(times = 1): number | null {
    this.#count += times
    const now = this.#clock()
    if (now - this.#loggedAt < this.#everyMs) return null
    const count = this.#count
    this.#count = 0
    this.#loggedAt = now
    return count
  }
}

/** Minimum interval between log entries about database refusals for one meeting, room or document. */
export const refusalEveryMs = 10_000
