/** A client that holds queued messages. */
export type Holder = {
  /** Is to give back what it keeps. */
  shed: () => void
}

/**
 * Counts the bytes of client messages queued in this process. Over the limit the largest holder is dropped, not the
 * next sender.
 */
export class Budget {
  readonly #limit: number
  readonly #kept = new Map<Holder, number>()
  readonly #shed = new WeakSet<Holder>()
  #bytes = 0

  constructor(limit: number) {
    this.#limit = limit
  }

  get bytes(): number {
    return this.#bytes
  }

  /** `holder` keeps so many bytes more, or less. */
  change(holder: Holder, bytes: number): void {
    if (bytes === 0) return
    const kept = (this.#kept.get(holder) ?? 0) + bytes
    this.#bytes += bytes
    if (kept === 0) this.#kept.delete(holder)
    else this.#kept.set(holder, kept)
    if (bytes > 0 && this.#bytes > this.#limit) this.#relieve()
  }

  #relieve(): void {
    let largest: Holder | null = null
    let max = 0
    for (const [holder, kept] of this.#kept) {
      // What is under way with the database is given back when that is done.
      if (kept <= max || this.#shed.has(holder)) continue
      max = kept
      largest = holder
    }
    if (!largest) return
    this.#shed.add(largest)
    largest.shed()
  }
}
