import { STATUS_CODES, type IncomingMessage, type Server } from 'node:http'
import type { Duplex } from 'node:stream'
import type { HttpBindings, ServerType } from '@hono/node-server'
import { createNodeWebSocket } from '@hono/node-ws'
import type { Context, Hono } from 'hono'
import type { WebSocketServer } from 'ws'
import { type Log, stackOf } from '../log/log.ts'
import { plainReader, wantsWebSocket } from './reread.ts'
import { Connection } from './socket.ts'
import { UpgradePacer } from './upgrade-pacer.ts'

const defaultMaxFrame = 64 * 1024
/** Limit of chunks buffered for an incomplete frame: each costs an object. TCP's smallest usual segment has 536 bytes. */
const maxParts = 256
const closeTimeoutMs = 5000

export type UpgradeWebSocket = ReturnType<typeof createNodeWebSocket>['upgradeWebSocket']

/** A limit of a client's message in bytes, for the addresses that begin with `path`. It may hold only for one `subprotocol`. */
export type FrameLimit = Readonly<{ path: string; max: number; subprotocol?: string }>

export type WebSocketOptions = {
  subprotocols: ReadonlySet<string>
  /** Those that differ from the default. */
  maxFrames: readonly FrameLimit[]
  /** Reports upgrades that are refused before routing. */
  refused: (reason: 'malformed' | 'no websocket', peer: string) => void
}

type Upgrade = (request: IncomingMessage, socket: Duplex, head: Buffer) => Promise<void>

/**
 * Adds websockets to a Hono app through @hono/node-ws, with the checks and limits that it lacks.
 * The first of `subprotocols` that the client offers is chosen.
 */
export function createWebSockets(
  app: Hono,
  log: Log,
  { subprotocols, maxFrames, refused }: WebSocketOptions,
): { upgradeWebSocket: UpgradeWebSocket; attach: (server: ServerType) => void } {
  const adapter = createNodeWebSocket({ app: withLightRequests(app), baseUrl: 'http://localhost' })
  Object.assign(adapter.wss.options, {
    closeTimeout: closeTimeoutMs,
    perMessageDeflate: false,
    WebSocket: Connection,
    // We validate UTF-8 ourselves: after close code 1007 the stock page never reconnects.
    skipUTF8Validation: true,
    // Our sockets already limit unsent bytes, including pongs.
    maxPendingAutoPongs: 0,
    maxFragments: maxParts,
    maxBufferedChunks: maxParts,
  })
  // Disable client tracking, which is unused and costs a listener per connection.
  Object.assign(adapter.wss, { clients: undefined })
  // From then on, `ws` listens for errors itself.
  adapter.wss.on('connection', (_ws, request) => request.socket.off('error', destroy))
  limitFrames(adapter.wss, maxFrames)

  return {
    upgradeWebSocket: adapter.upgradeWebSocket,
    attach(server) {
      // Node parses the body of an upgrade itself and hands over a stream that is no socket, which cannot be read
      // again. Requests without a body are still read again, because Node drops what is pipelined behind them.
      const shouldUpgradeCallback = (request: IncomingMessage): boolean =>
        wantsWebSocket(request) || !hasBody(request)
      Object.assign(server, { shouldUpgradeCallback })
      const rereadPlain = plainReader(server as Server)
      const pacer = new UpgradePacer()
      let upgrade: Upgrade | null = null
      const catcher = {
        on: (_event: 'upgrade', listener: Upgrade) => {
          upgrade = listener
        },
      }
      adapter.injectWebSocket(catcher as unknown as ServerType)
      server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
        // A peer may reset during the response, and an unhandled 'error' would end the process.
        socket.on('error', destroy)
        if (!wantsWebSocket(request)) return rereadPlain(request, socket, head)
        const status = guard(request, subprotocols)
        if (status !== null) {
          refused(status === 400 ? 'malformed' : 'no websocket', request.socket.remoteAddress ?? 'unix')
          return refuse(socket, status)
        }
        pacer
          .wait()
          .then(() => upgrade?.(request, socket, head))
          .catch((error: unknown) => {
            log({ level: 'error', event: 'unexpected', where: 'upgrade', error: stackOf(error) })
            socket.destroy()
          })
      })
    },
  }
}

/**
 * Wraps the app for the adapter, so that routes get a minimal plain object instead of a `Request`.
 * Constructing one costs more than the rest of an upgrade, and a thousand may arrive at once.
 */
function withLightRequests(app: Hono): Hono {
  const request = (url: URL, _copied: RequestInit, env: HttpBindings): Response | Promise<Response> => {
    const { headers } = env.incoming
    const get = (name: string): string | null => headers[name.toLowerCase()]?.toString() ?? null
    return app.fetch({ method: 'GET', url: url.href, headers: { get } } as unknown as Request, env)
  }
  return { request } as unknown as Hono
}

/**
 * Sets the size limit per path. This works because `ws` reads its options synchronously during the upgrade.
 */
function limitFrames(wss: WebSocketServer, maxFrames: readonly FrameLimit[]): void {
  wss.options.maxPayload = defaultMaxFrame
  if (maxFrames.length === 0) return
  const handleUpgrade = wss.handleUpgrade.bind(wss)
  wss.handleUpgrade = (request, socket, head, done) => {
    const { url = '', headers } = request
    const offers = headers['sec-websocket-protocol'] ?? ''
    const limit = maxFrames.find(
      ({ path, subprotocol = '' }) => url.startsWith(path) && offers.includes(subprotocol),
    )
    wss.options.maxPayload = limit?.max ?? defaultMaxFrame
    handleUpgrade(request, socket, head, done)
  }
}

/**
 * Whether a request arrived as an upgrade that `guard` accepted. The header alone proves nothing: a plain request can
 * have it too, and the adapter would wait forever for its connection.
 */
export function isUpgrade(c: Context): boolean {
  return (c.env as Partial<HttpBindings>).outgoing === undefined
}

/**
 * Returns the status to refuse a request with, or null to pass it on. It anticipates the checks of `ws`,
 * so that no route runs for a request that `ws` refuses.
 */
function guard(request: IncomingMessage, subprotocols: ReadonlySet<string>): 400 | 426 | null {
  const { headers, method, url } = request
  // Accept only a path: the adapter would use the host and credentials of an absolute or `//` target.
  if (!url || !/^\/(?!\/)/.test(url) || !URL.canParse(url, 'http://localhost')) return 400
  if (headers.host === undefined) return 400
  if (method !== 'GET') return 426
  if (headers['sec-websocket-version'] !== '13') return 426
  // Runtimes differ on whether the bytes that follow are a body or frames.
  if (hasBody(request)) return 400
  if (!/^[+/0-9A-Za-z]{22}==$/.test(headers['sec-websocket-key'] ?? '')) return 400
  // `ws` does not understand a list in this header.
  headers.upgrade = 'websocket'
  // Choose the subprotocol here: `ws` would refuse a malformed list, and otherwise take its first entry.
  const offers = headers['sec-websocket-protocol']?.split(',') ?? []
  const spoken = offers.map((offer) => offer.trim()).find((offer) => subprotocols.has(offer))
  if (spoken === undefined) delete headers['sec-websocket-protocol']
  else headers['sec-websocket-protocol'] = spoken
  return null
}

function hasBody({ headers }: IncomingMessage): boolean {
  return headers['transfer-encoding'] !== undefined || Number(headers['content-length'] ?? 0) > 0
}

function destroy(this: Duplex): void {
  this.destroy()
}

function refuse(socket: Duplex, status: 400 | 426): void {
  const version = status === 426 ? 'Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\n' : ''
  socket.end(
    `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n${version}Connection: close\r\nContent-Length: 0\r\n\r\n`,
  )
}
