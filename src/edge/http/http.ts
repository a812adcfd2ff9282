import { getRequestListener, RequestError } from '@hono/node-server'
import type { Hono } from 'hono'
import { createServer, type Server } from 'node:http'
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https'
import type { Socket } from 'node:net'
import { acceptHost } from './authority.ts'
import { limitPipelining } from './pipelining.ts'
import { type ListenerName, maxHeaderBytes, type Refusals } from './refusals.ts'
import { skipEmptyWrites } from '../network/empty-writes.ts'
import { type Certificate, tlsOptions } from '../network/tls.ts'
import { withPlainDots } from './target.ts'
import { boundBody } from './unread.ts'

/**
 * Creates a server for `app` (HTTPS with a certificate, which may be set later) that is not listening yet. Requests refused before
 * they reach the app are reported to `refusals` under the name `listener`.
 */
export function createHttpServer(
  app: Hono,
  {
    listener,
    certificate,
    refusals,
  }: { listener: ListenerName; certificate: Certificate | 'later' | null; refusals: Refusals },
): Server | TlsServer {
  const errorHandler = (error: unknown): Response => {
    // The app answers its own errors.
    if (!(error instanceof RequestError)) return new Response(null, { status: 500 })
    refusals.refused('malformed', { listener })
    return new Response(null, { status: 400 })
  }
  const listening = getRequestListener(app.fetch, { errorHandler })
  // HTTP/1.0 requests, such as HAProxy's httpchk, may lack Host. The fallback name is only used to build the
  // URL.
  const withoutHost = getRequestListener(app.fetch, { errorHandler, hostname: 'localhost' })
  const handle = limitPipelining(
    (request, response) => {
      boundBody(request, response)
      if (!acceptHost(request)) {
        refusals.refused('malformed', { listener })
        response.writeHead(400).end()
        return
      }
      request.url &&= withPlainDots(request.url)
      void (request.httpVersion === '1.0' ? withoutHost : listening)(request, response)
    },
    (peer) => refusals.refused('too many at once', { listener, peer }),
  )
  const options = {
    maxHeaderSize: maxHeaderBytes,
    // Let the adapter refuse a missing Host, so that it is reported.
    requireHostHeader: false,
  }
  const server = certificate
    ? createTlsServer({ ...options, ...(certificate === 'later' ? tlsOptions : toTls(certificate)) }, handle)
    : createServer(options, handle)
  refusals.watch(server, listener)
  server.on('timeout', closeIfIdle)
  server.on('secureConnection', skipEmptyWrites)
  return server
}

/**
 * After a long computation, timers run before sockets are read. Closing at once would reset a connection whose next request
 * has arrived in time.
 */
function closeIfIdle(socket: Socket): void {
  const { bytesRead } = socket
  setImmediate(() => {
    if (socket.bytesRead === bytesRead) socket.destroy()
  })
}

/** The TLS options for a certificate, at startup or reload. */
export function toTls({ cert, key }: Certificate): { cert: string; key: string } & typeof tlsOptions {
  return { cert, key, ...tlsOptions }
}
