import { type Context, Hono } from 'hono'
import { getCookie } from 'hono/cookie'
import { textOf } from '../edge/sockets/frame.ts'
import { isAllowedOrigin } from '../edge/http/origin.ts'
import { bearerOf } from '../edge/tokens/secret.ts'
import type { Socket, SocketHandlers } from '../edge/sockets/socket.ts'
import { upgradeRoute } from '../edge/sockets/upgrade.ts'
import { reject } from '../hub/rejection.ts'
import type { ApiDeps } from './api/request.ts'
import type { Visit } from './commands.ts'
import { hasOwnOrigin } from './own-origin.ts'
import { parseRequest, subprotocol, v1Wire } from './protocol.ts'
import type { PresenceService } from './service.ts'
import { socketIoRoutes } from './socketio/routes.ts'

export const presencePath = '/ws/presence'
const notHere = 'presence is not served here now'
const notText = { id: null, command: reject('Only text frames of UTF-8 are understood') }

/**
 * The presence door's websockets, its page, and the client module for third-party pages (docs/clients/presence.md).
 */
export function presenceRoutes(deps: ApiDeps): Hono {
  const { service, config, page, module } = deps
  const app = new Hono()
  const closed = (): string | null => (service() ? null : notHere)
  const [check, upgrade] = upgradeRoute(deps, {
    name: 'presence',
    pingMs: config.pingMs,
    subprotocol,
    isExempt: hasOwnOrigin,
    closed,
    upgrade(c) {
      const visit = visitOf(c, deps)
      return (socket) => openClient(socket, visit, service())
    },
  })
  app.get(presencePath, check, upgrade)
  app.route('/', socketIoRoutes({ ...deps, closed, visitOf: (c) => visitOf(c, deps) }))
  // The page takes its token from the URL fragment.
  app.get('/presence', page('presence'))
  app.route('/presence', module('presence'))
  return app
}

function openClient(socket: Socket, visit: Visit, service: PresenceService | null): SocketHandlers {
  if (!service) {
    v1Wire.end(socket, 'stopping')
    return { frame: () => undefined, ended: () => undefined }
  }
  const client = service.hub.accept(socket, v1Wire, visit)
  return {
    frame(data, isBinary) {
      const text = textOf(data, isBinary)
      client.receive(text === null ? notText : parseRequest(text))
    },
    ended: (how) => client.ended(how),
  }
}

/**
 * The credentials in a request. Browsers send cookies from any page, so cookies count only from an origin that -origin
 * allows by name.
 */
export function visitOf(c: Context, { origins, config }: Pick<ApiDeps, 'origins' | 'config'>): Visit {
  const origin = c.req.header('origin')
  const allowed = origins()
  const counts = origin !== undefined && allowed.type === 'list' && isAllowedOrigin(allowed, origin)
  return { session: counts ? (getCookie(c, config.cookie) ?? null) : null, token: bearerOf(c) }
}
