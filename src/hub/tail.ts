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
  // With one object per item, V8 would move all items to its old generation, where a busy room's items would pile up.
  #items: Item[] = []
  /** For each item, its end position and its arrival time. */
  #ends: number[] = []
  #times: number[] = []
  readonly #clock: () => number
  #length = 0
  /** The tail holds every item after this position. */
  #from: number

  /** `clock`: monotonic milliseconds. `newest`: the record's end position. */
  constructor(clock: () => number, newest = 0) {
    this.#clock = clock
    this.#from = newest
  }

  /** The last known end position of the record. */
  get newest(): number {
    return this.#ends.at(-1) ?? this.#from
  }

  /** Empties the tail, which continues after position `newest`. */
  restart(newest: number): void {
    this.#items = []
    this.#ends = []
    this.#times = []
    this.#length = 0
    this.#from = newest
  }

  /** Appends the newest item, which ends at position `upTo`. */
  append(upTo: number, item: Item): void {
    this.#items.push(item)
    this.#ends.push(upTo)
    this.#times.push(this.#clock())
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
    this.#drop((at) => at <= oldest)
    return after >= this.#from
  }

  /** The items that end above `after`, the oldest first. */
  since(after: number): Item[] {
    let low = 0
    let high = this.#items.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.#ends[middle] as number) > after) high = middle
      else low = middle + 1
    }
    return this.#items.slice(low)
  }

  /** Drops items, oldest first, while `isNext` returns true. */
  #drop(isNext: (at: number) => boolean): void {
    let dropped = 0
    for (const item of this.#items) {
      if (!isNext(this.#times[dropped] as number)) break
      this.#length -= item.length
      this.#from = this.#ends[dropped++] as number
    }
    if (dropped > 0) for (const list of [this.#items, this.#ends, this.#times]) list.splice(0, dropped)
  }
}
