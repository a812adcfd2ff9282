/** Limits how often a frequent change is announced. The last change is always announced. */
export class Throttle {
  readonly #everyMs: () => number
  readonly #clock: () => number
  readonly #tell: () => void
  #timer: NodeJS.Timeout | null = null
  #toldAt = -Infinity

  /** `everyMs`: the minimum interval between calls of `tell`. `clock` gives milliseconds. */
  constructor(everyMs: () => number, clock: () => number, tell: () => void) {
    this.#everyMs = everyMs
    this.#clock = clock
    this.#tell = tell
  }

  /** Calls `tell` as soon as the interval allows. */
  soon(): void {
    if (this.#timer) return
    const wait = this.#toldAt + this.#everyMs() - this.#clock()
    if (wait <= 0) this.now()
    else this.#timer = setTimeout(() => this.now(), wait)
  }

  /** Calls `tell` at once. */
  now(): void {
    this.stop()
    this.#toldAt = this.#clock()
    this.#tell()
  }

  /** Makes the pending call at once, if there is one. */
  finish(): void {
    if (this.#timer) this.now()
  }

  /** Cancels the pending call. */
  stop(): void {
    if (this.#timer) clearTimeout(this.#timer)
    this.#timer = null
  }
}
