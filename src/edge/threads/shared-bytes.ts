import { deflateRawSync, inflateRawSync } from 'node:zlib'

const pieceBytes = 128 * 1024

/** A long text in pieces that are compressed one by one. Threads share their memory, so a message copies none. */
export type Deflated = readonly Uint8Array[]

/** Puts a document into memory that threads share, so that the server gets no copy for each reader. */
export function shareBytes(content: string | Uint8Array): Uint8Array {
  const shared = new Uint8Array(new SharedArrayBuffer(Buffer.byteLength(content)))
  if (typeof content === 'string') Buffer.from(shared.buffer).write(content)
  else shared.set(content)
  return shared
}

export function deflatePieces(bytes: Uint8Array): Deflated {
  const pieces: Uint8Array[] = []
  for (let at = 0; at < bytes.length; at += pieceBytes)
    pieces.push(shareBytes(deflateRawSync(bytes.subarray(at, at + pieceBytes), { level: 1 })))
  return pieces
}

/** Inflates a piece only when it is asked for. */
export function* inflatePieces(pieces: Deflated): Generator<Uint8Array> {
  for (const piece of pieces) yield inflateRawSync(piece.slice(), { chunkSize: pieceBytes + 1 })
}
