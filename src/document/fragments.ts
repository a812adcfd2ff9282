/** Reassembly and fragmentation of messages: Zwibbler's continuation frames, and partly received frames. */
import { headerOf, writeBinaryHeader } from '../edge/sockets/frame.ts'
import { GrowingBuffer } from '../edge/network/growing-buffer.ts'
import { type Fault, fault, maxLengthOf, type TooLong, types } from './protocol.ts'

/** The result of one frame: a complete message, nothing yet, or an error. */
export type Joined = { type: 'message'; bytes: Buffer } | { type: 'incomplete' } | TooLong | Fault

const noBytes = Buffer.alloc(0)
const frameHead = 2

/**
 * Reassembles one client's frames and partial frames into messages of at most `limit` bytes. A longer message
 * is discarded, and reported when it ends.
 */
export class Reassembler {
  readonly #limit: number
  readonly #held: GrowingBuffer
  /** The type of the message being received. */
  #kind: number | null = null
  #bytes = 0
  /** The header bytes of the current frame received so far: its type and MORE. */
  #head = noBytes

  constructor(limit: number) {
    this.#limit = limit
    this.#held = new GrowingBuffer(limit)
  }

  /** The memory held by the incomplete message. */
  get heldBytes(): number {
    return this.#held.capacity
  }

  /** The bytes of the incomplete message so far. */
  get begun(): Buffer {
    return this.#held.view
  }

  /** Discards the incomplete message's bytes. */
  clear(): void {
    this.#held.clear()
  }

  /** Adds a non-final chunk of a frame. */
  part(data: Buffer): Fault | null {
    let rest = data
    if (this.#head.length < frameHead) {
      const lacking = frameHead - this.#head.length
      rest = data.subarray(lacking)
      this.#head = Buffer.concat([this.#head, data.subarray(0, lacking)])
      const [kind, more] = this.#head
      if (kind === undefined || more === undefined) return null
      if (this.#kind !== null && kind !== types.more)
        return fault('a message began before the last one had ended')
      if (this.#kind === null) {
        if (kind === types.more) return fault('a continuation of no message')
        this.#kind = kind
        this.#take(this.#head)
      }
    }
    this.#take(rest)
    return null
  }

  /** Adds a whole frame, or a frame's final chunk. */
  push(frame: Buffer): Joined {
    const [kind, more] = frame
    const isAlone = this.#kind === null && this.#head.length === 0
    if (isAlone && kind !== undefined && kind !== types.more && more === 0)
      return frame.length > maxLengthOf(kind, this.#limit)
        ? { type: 'tooLong', kind, limit: maxLengthOf(kind, this.#limit) }
        : { type: 'message', bytes: frame }
    const refused = this.part(frame)
    if (refused) return refused
    if (this.#head.length < frameHead || this.#kind === null) return fault('a frame has two bytes at least')
    const hasMore = this.#head[1] !== 0
    this.#head = noBytes
    if (hasMore) return { type: 'incomplete' }
    const begun = this.#kind
    const limit = maxLengthOf(begun, this.#limit)
    const isTooLong = this.#bytes > limit
    this.#kind = null
    this.#bytes = 0
    return isTooLong ? { type: 'tooLong', kind: begun, limit } : { type: 'message', bytes: this.#held.take() }
  }

  #take(part: Buffer): void {
    this.#bytes += part.length
    if (this.#bytes > maxLengthOf(this.#kind ?? types.more, this.#limit)) this.#held.clear()
    else this.#held.append(part)
  }
}

/** Splits one message into websocket frames for a client that accepts at most `maxFrameBytes` per frame. */
export function frameMessage(head: Buffer, data: Buffer, maxFrameBytes: number): Buffer {
  return new Fragmenter(head, maxFrameBytes).end(data)
}

/**
 * Splits a streamed message into websocket frames. It holds one frame back until it knows whether that is the
 * last.
 */
export class Fragmenter {
  readonly #maxFrameBytes: number
  #head: Buffer
  #rest: Buffer = noBytes

  /** `head` holds the type, MORE and the other fields of the first frame. */
  constructor(head: Buffer, maxFrameBytes: number) {
    this.#head = head
    this.#maxFrameBytes = maxFrameBytes
  }

  /** Adds `data` and returns the completed non-final frames. */
  push(data: Buffer): Buffer {
    return this.#cut(data, false)
  }

  /** Adds the last `data` and returns all remaining frames. */
  end(data: Buffer): Buffer {
    return this.#cut(data, true)
  }

  /** Builds the frames in one buffer, because a message may have thousands. */
  #cut(data: Buffer, isLast: boolean): Buffer {
    const total = this.#rest.length + data.length
    const parts: { head: Buffer; from: number; to: number; more: 0 | 1 }[] = []
    let [head, from, size] = [this.#head, 0, 0]
    const add = (to: number, more: 0 | 1): void => {
      parts.push({ head, from, to, more })
      const length = head.length + to - from
      size += headerOf(length) + length
      head = continuation
      from = to
    }
    while (total - from > this.#maxFrameBytes - head.length) add(from + this.#maxFrameBytes - head.length, 1)
    if (isLast) add(total, 0)
    const frames = Buffer.allocUnsafeSlow(size)
    let at = 0
    for (const { head, from, to, more } of parts) {
      const length = head.length + to - from
      writeBinaryHeader(frames, at, length)
      at += headerOf(length)
      head.copy(frames, at)
      frames[at + 1] = more
      at += head.length
      at += this.#copy(data, frames, at, from, to)
    }
    this.#head = head
    // Copy the remainder, so that it does not keep a whole page alive.
    const rest = Buffer.allocUnsafeSlow(total - from)
    this.#copy(data, rest, 0, from, total)
    this.#rest = rest
    return frames
  }

  /** Copies a range of the concatenation of `#rest` and `data`. */
  #copy(data: Buffer, target: Buffer, at: number, from: number, to: number): number {
    const held = this.#rest.length
    if (from < held) this.#rest.copy(target, at, from, Math.min(to, held))
    if (to > held) data.copy(target, at + Math.max(0, held - from), Math.max(0, from - held), to - held)
    return to - from
  }
}

const continuation = Buffer.from([types.more, 0])
