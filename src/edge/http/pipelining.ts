import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'

type Listener = (request: IncomingMessage, response: ServerResponse) => void

/** No legitimate client pipelines this many requests: browsers and proxies wait for each response. */
const maxAtOnce = 32

/** Beyond this many ignored requests the connection is cut at once: the rest would be parsed in this same turn. */
const maxIgnored = 1000

/**
 * Limits a connection to 32 pipelined requests (RFC 9112, 9.3.2) per turn of the event loop; 64 KiB could
 * hold 1,300. The next request gets 429 and is reported to `onRefused`, and the connection closes after the
 * earlier responses.
 */
export function limitPipelining(listener: Listener, onRefused: (peer: string) => void): Listener {
  /** Requests per connection in this turn. The count is not reset after a refusal. */
  const counts = new WeakMap<Socket, number>()
  const askedInTurn: Socket[] = []
  function endTurn(): void {
    for (const socket of askedInTurn.splice(0))
      if ((counts.get(socket) ?? 0) <= maxAtOnce) counts.set(socket, 0)
  }
  return function limited(request, response) {
    const { socket } = request
    const count = (counts.get(socket) ?? 0) + 1
    counts.set(socket, count)
    if (askedInTurn.length === 0) setImmediate(endTurn)
    askedInTurn.push(socket)
    if (count <= maxAtOnce) return listener(request, response)
    if (count > maxIgnored) socket.destroy()
    if (count > maxAtOnce + 1) return
    onRefused(socket.remoteAddress ?? 'unix')
    response.writeHead(429, { connection: 'close', 'content-type': 'text/plain; charset=utf-8' })
    response.end('too many requests at once: wait for the answers\n')
    socket.pause()
  }
}
