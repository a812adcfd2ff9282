import type { Readable } from 'node:stream'

const bytesPerTurn = 64 * 1024
/** TLS hands over at most 16 KiB at a time. A chunk of less than half of that is taken for the end of a result. */
const shortChunkBytes = 8 * 1024

/**
 * Lets other sockets be read during a large result. The runtime would read 2 MB of it in one turn of the event loop,
 * which can be 50,000 rows.
 */
export function readFairly<Socket extends Readable>(socket: Socket): Socket {
  let bytes = 0
  return socket.on('data', (chunk: Buffer) => {
    bytes = chunk.length < shortChunkBytes ? 0 : bytes + chunk.length
    if (bytes < bytesPerTurn) return
    bytes = 0
    socket.pause()
    setImmediate(() => socket.resume())
  })
}
