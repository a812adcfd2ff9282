import type { HttpBindings } from '@hono/node-server'
import { type Context, Hono, type MiddlewareHandler } from 'hono'
import type { Socket, SocketHandlers } from '../edge/sockets/socket.ts'
import { forUpgrades, upgradeRoute } from '../edge/sockets/upgrade.ts'
import { isUpgrade } from '../edge/sockets/websocket.ts'
import type { Rights } from './access.ts'
import { TopicClient, type TopicClientDeps } from './client.ts'
import { eventRoutes } from './event-routes.ts'
import { Tarpit } from './tarpit.ts'
import { closeCodes, subprotocol } from './protocol.ts'
import { publishRoutes } from './publish-routes.ts'
import { answer, countRefusal, type RefusalReason, tokenOf, type TopicRouteDeps } from './requests.ts'
import type { TopicService } from './service.ts'

const tokenWanted = 'a token is wanted, and this request has none that is good'
const notHere = 'the topics are not served here now'

/** The routes of the topic door (docs/clients/topic.md). `alone`: nothing else is at `/`. */
export function topicRoutes(deps: TopicRouteDeps, { alone }: { alone: boolean }): Hono {
  const { connectionLimits, service, page, module } = deps
  const app = new Hono()
  const handlers = websocketRoute(deps)
  app.get('/ws/topics', ...handlers)
  // Old clients are configured with only a host and a port, not a path.
  app.get('/', ...(handlers.map(forUpgrades) as Handlers))
  if (alone) app.get('/', (c) => c.redirect('topics'))
  app.route('/', eventRoutes(deps))
  app.route('/', publishRoutes(deps))
  app.get('/topics/health', (c) => {
    const isFull = connectionLimits.refusal('') !== null
    return service()?.isWell && !isFull ? c.text('ok\n', 200) : c.text('not now\n', 503)
  })
  // The page takes its filter and token from the URL fragment.
  app.get('/topics', page('topics'))
  app.route('/topics', module('topics'))
  return app
}

type Handlers = [MiddlewareHandler, MiddlewareHandler, MiddlewareHandler]

/** Refusals are delayed, because known clients reconnect immediately and forever. */
function websocketRoute(deps: TopicRouteDeps): Handlers {
  const { service, connectionLimits } = deps
  const tarpit = new Tarpit(() => connectionLimits.maxPending / 2)
  /** The rights of requests that are being upgraded; null for a bad token. */
  const rights = new WeakMap<Request, Rights | null>()
  const clientDeps = sharedDeps(deps)

  const [check, upgrade] = upgradeRoute(deps, {
    name: 'topic',
    closed: () => (service()?.isStarting === false ? null : notHere),
    upgrade(c) {
      const own = rights.get(c.req.raw) ?? null
      return (socket) => openClient(socket, own, deps, clientDeps)
    },
  })

  return [
    async function slowly(c, next) {
      let isIn = false
      const response = await check(c, async () => {
        isIn = true
        await next()
      })
      if (isIn || !isUpgrade(c)) return response
      countRefusal(deps, reasonOf(response?.status, c, deps))
      await waits(c, deps, tarpit)
      return response
    },
    async function authorize(c, next) {
      const found = (await service()?.access.rightsOf(tokenOf(c))) ?? null
      const isV1 = c.req.header('sec-websocket-protocol') === subprotocol
      // v1 clients are refused with a close code instead, or may send a token later.
      if (!isV1 && (found === null || found.read?.length === 0)) {
        countRefusal(deps, 'token')
        await waits(c, deps, tarpit)
        return answer(c, 401, tokenWanted)
      }
      rights.set(c.req.raw, found)
      return await next()
    },
    upgrade,
  ]
}

/** Builds the clients' dependencies once per service, because ten thousand connections may share them. */
function sharedDeps(deps: TopicRouteDeps): (serving: TopicService) => TopicClientDeps {
  const { config, version, pingMs, ratePerSecond, clock, metrics } = deps
  const known = new WeakMap<TopicService, TopicClientDeps>()
  return (serving) => {
    const { topics, access, process: node } = serving
    const shared = known.get(serving) ?? {
      ...{ topics, access, node, strict: config.strict, scheme: config.source.scheme },
      ...{ version, pingMs, ratePerSecond, clock, metrics },
    }
    known.set(serving, shared)
    return shared
  }
}

function openClient(
  socket: Socket,
  rights: Rights | null,
  deps: TopicRouteDeps,
  clientDeps: (serving: TopicService) => TopicClientDeps,
): SocketHandlers {
  const serving = deps.service()
  if (rights && serving) return new TopicClient(socket, rights, clientDeps(serving))
  if (serving) countRefusal(deps, 'token')
  socket.end(serving ? closeCodes.token : closeCodes.stopping)
  return { frame: () => undefined, ended: () => undefined }
}

function reasonOf(status: number | undefined, c: Context, deps: TopicRouteDeps): RefusalReason {
  if (status === 403) return 'origin'
  return deps.connectionLimits.refusal(deps.callerOf(c).address) === null ? 'closed' : 'full'
}

/** Delays a refusal, exempting the connection from the request timeout. */
async function waits(c: Context, { connectionLimits }: TopicRouteDeps, tarpit: Tarpit): Promise<void> {
  const { socket } = (c.env as HttpBindings).incoming
  connectionLimits.requested(socket, () => 'owed')
  await tarpit.wait((gone) => socket.once('close', gone))
}
