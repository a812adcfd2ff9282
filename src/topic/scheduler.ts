/**
 * A cooperative scheduler: it runs tasks round-robin, one step each, for up to `ms` per turn of the event
 * loop.
 */
export class Scheduler {
  readonly #ms: number
  readonly #onError: (error: unknown) => void
  #works: Iterator<unknown>[] = []
  #scheduled: NodeJS.Immediate | null = null

  constructor(ms: number, onError: (error: unknown) => void) {
    this.#ms = ms
    this.#onError = onError
  }

  /** Adds a task, which starts asynchronously. Each iteration is one step. */
  add(work: Iterator<unknown>): void {
    this.#works.push(work)
    this.#scheduled ??= setImmediate(() => this.#run())
  }

  close(): void {
    this.#works = []
    if (this.#scheduled) clearImmediate(this.#scheduled)
  }

  #run(): void {
    const end = performance.now() + this.#ms
    // Unfinished tasks are appended again. The front of the list is removed in one splice.
    let taken = 0
    for (; taken < this.#works.length && performance.now() < end; taken++) {
      const work = this.#works[taken] as Iterator<unknown>
      if (!this.#isDone(work)) this.#works.push(work)
    }
    this.#works.splice(0, taken)
    this.#scheduled = this.#works.length > 0 ? setImmediate(() => this.#run()) : null
  }

  #isDone(work: Iterator<unknown>): boolean {
    try {
      return work.next().done === true
    } catch (error) {
      this.#onError(error)
      return true
    }
  }
}
