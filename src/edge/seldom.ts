/** Rate-limits the logging of a frequent event, and counts its occurrences. */
export class Seldom {
  readonly #everyMs: number
  readonly #clock: () => number
  #count = 0
  #saidAt = -Infinity

  /** `everyMs` is the minimum interval between log entries. `clock` returns milliseconds. */
  constructor(everyMs: number, clock: () => number) {
    this.#everyMs = everyMs
    this.#clock = clock
  }

  /**
   * Counts `times` occurrences. If a log entry is due, returns the count since the last one; otherwise null.
   */
  happened(times = 1): number | null {
    this.#count += times
    const now = this.#clock()
    if (now - this.#saidAt < this.#everyMs) return null
    const count = this.#count
    this.#count = 0
    this.#saidAt = now
    return count
  }
}

/** Minimum interval between log entries about database refusals for one meeting, room or document. */
export const refusalEveryMs = 10_000
