import type { Context, MiddlewareHandler } from 'hono'
import type { ConnectionLimits } from '../http/connection-limits.ts'
import type { Keepalive } from './keepalive.ts'
import { type Log, shortHeader, stackOf } from '../log/log.ts'
import { refuseRequest } from '../http/notice.ts'
import { type AllowedOrigins, isAllowedOrigin } from '../http/origin.ts'
import type { Caller } from '../http/remote.ts'
import { Connection, LiveSocket, type Socket, type SocketDeps, type SocketHandlers } from './socket.ts'
import { isUpgrade, type UpgradeWebSocket } from './websocket.ts'

/** What the websocket routes of all doors share. */
export type UpgradeDeps = {
  origins: () => AllowedOrigins
  clock: () => number
  log: Log
  keepalive: Keepalive
  connectionLimits: ConnectionLimits
  callerOf: (context: Context) => Caller
  upgradeWebSocket: UpgradeWebSocket
}

export type UpgradeOptions = {
  /** The door's name in the log. */
  name: string
  /** Why upgrades are refused now; null while they are accepted. */
  closed: () => string | null
  /** Called with the upgrade request. The function it returns receives the socket once that is open. */
  upgrade: (context: Context) => (socket: Socket) => SocketHandlers
  /** Time between two pings, if it differs from the server's default. */
  pingMs?: number
  /** The subprotocol without which an upgrade gets 426. */
  subprotocol?: string
  /** Whether a request may come in although -origin does not allow its origin. */
  isExempt?: (context: Context) => boolean
}

const originRefused = 'origin not allowed'
const pageOrigin = 'x-page-origin'

/** Whether a page is asking if its origin is allowed: browsers do not reveal why a websocket failed. */
export const asksForOrigin = (c: Context): boolean => c.req.header(pageOrigin) !== undefined

/** The doors' modules ask from pages of any origin, above all from one that is refused. */
const forAnyOrigin = { 'access-control-allow-origin': '*', 'access-control-expose-headers': 'retry-after' }

/** Answers a browser that wants to know whether a page may ask that. Returns null for any other request. */
export function allowAskingForOrigin(c: Context): Response | null {
  if (c.req.method !== 'OPTIONS' || c.req.header('access-control-request-headers') !== pageOrigin) return null
  return c.body(null, 204, { ...forAnyOrigin, 'access-control-allow-headers': pageOrigin })
}

/**
 * The handlers of a door's websocket route. They answer 426 to a plain request, 403 to a foreign origin, and 503 over
 * the connection limit or while the door is closed.
 */
export function upgradeRoute(
  deps: UpgradeDeps,
  door: UpgradeOptions,
): [MiddlewareHandler, MiddlewareHandler] {
  const { clock, log, keepalive, connectionLimits, callerOf } = deps
  const sockets: SocketDeps = {
    clock,
    keepalive,
    connectionLimits,
    pingMs: door.pingMs,
    onSlow: ({ remote, request }) => log({ level: 'warn', event: 'slowReader', address: remote, request }),
    onError: (error) =>
      log({ level: 'error', event: 'unexpected', where: `${door.name} socket`, error: stackOf(error) }),
  }
  const check: MiddlewareHandler = async function checkUpgrade(c, next) {
    if (!isUpgrade(c)) {
      if (asksForOrigin(c)) {
        const isAllowed = isAllowedOrigin(deps.origins(), c.req.header(pageOrigin))
        if (!isAllowed) return refuseRequest(c, 403, originRefused, forAnyOrigin)
        // A page must not blame its network for a refusal of the server.
        const isBusy = (door.closed() ?? connectionLimits.refusal(callerOf(c).address)) !== null
        return c.body(null, 204, { ...forAnyOrigin, ...(isBusy && { 'retry-after': '10' }) })
      }
      return refuseRequest(c, 426, 'a websocket is served here', { upgrade: 'websocket' })
    }
    const origin = c.req.header('origin')
    if (!isAllowedOrigin(deps.origins(), origin) && !door.isExempt?.(c)) {
      log({ level: 'warn', event: 'originRefused', origin: shortHeader(origin ?? ''), ...callerOf(c) })
      return refuseRequest(c, 403, originRefused)
    }
    if (door.subprotocol !== undefined && c.req.header('sec-websocket-protocol') !== door.subprotocol)
      return refuseRequest(c, 426, `the subprotocol ${door.subprotocol} is required`, {
        upgrade: 'websocket',
      })
    const closed = door.closed()
    if (closed !== null) return refuseRequest(c, 503, closed)
    const full = connectionLimits.refusal(callerOf(c).address)
    if (full !== null) {
      log({ level: 'warn', event: 'connectionRefused', ...callerOf(c), reason: full })
      return refuseRequest(c, 503, full)
    }
    return await next()
  }
  const upgrade = deps.upgradeWebSocket(
    (c) => {
      const caller = callerOf(c)
      const opened = door.upgrade(c)
      return {
        onOpen(_event, { raw }) {
          if (!(raw instanceof Connection) || raw.readyState !== Connection.OPEN) return
          const socket = new LiveSocket(raw, caller, sockets)
          socket.handle(opened(socket))
        },
      }
    },
    {
      onError: (error) =>
        log({ level: 'error', event: 'unexpected', where: 'adapter', error: stackOf(error) }),
    },
  )
  return [check, upgrade]
}

/** Runs the handler for upgrades only; other requests go on to the next route at the same address. */
export const forUpgrades = (handler: MiddlewareHandler): MiddlewareHandler =>
  async function upgrades(c, next) {
    return await (isUpgrade(c) ? handler(c, next) : next())
  }
