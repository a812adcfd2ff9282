/** The quota overhead per database row, in bytes: even a nearly empty row takes space. */
export const rowCosts = { document: 1024, part: 128, key: 128 } as const

/** The quota cost of a new document of `length` bytes. */
export const costOf = (length: number): number =>
  rowCosts.document + (length > 0 ? rowCosts.part + length : 0)

/**
 * Limits the total size of anonymously created documents. Bytes are reserved before writing, so that concurrent
 * writes of one process cannot exceed the limit together. Several nodes each keep the count, and report their changes.
 */
export class Quota {
  readonly #limit: number
  #used = 0
  /** Bytes reserved for writes in flight. */
  #underWay = 0
  /** Changes since the last `recount` began. */
  #since = 0
  /** This process's changes since `takeUnreported`. */
  #unreported = 0
  #doubtful = false

  constructor(limit: number) {
    this.#limit = limit
  }

  get left(): number {
    return Math.max(0, this.#limit - this.#used)
  }

  /** Whether some outcome is unknown, so that the count may be too high. */
  get doubtful(): boolean {
    return this.#doubtful
  }

  /**
   * Reserves `bytes` for a write; zero or less always succeeds. Returns false, reserving nothing, if they do
   * not fit.
   */
  take(bytes: number): boolean {
    if (bytes <= 0) return true
    if (bytes > this.left) return false
    this.#change(bytes)
    this.#underWay += bytes
    return true
  }

  /** Settles a reservation with the write's outcome. */
  settle(bytes: number, how: 'stored' | 'notStored' | 'unknown'): void {
    if (bytes > 0) this.#underWay -= bytes
    if (bytes > 0 && how === 'notStored') this.#change(-bytes)
    // Freed bytes are credited only after the commit.
    if (bytes < 0 && how === 'stored') this.#change(bytes)
    if (how === 'unknown') this.#doubtful = true
  }

  /** Credits the bytes of deleted documents; null if the amount is unknown. */
  gone(bytes: number | null): void {
    if (bytes === null) this.#doubtful = true
    else this.#change(-bytes)
  }

  /**
   * Resets the count to the sum from `read`. Concurrent writes may or may not be in that sum, so they are
   * added on top and the count stays doubtful. Rejects if `read` does.
   */
  async recount(read: () => Promise<number>): Promise<void> {
    const before = Math.max(0, this.#underWay)
    this.#since = 0
    const sum = await read()
    this.#doubtful = before !== 0 || this.#since !== 0
    this.#used = sum + before + Math.max(0, this.#since)
  }

  /** Returns the sum of this node's changes since the last call, for the other nodes. */
  takeUnreported(): number {
    const bytes = this.#unreported
    this.#unreported = 0
    return bytes
  }

  /** Counts the change that another node reports. */
  changedElsewhere(bytes: number): void {
    this.#used += bytes
    this.#since += bytes
  }

  #change(bytes: number): void {
    this.#unreported += bytes
    this.#used += bytes
    this.#since += bytes
  }
}
