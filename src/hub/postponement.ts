import type { Millis } from './telling.ts'

/** Scheduled tasks that the database refused, by name, each with the time of its next attempt. */
export type Postponed = ReadonlyMap<string, Millis>

/** Delay before a refused task is retried; it doubles each time. */
const postponeMs = { first: 1000, max: 60_000 } as const

/** Backoff for scheduled tasks that the database refused, by name. */
export class Postponement {
  readonly #until = new Map<string, Millis>()
  readonly #delays = new Map<string, number>()

  /** All postponed tasks, including those whose delay has passed. */
  get names(): Postponed {
    return this.#until
  }

  /** The tasks that are still postponed at `now`. */
  at(now: Millis): Postponed {
    for (const [name, until] of this.#until) if (until <= now) this.#until.delete(name)
    return this.#until
  }

  postpone(names: readonly string[], now: Millis): void {
    for (const name of names) {
      const delay = Math.min(postponeMs.max, 2 * (this.#delays.get(name) ?? postponeMs.first / 2))
      this.#delays.set(name, delay)
      this.#until.set(name, now + delay)
    }
  }

  done(names: readonly string[]): void {
    for (const name of names) this.#delays.delete(name)
  }

  clear(): void {
    this.#until.clear()
    this.#delays.clear()
  }
}
