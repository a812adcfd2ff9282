import { TLSSocket } from 'node:tls'

type Done = (error?: Error | null) => void
type Piece = { chunk: string | Uint8Array; encoding: BufferEncoding }

/**
 * Keeps writes of no bytes from a TLS connection, which on Deno they break or stall. That cannot be left to each writer:
 * the runtime's own HTTP server ends some responses with one.
 */
export function skipEmptyWrites(socket: TLSSocket): void {
  socket._write = writeOne
  socket._writev = writeMany
}

function writeOne(this: TLSSocket, chunk: Piece['chunk'], encoding: BufferEncoding, done: Done): void {
  if (chunk.length === 0) done()
  else TLSSocket.prototype._write.call(this, chunk, encoding, done)
}

function writeMany(this: TLSSocket, pieces: Piece[], done: Done): void {
  if (pieces.every(({ chunk }) => chunk.length === 0)) done()
  else TLSSocket.prototype._writev?.call(this, pieces, done)
}
