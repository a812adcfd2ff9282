import type { Sized } from './telling.ts'

const maxLength = 512 * 1024
/** The count is limited too: small items cost more memory than their length. */
const maxItems = 10_000
/**
 * How long lines are served from memory. It is short, so that deletions and corrections in the database soon take
 * effect.
 */
export const servedMs = 5000

/** The newest part of a record, as rooms use it: lines by their ids (`Tail`), or bytes by their positions. */
export type Recent<Item extends Sized> = Pick<Tail<Item>, keyof Tail<Item>>

/**
 * The newest lines of a record, without gaps and bounded. They are kept as texts: a small buffer would keep the larger one
 * alive that it was cut from.
 */
export class Tail<Item extends Sized> {
  #items: { upTo: number; item: Item; at: number }[] = []
  readonly #clock: () => number
  #length = 0
  /** The tail holds every item after this position. */
  #from: number

  /** `clock`: milliseconds that never go back. `newest`: where the record ends. */
  constructor(clock: () => number, newest = 0) {
    this.#clock = clock
    this.#from = newest
  }

  /** The last known end position of the record. */
  get newest(): number {
    return this.#items.at(-1)?.upTo ?? this.#from
  }

  /** Empties the tail, which continues after position `newest`. */
  restart(newest: number): void {
    this.#items = []
    this.#length = 0
    this.#from = newest
  }

  /** Appends the newest item, which ends at position `upTo`. */
  append(upTo: number, item: Item): void {
    this.#items.push({ upTo, item, at: this.#clock() })
    this.#length += item.length
    // Drop half at a time, so that this happens rarely.
    if (this.#length > maxLength) this.#drop(() => this.#length > maxLength / 2)
    if (this.#items.length > maxItems) {
      let excess = maxItems / 2
      this.#drop(() => excess-- > 0)
    }
  }

  /** Whether `since(after)` is complete. The answer holds for this turn of the event loop. */
  covers(after: number): boolean {
    const oldest = this.#clock() - servedMs
    this.#drop(({ at }) => at <= oldest)
    return after >= this.#from
  }

  /** The items that end above `after`, the oldest first. */
  since(after: number): Item[] {
    let low = 0
    let high = this.#items.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.#items[middle] as { upTo: number }).upTo > after) high = middle
      else low = middle + 1
    }
    return this.#items.slice(low).map(({ item }) => item)
  }

  /** Drops items from the oldest on for as long as `isNext` says so. */
  #drop(isNext: (kept: { at: number }) => boolean): void {
    let dropped = 0
    for (const kept of this.#items) {
      if (!isNext(kept)) break
      this.#length -= kept.item.length
      this.#from = kept.upTo
      dropped++
    }
    if (dropped > 0) this.#items = this.#items.slice(dropped)
  }
}
