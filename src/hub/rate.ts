/** How many frames a client may send at once. */
export const burst = 20

/** A token bucket of size `burst`, refilled at the current value of `perSecond`; 0 is unlimited. */
export class RateLimit {
  readonly #burst: number
  readonly #perSecond: () => number
  #tokens: number
  #at: number | null = null

  constructor(burst: number, perSecond: () => number) {
    this.#burst = burst
    this.#perSecond = perSecond
    this.#tokens = burst
  }

  /** Whether one more event is allowed at `now` (monotonic milliseconds). */
  pass(now: number): boolean {
    const perSecond = this.#perSecond()
    if (perSecond === 0) return true
    const refill = this.#at === null ? 0 : ((now - this.#at) / 1000) * perSecond
    this.#tokens = Math.min(this.#burst, this.#tokens + refill)
    this.#at = now
    if (this.#tokens < 1) return false
    this.#tokens -= 1
    return true
  }
}

/** A token bucket that delays a client instead of refusing it: `burst` at once, then `perSecond`. */
export class TokenBucket {
  readonly #burst: number
  readonly #perSecond: number
  #left: number
  #at: number | null = null

  constructor(burst: number, perSecond: number) {
    this.#burst = burst
    this.#perSecond = perSecond
    this.#left = burst
  }

  /** Spends `cost` at `now` (monotonic milliseconds). Returns how many milliseconds the client must wait. */
  spend(cost: number, now: number): number {
    const refill = this.#at === null ? 0 : ((now - this.#at) / 1000) * this.#perSecond
    this.#at = now
    this.#left = Math.min(this.#burst, this.#left + refill) - cost
    return this.#left >= 0 ? 0 : (-this.#left / this.#perSecond) * 1000
  }
}
