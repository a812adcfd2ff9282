import { isRefused, isSchemaFault } from '../db/failure.ts'

/**
 * Runs `work` on all `items` in order, in one batch unless the database refuses it. `onRefused` is called for each item
 * that is refused on its own. Rejects on any other error, including schema faults (`isSchemaFault`).
 */
export async function runInBatches<Item>(
  items: readonly Item[],
  work: (part: readonly Item[]) => Promise<void>,
  onRefused: (item: Item, error: unknown) => void,
): Promise<void> {
  const batchLimit = new BatchLimit()
  let rest = items
  while (rest.length > 0) {
    const part = batchLimit.of(rest)
    try {
      await work(part)
      batchLimit.done()
    } catch (error) {
      if (!isRefused(error) || isSchemaFault(error)) throw error
      if (batchLimit.refused(part.length)) continue
      for (const item of part) onRefused(item, error)
    }
    rest = rest.slice(part.length)
  }
}

/**
 * An adaptive batch size: unlimited until the database refuses a batch. It then halves until the refused item is
 * isolated, so that the others still succeed in order, and doubles again afterwards. One bad item in a thousand costs
 * some fifty attempts; if all are bad, little more than one each.
 */
export class BatchLimit {
  #max = Infinity

  /** The next batch, from the front of `items`. */
  of<Item>(items: readonly Item[]): readonly Item[] {
    return items.length <= this.#max ? items : items.slice(0, this.#max)
  }

  /** Records that the last batch succeeded. */
  done(): void {
    this.#max *= 2
  }

  /** Records that a batch of `length` items was refused. Returns whether to try a smaller one. */
  refused(length: number): boolean {
    this.#max = Math.max(1, Math.ceil(length / 2))
    return length > 1
  }
}
