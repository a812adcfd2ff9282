import { Histogram } from '../../src/edge/metrics/histogram.ts'

/** Latencies between clients in microseconds: histogram, extremes and sum. */
export class Times {
  histogram = new Histogram()
  min = Infinity
  max = 0
  sum = 0
  count = 0

  add(microseconds: number): void {
    this.histogram.add(microseconds / 1000)
    this.min = Math.min(this.min, microseconds)
    this.max = Math.max(this.max, microseconds)
    this.sum += microseconds
    this.count++
  }

  clear(): void {
    Object.assign(this, new Times())
  }

  static from(given: Spread): Times {
    const { counts, ...others } = given
    return Object.assign(new Times(), others, { histogram: new Histogram(counts) })
  }

  merge(other: Times): void {
    this.histogram.merge(other.histogram)
    this.min = Math.min(this.min, other.min)
    this.max = Math.max(this.max, other.max)
    this.sum += other.sum
    this.count += other.count
  }

  /** Returns a quantile in milliseconds, or 0 without samples. */
  quantile(share: number): number {
    return this.histogram.quantile(share) ?? 0
  }

  get spread(): Spread {
    const { histogram, min, max, sum, count } = this
    return { counts: histogram.counts, min, max, sum, count }
  }
}

/** The form that is sent between processes. */
export type Spread = { counts: number[]; min: number; max: number; sum: number; count: number }
