/** A client that holds queued messages. */
export type Holder = {
  /** Tells the client to release its queued bytes. */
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

  /** Adjusts the holder's usage by `bytes`, which may be negative. */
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
      // Skip holders already shed: their in-flight bytes are released when the database write ends.
      if (kept <= max || this.#shed.has(holder)) continue
      max = kept
      largest = holder
    }
    if (!largest) return
    this.#shed.add(largest)
    largest.shed()
  }
}
