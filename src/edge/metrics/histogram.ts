const growth = Math.log(1.01)
/** The buckets span one microsecond to eleven minutes. Durations outside that range are clamped. */
const buckets = 2048
const minMs = 0.001

/** A fixed-size histogram of durations, with buckets that grow by 1%. */
export class Histogram {
  readonly #counts: Uint32Array

  /** `counts` restores another histogram's `counts`. */
  constructor(counts: readonly number[] = []) {
    this.#counts = new Uint32Array(buckets)
    this.#counts.set(counts)
  }

  /** The bucket counts, for sending to another process. */
  get counts(): number[] {
    return [...this.#counts]
  }

  /** Counts a duration in milliseconds. */
  add(milliseconds: number): void {
    const bucket = Math.floor(Math.log(milliseconds / minMs) / growth)
    // NaN and values below the range go into the first bucket.
    const index = bucket > 0 ? Math.min(buckets - 1, bucket) : 0
    this.#counts[index] = (this.#counts[index] ?? 0) + 1
  }

  /** Adds the counts of `other`. */
  merge(other: Histogram): void {
    for (const [bucket, count] of other.#counts.entries())
      this.#counts[bucket] = (this.#counts[bucket] ?? 0) + count
  }

  /**
   * The quantile for `share` (0 to 1) in milliseconds, at most 1% too high; null if the histogram is empty.
   */
  quantile(share: number): number | null {
    const all = this.#counts.reduce((sum, count) => sum + count, 0)
    if (all === 0) return null
    let below = 0
    const bucket = this.#counts.findIndex((count) => {
      below += count
      return count > 0 && below >= share * all
    })
    return minMs * Math.exp((bucket + 1) * growth)
  }

  /** Resets all counts. */
  clear(): void {
    this.#counts.fill(0)
  }
}
