import { GrowingBuffer } from '../../edge/network/growing-buffer.ts'
import { ZmtpError } from './zmtp-error.ts'

/** The bits of a frame's first byte (RFC 37, framing). */
export const frameBits = { more: 1, long: 2, command: 4 } as const

/** Bytes kept of an oversized frame: CURVE's message header and flags. */
export const headBytes = 33

/** `isWhole` is false if the frame is oversized and `body` is only its start. */
export type TakeFrame = (flags: number, body: Buffer, isWhole: boolean) => void

/** Parses ZMTP 3 frames from a byte stream with arbitrary chunk boundaries. */
export class FrameReader {
  readonly #maxBytes: number
  readonly #take: TakeFrame
  /** The beginning of a frame whose length is not known yet. */
  #head: Buffer = Buffer.alloc(0)
  /** State of the frame whose body is being received. */
  #flags = 0
  #isWhole = true
  #keptBytes = 0
  #lackingBytes = 0
  readonly #body: GrowingBuffer

  /** A body of more than `maxBytes` is not kept in memory. */
  constructor(maxBytes: number, take: TakeFrame) {
    this.#maxBytes = Math.max(maxBytes, headBytes)
    this.#take = take
    this.#body = new GrowingBuffer(this.#maxBytes)
  }

  /**
   * Bodies are slices of `chunk` where possible: copy them to keep them for long.
   * @throws ZmtpError if this is not a frame
   */
  read(chunk: Buffer): void {
    const bytes = this.#head.length > 0 ? Buffer.concat([this.#head, chunk]) : chunk
    let at = 0
    while (at < bytes.length) {
      if (this.#lackingBytes > 0) {
        at = this.#continue(bytes, at)
        continue
      }
      const flags = bytes[at] as number
      const start = at + ((flags & frameBits.long) === 0 ? 2 : 9)
      if (start > bytes.length) break
      const length = lengthOf(bytes, at, flags)
      const isWhole = length <= this.#maxBytes
      at = start
      if (isWhole && start + length <= bytes.length) {
        at += length
        this.#take(flags, bytes.subarray(start, at), true)
        continue
      }
      this.#flags = flags
      this.#isWhole = isWhole
      this.#keptBytes = isWhole ? length : headBytes
      this.#lackingBytes = length
    }
    this.#head = bytes.subarray(at)
  }

  /** Returns where the next frame begins, or the end. */
  #continue(bytes: Buffer, at: number): number {
    const end = Math.min(bytes.length, at + this.#lackingBytes)
    const room = this.#keptBytes - this.#body.length
    if (room > 0) this.#body.append(bytes.subarray(at, Math.min(end, at + room)))
    this.#lackingBytes -= end - at
    if (this.#lackingBytes === 0) this.#take(this.#flags, this.#body.take(), this.#isWhole)
    return end
  }
}

function lengthOf(bytes: Buffer, at: number, flags: number): number {
  if (flags > 7 || flags === (frameBits.command | frameBits.more))
    throw new ZmtpError('broken', 'the message bus sends what are no frames of ZeroMQ')
  if ((flags & frameBits.long) === 0) return bytes[at + 1] as number
  if (bytes.readUInt32BE(at + 1) > 0)
    throw new ZmtpError('broken', 'the message bus announces a frame of more than 4 GiB')
  return bytes.readUInt32BE(at + 5)
}

/** Encodes a frame. `flags` may have `more` or `command`; `long` is set from the body's length. */
export function frameOf(flags: number, body: Uint8Array): Buffer {
  const isLong = body.length > 255
  const start = isLong ? 9 : 2
  const frame = Buffer.allocUnsafe(start + body.length)
  frame[0] = isLong ? flags | frameBits.long : flags
  if (isLong) frame.writeBigUInt64BE(BigInt(body.length), 1)
  else frame[1] = body.length
  frame.set(body, start)
  return frame
}

/** A command's body: its length-prefixed name, then its data. */
export function commandOf(name: string, ...data: readonly Uint8Array[]): Buffer {
  return Buffer.concat([Buffer.from([name.length]), Buffer.from(name, 'latin1'), ...data])
}

/** @throws ZmtpError if the command is malformed */
export function readCommand(body: Buffer): { name: string; data: Buffer } {
  const end = 1 + (body[0] ?? 0)
  if (end === 1 || end > body.length)
    throw new ZmtpError('broken', 'the message bus sends a command without a name')
  return { name: body.toString('latin1', 1, end), data: body.subarray(end) }
}
