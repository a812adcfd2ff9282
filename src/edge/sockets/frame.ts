import { isUtf8 } from 'node:buffer'

/** Decodes a client's text frame; null if it is binary or not UTF-8. */
export function textOf(data: Buffer, isBinary: boolean): string | null {
  return isBinary || !isUtf8(data) ? null : data.toString()
}

/** Wraps `text` in one unfragmented, unmasked server text frame (RFC 6455, 5.2), ready to write to any socket. */
export function textFrame(text: string): Buffer {
  const length = Buffer.byteLength(text)
  const frame = Buffer.allocUnsafe(headerOf(length) + length)
  writeHeader(frame, 0, 0x81, length)
  frame.write(text, headerOf(length))
  return frame
}

/** One text frame for each of `texts`, concatenated. */
export function textFrames(texts: readonly string[]): Buffer {
  const lengths = texts.map((text) => Buffer.byteLength(text))
  const frames = Buffer.allocUnsafe(lengths.reduce((sum, length) => sum + headerOf(length) + length, 0))
  let at = 0
  for (const [index, text] of texts.entries()) {
    const length = lengths[index] ?? 0
    const header = headerOf(length)
    writeHeader(frames, at, 0x81, length)
    frames.write(text, at + header)
    at += header + length
  }
  return frames
}

const closingBrace = 0x7d

/** A text frame of a JSON object: `head` is its text up to the last value, and `bytes` is that value in UTF-8. */
export function objectFrame(head: string, bytes: Uint8Array): Buffer {
  const headLength = Buffer.byteLength(head)
  const length = headLength + bytes.length + 1
  const begin = headerOf(length)
  const frame = Buffer.allocUnsafe(begin + length)
  writeHeader(frame, 0, 0x81, length)
  frame.write(head, begin)
  frame.set(bytes, begin + headLength)
  frame[frame.length - 1] = closingBrace
  return frame
}

/** Wraps the concatenated `parts` in one binary server frame. */
export function binaryFrame(parts: readonly Uint8Array[]): Buffer {
  const length = parts.reduce((sum, part) => sum + part.length, 0)
  let at = headerOf(length)
  const frame = Buffer.allocUnsafe(at + length)
  writeHeader(frame, 0, 0x82, length)
  for (const part of parts) {
    frame.set(part, at)
    at += part.length
  }
  return frame
}

/** A server's ping without a payload (RFC 6455, 5.5.2). */
export const pingFrame = Buffer.from([0x89, 0])

/** Writes, at offset `at`, the header of a binary server frame with a payload of `length` bytes. */
export function writeBinaryHeader(frames: Buffer, at: number, length: number): void {
  writeHeader(frames, at, 0x82, length)
}

function writeHeader(frames: Buffer, at: number, first: number, length: number): void {
  frames[at] = first
  if (length < 126) frames[at + 1] = length
  else if (length < 65_536) {
    frames[at + 1] = 126
    frames.writeUInt16BE(length, at + 2)
  } else {
    frames[at + 1] = 127
    frames.writeBigUInt64BE(BigInt(length), at + 2)
  }
}

/** The header size of a server frame with a payload of `length` bytes. */
export const headerOf = (length: number): number => (length < 126 ? 2 : length < 65_536 ? 4 : 10)

/** The end offset of the server frame that starts at `at`. */
export function frameEnd(frames: Buffer, at: number): number {
  const short = frames[at + 1] as number
  if (short < 126) return at + 2 + short
  return short === 126
    ? at + 4 + frames.readUInt16BE(at + 2)
    : at + 10 + Number(frames.readBigUInt64BE(at + 2))
}
