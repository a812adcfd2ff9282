/** The minimum and maximum delay. Some browsers time out after 20 s and reconnect at once. */
const [minMs, maxMs] = [5000, 20_000]
/** The target rate of answers, within those bounds. */
const answersPerSecond = 40

/**
 * The delay for a new client while `waiting` others wait. It grows with them, to bound the total retry rate.
 */
export const tarpitDelayMs = (waiting: number): number =>
  Math.min(maxMs, Math.max(minMs, (waiting / answersPerSecond) * 1000))

/**
 * A large number of waiting clients is answered at multiples of this time: waking up for each one costs more than the
 * answer.
 */
const beatMs = 2000

/** Shortens a delay to end on a beat, unless it would fall below the minimum. `now` is monotonic milliseconds. */
export const onBeat = (delayMs: number, now: number): number =>
  Math.max(minMs, delayMs - ((now + delayMs) % beatMs))

/**
 * Delays the answers to refused clients (a tarpit), because known clients retry at once and forever. If more
 * than `max` are waiting, the oldest is answered.
 */
export class Tarpit {
  readonly #max: () => number
  /** In arrival order. */
  readonly #waiting = new Set<() => void>()

  constructor(max: () => number) {
    this.#max = max
  }

  /** Resolves when the refusal should be sent. `gone` registers a callback for the client's disconnect. */
  async wait(gone: (callback: () => void) => void): Promise<void> {
    await new Promise<void>((resolve) => {
      const answer = (): void => {
        clearTimeout(timer)
        this.#waiting.delete(answer)
        resolve()
      }
      const timer = setTimeout(answer, onBeat(tarpitDelayMs(this.#waiting.size), performance.now())).unref()
      gone(answer)
      this.#waiting.add(answer)
      const [oldest] = this.#waiting
      if (this.#waiting.size > this.#max()) oldest?.()
    })
  }
}
