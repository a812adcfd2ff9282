const maxItems = 16

/** Holds what a client sends before it has joined. The client drops the queue then, so that it costs no memory later. */
export class EarlyQueue<Item> {
  readonly items: Item[] = []
  /** Whether an item was dropped. All later ones are dropped too, so that `items` has no gap. */
  overflowed = false
  #lengthLeft: number

  /** `maxLength` limits the total length of the items. */
  constructor(maxLength: number) {
    this.#lengthLeft = maxLength
  }

  push(item: Item, length: number): void {
    this.#lengthLeft -= length
    if (this.items.length < maxItems && this.#lengthLeft >= 0) this.items.push(item)
    else this.overflowed = true
  }
}
