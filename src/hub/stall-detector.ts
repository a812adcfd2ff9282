const tickMs = 1000
const stalledTicks = 5

/**
 * Detects work that has taken five seconds. It counts ticks instead of reading a clock: while this process is halted
 * (SIGSTOP, a suspended machine), the database waits for us and is not to blame.
 */
export class StallDetector {
  /** The ticks since `begin`; null between two pieces of work. */
  #ticks: number | null = null
  /** It outlives a piece of work by one tick, so that a busy room does not set a new timer for each commit. */
  #timer: NodeJS.Timeout | null = null

  get isStalled(): boolean {
    return (this.#ticks ?? 0) >= stalledTicks
  }

  begin(): void {
    this.#ticks = 0
    if (this.#timer) this.#timer.refresh()
    else this.#schedule()
  }

  end(): void {
    this.#ticks = null
  }

  #schedule(): void {
    this.#timer = setTimeout(() => {
      this.#timer = null
      if (this.#ticks === null) return
      this.#ticks++
      this.#schedule()
    }, tickMs).unref()
  }
}
