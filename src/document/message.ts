import { binaryFrame } from '../edge/sockets/frame.ts'
import type { Frame } from '../hub/broadcaster.ts'
import { Fragmenter, frameMessage } from './fragments.ts'
import { minFrameBytes } from './protocol.ts'

const sliceBytes = 512 * 1024

/** A broadcast message. Its frames are built once per frame size limit, however many recipients there are. */
export class Message {
  readonly #head: Buffer
  readonly #data: Buffer
  /** Keyed by frame size limit. */
  #frames: Map<number, Buffer> | null = null

  /** `head` holds the type, the MORE flag and the other fields before the data. */
  constructor(head: Buffer, data: Buffer) {
    this.#head = head
    this.#data = data
  }

  get length(): number {
    return this.#head.length + this.#data.length
  }

  /** For the broadcaster. */
  get frame(): Frame {
    if (this.length <= minFrameBytes) return binaryFrame([this.#head, this.#data])
    return (maxFrameBytes) => this.framesFor(maxFrameBytes)
  }

  /** The frames for a client with this frame size limit. */
  framesFor(maxFrameBytes: number): Buffer {
    const known = this.#frames?.get(this.#form(maxFrameBytes))
    if (known) return known
    const frames = frameMessage(this.#head, this.#data, maxFrameBytes)
    this.#keep(maxFrameBytes, frames)
    return frames
  }

  isReady(maxFrameBytes: number): boolean {
    return this.#frames?.has(this.#form(maxFrameBytes)) ?? false
  }

  /** Builds the frames for this size limit, one slice per turn of the event loop. */
  async prepare(maxFrameBytes: number): Promise<void> {
    const fragmenter = new Fragmenter(this.#head, maxFrameBytes)
    const slices: Buffer[] = []
    let size = 0
    for (let at = 0; at < this.#data.length; at += sliceBytes) {
      const data = this.#data.subarray(at, at + sliceBytes)
      const frames = at + sliceBytes < this.#data.length ? fragmenter.push(data) : fragmenter.end(data)
      slices.push(frames)
      size += frames.length
      await nextTurn()
    }
    const all = Buffer.allocUnsafeSlow(size)
    let at = 0
    for (const slice of slices.splice(0)) {
      at += slice.copy(all, at)
      await nextTurn()
    }
    this.#keep(maxFrameBytes, all)
  }

  #keep(maxFrameBytes: number, frames: Buffer): void {
    // Most messages are short and need no map.
    this.#frames ??= new Map()
    this.#frames.set(this.#form(maxFrameBytes), frames)
  }

  /** The cache key. All limits that fit the message in one frame share an entry. */
  #form(maxFrameBytes: number): number {
    return Math.min(maxFrameBytes, this.length)
  }
}

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))
