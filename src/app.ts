import type { HttpBindings } from '@hono/node-server'
import { type Context, Hono, type MiddlewareHandler } from 'hono'
import { releaseBody } from './edge/http/request-body.ts'
import type { ListenAddress } from './edge/network/address.ts'
import { allowAskingForOrigin, type UpgradeDeps } from './edge/sockets/upgrade.ts'
import { type Brand, setBrand } from './edge/branding/brand.ts'
import { compressPage } from './edge/http/compress-page.ts'
import { isLoggingSuppressed } from './edge/http/unlogged.ts'
import { homePage } from './edge/http/home.ts'
import { healthRoutes, type Readiness } from './edge/http/health.ts'
import { shortPath, stackOf } from './edge/log/log.ts'
import type { MetricsRegistry } from './edge/metrics/metrics.ts'
import { noticeOf, refuseRequest, spareFromJson } from './edge/http/notice.ts'
import type { ListenerName, OwnListener } from './edge/http/refusals.ts'
import { type Caller, clientAddress, type ProxyTrust } from './edge/http/remote.ts'
import { requestIdOf, shareIdWithProxy } from './edge/http/request-id.ts'
import { limitRate } from './edge/http/request-rate.ts'
import { isLiteralPath } from './edge/http/target.ts'
import { createWebSockets, isUpgrade, type WebSocketOptions } from './edge/sockets/websocket.ts'
import type { About, LoadedDoor } from './hub/door.ts'
import { serveModule, servePage, servePart, statusPageRoutes } from './page/routes.ts'
import type { ServedDoor } from './server/owned-doors.ts'
import type { Serving } from './server/serving.ts'

export type AppDeps = Omit<UpgradeDeps, 'callerOf' | 'upgradeWebSocket'> & {
  about: About
  doors: readonly ServedDoor[]
  serving: Serving
  proxy: ProxyTrust
  /** Set with -domain, where no proxy stands in front. */
  isExposed: boolean
  /** Whether the log's level lets an entry for each request through. Otherwise that entry is only counted. */
  logsRequests: boolean
  registry: MetricsRegistry
  readiness: Readiness
  /** Resolves to what somebody has to see to, though the server is ready; otherwise to null. */
  worry: () => Promise<string | null>
  /** Says that the certificate has expired; null if it has not. */
  expiry: () => string | null
  /** Resolves to null if the database responds, otherwise to the reason. */
  databaseAnswers: () => Promise<string | null>
  report: () => unknown
  /** The current name, logo and color for pages. */
  brand: () => Brand | null
  /** The file of links listed at `/`; null if there is none. */
  home: string | null
  /** Whether status and health have a listener of their own. */
  adminApart: boolean
  /** Guards the admin routes against requests addressed to another host. */
  ownHost: MiddlewareHandler
  /** Lets a valid link make a restored copy the real server. */
  takeOver: MiddlewareHandler
  /** Reports upgrades that are refused before routing. */
  upgradeRefused: (listener: ListenerName) => WebSocketOptions['refused']
}

/** The routes to which a link can lead. The first includes `/join` itself. */
const linkRoutes = ['/join/*', '/meeting/*', '/ws/meeting/*']

type CallerOf = (c: Context) => Caller

/** A listener's app, and the function that attaches its websockets to a server. */
export type AttachedApp = Readonly<{ app: Hono; attach: ReturnType<typeof createWebSockets>['attach'] }>

/** The app of a listener that one door has to itself. */
export type OwnApp = AttachedApp & Readonly<{ listener: OwnListener; address: ListenAddress }>

/**
 * Builds the listeners' apps: the main `app` with its websockets, `admin`, and those of doors with their own
 * listener.
 */
export function createApps(deps: AppDeps): AttachedApp & { admin: Hono; own: readonly OwnApp[] } {
  const { doors } = deps
  const callerOf: CallerOf = (c) => {
    const { remoteAddress } = (c.env as HttpBindings).incoming.socket
    const address = clientAddress(remoteAddress, c.req.header('x-forwarded-for'), deps.proxy)
    return { address, request: requestIdOf(c) }
  }
  const { app, attach, upgradeWebSocket } = openApp(doors, 'listen', deps)
  const admin = deps.adminApart ? new Hono() : app
  for (const each of new Set([app, admin])) answerInOrder(each, callerOf, deps)
  if (deps.isExposed)
    app.use(
      limitRate({
        addressOf: (c) => callerOf(c).address,
        maxPerAddress: () => deps.connectionLimits.maxPerAddress,
        clock: deps.clock,
      }),
    )
  for (const path of linkRoutes) app.use(path, deps.takeOver)
  for (const served of doors) routeDoor(app, served, served.door, { ...deps, callerOf, upgradeWebSocket })
  app.get('/help', async (c) => (await import('./page/help.ts')).serveHelp(c))
  routeHome(app, deps)
  routeOperators(admin, deps)
  return { app, attach, admin, own: doors.flatMap((served) => createOwnApp(served, callerOf, deps)) }
}

/** Returns an empty list if the door has no listener of its own. */
function createOwnApp(served: ServedDoor, callerOf: CallerOf, deps: AppDeps): OwnApp[] {
  const { door, config } = served
  if (!door.listener || !door.listenerRoutes) return []
  const { flag: listener } = door.listener
  const address = door.listener.address(config)
  if (!address) return []
  const { app, attach, upgradeWebSocket } = openApp([served], listener, deps)
  answerInOrder(app, callerOf, deps)
  routeDoor(app, served, { routes: door.listenerRoutes }, { ...deps, callerOf, upgradeWebSocket })
  return [{ app, attach, listener, address }]
}

/** An app without routes, with the websockets that these doors need. */
function openApp(doors: readonly ServedDoor[], listener: ListenerName, { log, upgradeRefused }: AppDeps) {
  const app = new Hono()
  const webSockets = createWebSockets(app, log, {
    subprotocols: new Set(doors.flatMap(({ door }) => door.subprotocols ?? [])),
    maxFrames: doors.flatMap(({ door, config }) => door.maxFrames?.(config) ?? []),
    refused: upgradeRefused(listener),
  })
  return { app, ...webSockets }
}

/**
 * Installs the common middleware: request id, brand, access log, path check, and the 404 and 500 handlers.
 */
function answerInOrder(app: Hono, callerOf: CallerOf, deps: AppDeps): void {
  const { log, logsRequests, registry, clock, proxy, brand } = deps
  // One middleware does several things, because each costs every request several promises.
  app.use(async function common(c, next) {
    const begun = clock()
    if (proxy.behindProxy) shareIdWithProxy(c)
    setBrand(c, brand())
    const allowed = allowAskingForOrigin(c)
    if (allowed) c.res = allowed
    else if (isLiteralPath((c.env as HttpBindings).incoming.url ?? '')) await next()
    else c.res = await c.notFound()
    releaseBody(c)
    spareFromJson(c)
    compressPage(c)
    if ((isUpgrade(c) && c.res.ok) || isLoggingSuppressed(c)) return
    if (!logsRequests) return registry.count({ level: 'debug', event: 'request' })
    const ms = Math.round(clock() - begun)
    const { method, path } = c.req
    const { status } = c.res
    log({ level: 'debug', event: 'request', method, path: shortPath(path), status, ms, ...callerOf(c) })
  })
  app.notFound((c) => refuseRequest(c, 404, 'not found'))
  app.onError((error, c) => {
    const { request } = callerOf(c)
    if (!isLoggingSuppressed(c))
      log({ level: 'error', event: 'unexpected', where: 'request', error: stackOf(error), request })
    return refuseRequest(c, 500, 'internal error')
  })
}

function routeDoor(
  app: Hono,
  { door, config, node }: ServedDoor,
  { routes }: Pick<LoadedDoor, 'routes'>,
  deps: AppDeps & UpgradeDeps,
): void {
  const { serving, databaseAnswers } = deps
  const { origins, keepalive, connectionLimits, callerOf, upgradeWebSocket } = deps
  const edge = {
    ...node,
    ...{ origins, keepalive, connectionLimits, callerOf, upgradeWebSocket },
    prepared: () => serving.prepared && serving.has(door.name),
    databaseAnswers: async () => (await databaseAnswers()) === null,
    page: servePage,
    part: servePart,
    module: serveModule,
  }
  app.route(
    '/',
    routes(edge, config, () => serving.openHub(door.name)),
  )
}

/** Must be registered after the doors, which may serve websockets at the same path. */
function routeHome(app: Hono, { home, log, clock }: AppDeps): void {
  const answer = homePage(noticeOf('home'), home, clock, (error, count) =>
    log({ level: 'warn', event: 'homeUnreadable', count, error }),
  )
  app.get('/', async function home(c) {
    return await (isUpgrade(c) ? c.notFound() : answer(c))
  })
}

/** nginx.conf passes on whatever it does not name, so a new path here begins with `/status` or `/__`. */
export function routeOperators(admin: Hono, deps: AppDeps): void {
  const { doors, serving, about } = deps
  const operators = new Hono()
  operators.route(
    '/',
    healthRoutes(
      deps.readiness,
      () => (serving.nodes?.isIsolated ? serving.nodes.trouble : deps.expiry()),
      deps.worry,
    ),
  )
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
