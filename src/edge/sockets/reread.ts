import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { TLSSocket } from 'node:tls'

/** Whether a request asks for a websocket (RFC 6455, 4.2.1), perhaps among other things. */
export function wantsWebSocket({ headers }: Pick<IncomingMessage, 'headers'>): boolean {
  return (headers.upgrade ?? '').split(',').some((name) => name.trim().toLowerCase() === 'websocket')
}

/**
 * Returns a function that makes `server` parse an upgrade request again as a plain one (RFC 9110, 7.8), with
 * its body and whatever follows. The runtime would drop what is pipelined behind an upgrade that
 * `shouldUpgradeCallback` declines.
 */
export function plainReader(
  server: Server,
): (request: IncomingMessage, socket: Duplex, head: Buffer) => void {
  const answers = new WeakMap<Duplex, ServerResponse>()
  server.on('request', ({ socket }: IncomingMessage, response: ServerResponse) =>
    answers.set(socket, response),
  )
  return function rereadPlain(request, socket, head) {
    const { method, url, httpVersion, rawHeaders } = request
    // Deno has already buffered the body received so far.
    const body = (request.read() as Buffer | null) ?? Buffer.alloc(0)
    const lines = [`${method} ${url} HTTP/${httpVersion}`]
    for (let at = 0; at < rawHeaders.length; at += 2)
      if (rawHeaders[at]?.toLowerCase() !== 'upgrade') lines.push(`${rawHeaders[at]}: ${rawHeaders[at + 1]}`)
    const reread = (): void => {
      if (socket.destroyed) return
      // Clear the keep-alive idle timeout.
      if ('setTimeout' in socket) (socket as TLSSocket).setTimeout(0)
      socket.unshift(Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), body, head]))
      server.emit(socket instanceof TLSSocket ? 'secureConnection' : 'connection', socket)
    }
    // The new parser knows nothing of a response in progress, and would write into it.
    const answer = answers.get(socket)
    if (answer && !answer.closed) answer.once('close', reread)
    else reread()
  }
}
