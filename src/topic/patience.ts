/** So long somebody waits at least, and at most: some browsers give up after 20 s, and come back at once. */
const [minMs, maxMs] = [5000, 20_000]
/** So many are answered in a second, as far as that leaves. */
const answersPerSecond = 40

/** How long one more waits where so many wait already: what all of them ask for together is bounded. */
export const patienceMs = (waiting: number): number =>
  Math.min(maxMs, Math.max(minMs, (waiting / answersPerSecond) * 1000))

/**
 * Has refused clients wait for their answer: known ones ask again for ever, at once. As many wait as `max` says; of one more
 * the oldest is answered.
 */
export class Patience {
  readonly #max: () => number
  /** In the order in which they came. */
  readonly #waiting = new Set<() => void>()

  constructor(max: () => number) {
    this.#max = max
  }

  /** Resolves when a client that is refused now is to be told; `gone` calls back when it no longer waits. */
  async wait(gone: (callback: () => void) => void): Promise<void> {
    await new Promise<void>((resolve) => {
      const answer = (): void => {
        clearTimeout(timer)
        this.#waiting.delete(answer)
        resolve()
      }
      const timer = setTimeout(answer, patienceMs(this.#waiting.size)).unref()
      gone(answer)
      this.#waiting.add(answer)
      const [oldest] = this.#waiting
      if (this.#waiting.size > this.#max()) oldest?.()
    })
  }
}
