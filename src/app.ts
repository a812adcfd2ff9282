import type { HttpBindings } from '@hono/node-server'
import { type Context, Hono, type MiddlewareHandler } from 'hono'
import { requestId } from 'hono/request-id'
import { randomUUID } from 'node:crypto'
import type { ListenAddress } from './edge/address.ts'
import type { UpgradeDeps } from './edge/upgrade.ts'
import { type Brand, setBrand } from './edge/brand.ts'
import { isDiscreet } from './edge/discretion.ts'
import { homePage } from './edge/home.ts'
import { healthRoutes, type Readiness } from './edge/health.ts'
import { shortPath, stackOf } from './edge/log.ts'
import type { MetricsRegistry } from './edge/metrics.ts'
import { refuseRequest } from './edge/notice.ts'
import type { ListenerName, OwnListener } from './edge/refusals.ts'
import { type Caller, clientAddress, type ProxyTrust } from './edge/remote.ts'
import { isLiteralPath } from './edge/target.ts'
import { createWebSockets, isUpgrade, type WebSocketOptions } from './edge/websocket.ts'
import type { About, Door } from './hub/door.ts'
import { serveModule, servePage, serveParts, statusPageRoutes } from './page/routes.ts'
import type { ServedDoor } from './owned-doors.ts'
import type { Serving } from './serving.ts'

export type AppDeps = Omit<UpgradeDeps, 'callerOf' | 'upgradeWebSocket'> & {
  about: About
  doors: readonly ServedDoor[]
  serving: Serving
  proxy: ProxyTrust
  registry: MetricsRegistry
  readiness: Readiness
  /** Null where it does, else why not. */
  databaseAnswers: () => Promise<string | null>
  report: () => unknown
  /** Whose name, logo and color pages show, as of now. */
  brand: () => Brand | null
  /** The file with what `/` lists; null where it lists nothing. */
  home: string | null
  /** Whether status and health have a listener of their own. */
  adminApart: boolean
  /** Refuses there who does not mean it. */
  ownHost: MiddlewareHandler
  /** Hears of each upgrade that no route gets to see. */
  upgradeRefused: (listener: ListenerName) => WebSocketOptions['refused']
}

type CallerOf = (c: Context) => Caller

/** What a listener serves, and has its websockets on a server. */
export type AttachedApp = Readonly<{ app: Hono; attach: ReturnType<typeof createWebSockets>['attach'] }>

/** The app of a listener that one door has to itself. */
export type OwnApp = AttachedApp & Readonly<{ listener: OwnListener; address: ListenAddress }>

/** What the listeners serve: `app` with its websockets, `admin` beside it, and what doors serve at listeners of their own. */
export function createApps(deps: AppDeps): AttachedApp & { admin: Hono; own: readonly OwnApp[] } {
  const { doors } = deps
  const callerOf: CallerOf = (c) => {
    const { remoteAddress } = (c.env as HttpBindings).incoming.socket
    const address = clientAddress(remoteAddress, c.req.header('x-forwarded-for'), deps.proxy)
    return { address, request: c.get('requestId') }
  }
  const { app, attach, upgradeWebSocket } = openApp(doors, 'listen', deps)
  const admin = deps.adminApart ? new Hono() : app
  for (const each of new Set([app, admin])) answerInOrder(each, callerOf, deps)
  for (const served of doors) routeDoor(app, served, served.door, { ...deps, callerOf, upgradeWebSocket })
  routeHome(app, deps)
  routeOperators(admin, deps)
  return { app, attach, admin, own: doors.flatMap((served) => createOwnApp(served, callerOf, deps)) }
}

/** None, where the door has no listener for itself. */
function createOwnApp(served: ServedDoor, callerOf: CallerOf, deps: AppDeps): OwnApp[] {
  const { door, config } = served
  if (!('listener' in door) || !door.listener) return []
  const { flag: listener } = door.listener
  const address = door.listener.address(config)
  if (!address) return []
  const { app, attach, upgradeWebSocket } = openApp([served], listener, deps)
  answerInOrder(app, callerOf, deps)
  routeDoor(app, served, door.listener, { ...deps, callerOf, upgradeWebSocket })
  return [{ app, attach, listener, address }]
}

/** An app without routes, with the websockets that these doors need. */
function openApp(doors: readonly ServedDoor[], listener: ListenerName, { log, upgradeRefused }: AppDeps) {
  const app = new Hono()
  const webSockets = createWebSockets(app, log, {
    subprotocols: new Set(doors.flatMap(({ door }) => door.subprotocols ?? [])),
    maxFrames: new Map(doors.flatMap(({ door, config }) => Object.entries(door.maxFrames?.(config) ?? {}))),
    refused: upgradeRefused(listener),
  })
  return { app, ...webSockets }
}

/** What is done with every request: an id, a line of the log, and words where nothing or something else is found. */
function answerInOrder(app: Hono, callerOf: CallerOf, { log, clock, proxy, brand }: AppDeps): void {
  // A proxy that gives its requests an id finds them here under the same.
  app.use(
    requestId({
      headerName: proxy.behindProxy ? 'X-Request-Id' : '',
      limitLength: 64,
      // 48 random bits. It keeps randomness in store; randomBytes asks for it each time, which costs more than the rest.
      generator: () => randomUUID().slice(0, 13),
    }),
  )
  app.use(async function branded(c, next) {
    setBrand(c, brand())
    await next()
  })
  app.use(async function logged(c, next) {
    const begun = clock()
    await next()
    if ((isUpgrade(c) && c.res.ok) || isDiscreet(c)) return
    const ms = Math.round(clock() - begun)
    const { method, path } = c.req
    const { status } = c.res
    log({ level: 'debug', event: 'request', method, path: shortPath(path), status, ms, ...callerOf(c) })
  })
  app.use(async function literalPath(c, next) {
    if (!isLiteralPath((c.env as HttpBindings).incoming.url ?? '')) return c.notFound()
    return await next()
  })
  app.notFound((c) => refuseRequest(c, 404, 'not found'))
  app.onError((error, c) => {
    const { request } = callerOf(c)
    if (!isDiscreet(c))
      log({ level: 'error', event: 'unexpected', where: 'request', error: stackOf(error), request })
    return refuseRequest(c, 500, 'internal error')
  })
}

function routeDoor(
  app: Hono,
  { door, config, node }: ServedDoor,
  { routes }: Pick<Door, 'routes'>,
  deps: AppDeps & UpgradeDeps,
): void {
  const { serving, databaseAnswers } = deps
  const { origins, keepalive, connectionLimits, callerOf, upgradeWebSocket } = deps
  const edge = {
    ...node,
    ...{ origins, keepalive, connectionLimits, callerOf, upgradeWebSocket },
    prepared: () => serving.prepared,
    databaseAnswers: async () => (await databaseAnswers()) === null,
    page: servePage,
    part: serveParts(),
    module: serveModule,
  }
  app.route(
    '/',
    routes(edge, config, () => serving.openHub(door.name)),
  )
}

/** Behind the doors, which may have websockets at the same address. */
function routeHome(app: Hono, { home, log, clock }: AppDeps): void {
  const answer = homePage(home, clock, (error, count) =>
    log({ level: 'warn', event: 'homeUnreadable', count, error }),
  )
  app.get('/', async function home(c) {
    return await (isUpgrade(c) ? c.notFound() : answer(c))
  })
}

function routeOperators(admin: Hono, deps: AppDeps): void {
  const { doors, serving, about } = deps
  const operators = new Hono()
  operators.route('/', healthRoutes(deps.readiness))
  operators.route('/', deps.registry.routes())
  for (const { door } of doors)
    if (door.operatorRoutes)
      operators.route(
        '/',
        door.operatorRoutes(about, () => serving.hub(door.name)),
      )
  operators.get('/status.json', (c) => c.json(deps.report(), 200, { 'cache-control': 'no-store' }))
  operators.route('/', statusPageRoutes())
  for (const path of deps.adminApart ? ['*'] : new Set(operators.routes.map(({ path }) => path)))
    admin.use(path, deps.ownHost)
  admin.route('/', operators)
}
