const perBatch = 32
const pauseMs = 2

/**
 * Processes a burst of upgrades in batches, and serves connected clients between them. A single upgrade is not delayed.
 * Node accepts one connection in a turn of the event loop, so without the pause each would pass through HTTP, routes
 * and door by itself. In batches a connection takes a fifth less processor time.
 */
export class UpgradePacer {
  readonly #waiting: (() => void)[] = []
  #isBusy = false

  /** Resolves when the caller may proceed, in call order. */
  wait(): Promise<void> {
    if (!this.#isBusy) setImmediate(this.#next)
    this.#isBusy = true
    return new Promise((resolve) => this.#waiting.push(resolve))
  }

  readonly #next = (): void => {
    const batch = this.#waiting.splice(0, perBatch)
    this.#isBusy = batch.length > 0
    if (this.#isBusy) setTimeout(this.#next, pauseMs)
    for (const resolve of batch) resolve()
  }
}
