import type { IncomingMessage, ServerResponse } from 'node:http'
import process from 'node:process'
import { GrowingBuffer } from '../network/growing-buffer.ts'

/**
 * Delay before closing, so that a TCP reset does not overtake the response while the body is still arriving.
 */
const lingerMs = 1000

/**
 * Reads a chunked request body at most 64 KiB per turn of the event loop, merged into one piece. The runtimes
 * would read up to 32 times as much, and push every chunk, even of one byte, through the streams. If the
 * response comes before the body's end, the connection is closed instead of drained. Node only.
 */
export function boundBody(request: IncomingMessage, response: ServerResponse): void {
  // Deno's requests do not resume after such a pause.
  if ('deno' in process.versions) return
  const { headers, socket } = request
  // A body of known length already arrives in large pieces.
  if (headers['transfer-encoding'] === undefined) return
  joinChunks(request)
  const { shouldKeepAlive } = response
  response.shouldKeepAlive = false
  const destroySoon = socket.destroySoon.bind(socket)
  request.once('end', () => {
    response.shouldKeepAlive = shouldKeepAlive
    socket.destroySoon = destroySoon
  })
  socket.destroySoon = () => {
    // Leave the rest of the body unread.
    request._read = () => undefined
    socket.pause()
    socket.end()
    setTimeout(() => socket.destroy(), lingerMs).unref()
  }
}

/** Merges the chunks of one turn and pushes them in the next, pausing the socket meanwhile. */
function joinChunks(request: IncomingMessage): void {
  const push = request.push.bind(request)
  const read = request._read.bind(request)
  const chunks = new GrowingBuffer(Infinity)
  let pending: NodeJS.Immediate | null = null
  let isLast = false
  let wanted: number | null = null
  // The original would resume the socket in this same turn.
  request._read = (size) => {
    if (pending) wanted = size
    else read(size)
  }
  request.push = (chunk: Buffer | null) => {
    if (chunk === null) isLast = true
    else chunks.append(chunk)
    if (pending) return true
    request.socket.pause()
    pending = setImmediate(() => {
      pending = null
      if (chunks.length > 0) push(chunks.take())
      if (isLast) push(null)
      if (wanted !== null) read(wanted)
      wanted = null
    })
    return true
  }
}
