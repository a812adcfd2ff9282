import { type Context, Hono, type MiddlewareHandler } from 'hono'
import { cors } from 'hono/cors'
import { readBodyText } from '../../edge/http/request-body.ts'
import { shortHeader } from '../../edge/log/log.ts'
import type { Metrics } from '../../edge/metrics/metrics.ts'
import { refuseRequest } from '../../edge/http/notice.ts'
import { isAllowedOrigin } from '../../edge/http/origin.ts'
import type { Socket, SocketHandlers } from '../../edge/sockets/socket.ts'
import { forUpgrades, type UpgradeDeps, upgradeRoute } from '../../edge/sockets/upgrade.ts'
import { isUpgrade } from '../../edge/sockets/websocket.ts'
import type { Visit } from '../commands.ts'
import type { PresenceConfig } from '../flags.ts'
import { hasOwnOrigin } from '../own-origin.ts'
import { maxFrame } from '../protocol.ts'
import type { PresenceService } from '../service.ts'
import { SocketIoClient } from './client.ts'
import { openPacket, packetText, payloadOf, readPayload, type Revision } from './engine.ts'
import type { Polls } from './polls.ts'

/** Socket.IO's default path. */
export const socketIoPath = '/socket.io/'

/** Limit of a POST body, which may contain a JWT. */
const maxPosted = 16 * 1024

/** The bodies of 400 responses, with the error codes of Socket.IO's own server. */
const refusals = {
  transport: { code: 0, message: 'Transport unknown' },
  session: { code: 1, message: 'Session ID unknown' },
  request: { code: 3, message: 'Bad request' },
  revision: { code: 5, message: 'Unsupported protocol version' },
} as const

export type SocketIoRouteDeps = UpgradeDeps &
  Readonly<{
    /** Why upgrades are refused now; null while they are accepted. */
    closed: () => string | null
    service: () => PresenceService | null
    visitOf: (c: Context) => Visit
    metrics: Metrics
    config: Pick<PresenceConfig, 'pingMs'>
  }>

/** The query parameters of every request. `ticket` is null in a client's first one. */
type Asked = Readonly<{ revision: Revision; ticket: string | null }>
type Known = { Variables: { asked: Asked; service: PresenceService } }

/**
 * `/socket.io/`. Most clients poll first. Polling is supported only as a step towards the websocket, so it
 * needs no sticky sessions.
 */
export function socketIoRoutes(deps: SocketIoRouteDeps): Hono<Known> {
  const app = new Hono<Known>()
  const websocket = upgradeRoute(deps, {
    name: 'socket.io',
    pingMs: deps.config.pingMs,
    closed: deps.closed,
    isExempt: hasOwnOrigin,
    upgrade: (c) => prepareClient(c, deps),
  })
  const [check, upgrade] = websocket.map(forUpgrades) as typeof websocket
  const asked = readAsked(deps)
  app.get(socketIoPath, check, forUpgrades(asked), upgrade)
  app.use(
    socketIoPath,
    refuseForeign(deps),
    cors({ origin: (origin) => origin, credentials: true, allowMethods: ['GET', 'POST'] }),
    asked,
  )
  app.get(socketIoPath, (c) => poll(c, deps))
  app.post(socketIoPath, (c) => post(c))
  return app
}

/** Checks the origin of polling requests, which come before the websocket's own check. */
function refuseForeign({ origins, log, callerOf }: SocketIoRouteDeps): MiddlewareHandler {
  return async function foreign(c, next) {
    const origin = c.req.header('origin')
    if (isAllowedOrigin(origins(), origin)) return await next()
    log({ level: 'warn', event: 'originRefused', origin: shortHeader(origin ?? ''), ...callerOf(c) })
    return refuseRequest(c, 403, 'origin not allowed')
  }
}

const refuse = (c: Context, reason: keyof typeof refusals): Response => c.json(refusals[reason], 400)

/**
 * Refuses a ticket that is bad, expired or used up. With several nodes, it expires before it is used up on any one of
 * them.
 */
function refuseTicket(c: Context, ticket: string, polls: Polls, metrics: Metrics): Response {
  if (polls.refuse(ticket)) metrics.counted('presence_polling_only', {})
  return refuse(c, 'session')
}

function readAsked({ closed, service, metrics }: SocketIoRouteDeps): MiddlewareHandler<Known> {
  return async function asked(c, next) {
    const { EIO, transport, sid: ticket = null, j } = c.req.query()
    if (EIO !== '3' && EIO !== '4') return refuse(c, 'revision')
    if (transport !== (isUpgrade(c) ? 'websocket' : 'polling')) return refuse(c, 'transport')
    // JSONP, for browsers that have no websocket either.
    if (j !== undefined) return refuse(c, 'request')
    const serving = service()
    if (!serving) return refuseRequest(c, 503, closed() ?? 'not served here now')
    if (ticket !== null && !serving.tickets.isGood(ticket, Date.now()))
      return refuseTicket(c, ticket, serving.polls, metrics)
    c.set('asked', { revision: EIO === '3' ? 3 : 4, ticket })
    c.set('service', serving)
    return await next()
  }
}

/** Answers the first poll with a ticket, and later ones with a delayed noop. */
async function poll(c: Context<Known>, { metrics }: SocketIoRouteDeps): Promise<Response> {
  const { revision, ticket } = c.get('asked')
  const { polls, tickets } = c.get('service')
  if (ticket !== null && !(await polls.hold(ticket))) return refuseTicket(c, ticket, polls, metrics)
  const packet =
    ticket === null
      ? openPacket(tickets.issue(Date.now()), ['websocket'], revision, maxFrame)
      : packetText({ type: 'noop', data: '' })
  const { type, body } = payloadOf(packet, revision, c.req.query('b64') !== undefined)
  return c.body(body, 200, { 'content-type': type, 'cache-control': 'no-store' })
}

/** Accepts the packets that a client posts before upgrading: its credentials and namespaces. */
async function post(c: Context<Known>): Promise<Response> {
  const { revision, ticket } = c.get('asked')
  const { polls } = c.get('service')
  if (ticket === null) return refuse(c, 'request')
  const text = await readBodyText(c, maxPosted, 'stranger')
  if (text === null) return c.text(`at most ${maxPosted} bytes\n`, 413)
  const messages = readPayload(text, revision)
  if (messages.length > 0 && !(await polls.post(ticket, messages))) return refuse(c, 'session')
  return c.text('ok', 200, { 'cache-control': 'no-store' })
}

function prepareClient(
  c: Context<Known>,
  { visitOf }: SocketIoRouteDeps,
): (socket: Socket) => SocketHandlers {
  const { revision, ticket } = c.get('asked')
  const { hub, polls, tickets } = c.get('service')
  const request = { revision, ticket, visit: visitOf(c), domestic: c.req.query('_domestic') ?? null }
  return (socket) => new SocketIoClient(socket, request, { accept: hub.accept, polls, tickets })
}
