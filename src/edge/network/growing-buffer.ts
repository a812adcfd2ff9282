const minBytes = 1024
const small = 16

/**
 * Collects chunks in one growing buffer, without per-chunk overhead. In a list each would cost about 100
 * extra bytes, and a client may send millions.
 */
export class GrowingBuffer {
  readonly #maxBytes: number
  #bytes = Buffer.alloc(0)
  #length = 0

  /** `maxBytes` caps the capacity that is allocated in advance. */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes
  }

  get length(): number {
    return this.#length
  }

  /** Its memory use in bytes. */
  get capacity(): number {
    return this.#bytes.length
  }

  /** The contents, valid until the next change. */
  get view(): Buffer {
    return this.#bytes.subarray(0, this.#length)
  }

  append(part: Uint8Array): void {
    const length = this.#length + part.length
    if (length > this.#bytes.length) {
      // Doubling keeps the total cost of copying linear.
      const capacity = Math.max(length, Math.min(Math.max(this.#bytes.length * 2, minBytes), this.#maxBytes))
      const bytes = Buffer.allocUnsafeSlow(capacity)
      this.view.copy(bytes)
      this.#bytes = bytes
    }
    // For a few bytes a loop is many times faster than `set`.
    if (part.length <= small)
      for (let at = 0; at < part.length; at++) this.#bytes[this.#length + at] = part[at] as number
    else this.#bytes.set(part, this.#length)
    this.#length = length
  }

  /** Returns the contents and resets the buffer. */
  take(): Buffer {
    const { view } = this
    this.clear()
    return view
  }

  clear(): void {
    this.#bytes = Buffer.alloc(0)
    this.#length = 0
  }
}

/** Copies bytes that fill less than half of their underlying buffer, so that keeping them does not keep it alive. */
export function owned(bytes: Buffer): Buffer {
  if (bytes.length * 2 >= bytes.buffer.byteLength) return bytes
  const copy = Buffer.allocUnsafeSlow(bytes.length)
  bytes.copy(copy)
  return copy
}
