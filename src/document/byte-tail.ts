import { GrowingBuffer } from '../edge/network/growing-buffer.ts'
import type { Recent } from '../hub/tail.ts'

const maxLength = 512 * 1024

/**
 * The newest bytes of a document, contiguous and bounded. They share one buffer, because thousands of small
 * ones would be half of the garbage collector's work.
 */
export class ByteTail implements Recent<Buffer> {
  readonly #bytes = new GrowingBuffer(maxLength)
  newest = 0

  restart(newest: number): void {
    this.#bytes.clear()
    this.newest = newest
  }

  append(upTo: number, data: Buffer): void {
    this.newest = upTo
    if (this.#bytes.length + data.length > maxLength) {
      // Discard half, so that this copy is rare.
      const kept = this.#bytes.take().subarray(-maxLength / 2)
      if (data.length <= maxLength / 2) this.#bytes.append(kept)
    }
    if (data.length <= maxLength) this.#bytes.append(data)
  }

  covers(after: number): boolean {
    return after >= this.newest - this.#bytes.length
  }

  since(after: number): Buffer[] {
    const { view, length } = this.#bytes
    return [Buffer.from(view.subarray(length - Math.max(0, this.newest - after)))]
  }
}
