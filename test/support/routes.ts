import { Hono, type MiddlewareHandler } from 'hono'
import type { AppDeps } from '../../src/app.ts'

/** A route's method and path, with `:name{pattern}` for parameters. */
export type Route = Readonly<{ method: string; path: string }>

/** The paths that share a route with others. */
const shared: Route[] = [
  { method: 'GET', path: '/meeting/:meeting{[0-9]+}/hall' },
  { method: 'GET', path: '/meeting/:meeting{[0-9]+}/check' },
  { method: 'GET', path: '/meeting/:meeting{[0-9]+}/booth' },
  { method: 'GET', path: '/meeting/:meeting{[0-9]+}/chair-guide' },
  { method: 'GET', path: '/meeting/:meeting{[0-9]+}/member-guide' },
  { method: 'GET', path: '/ws/meeting/:meeting{[0-9]+}/:key{[A-Za-z0-9_-]{54}}/booth/:first{[0-9]+}' },
  { method: 'GET', path: '/ws/meeting/:meeting{[0-9]+}/:key{[A-Za-z0-9_-]{54}}/hall/:first{[0-9]+}' },
]

/**
 * Returns the public and operator routes of a server with all doors. `router` names Hono's router for the public ones.
 */
export async function allRoutes(): Promise<{ everyones: Route[]; operators: Route[]; router: string }> {
  // These are never called: the routes are only listed.
  const page = { policy: '', tag: '', brotli: '' }
  Object.assign(globalThis, {
    PLENUM_PAGES: {
      meeting: page,
      screen: page,
      booth: page,
      'long-vote': page,
      teller: page,
      check: page,
      status: page,
      chat: page,
      sketch: page,
      topics: page,
      presence: page,
      organise: page,
    },
    PLENUM_MODULES: {},
    PLENUM_PARTS: {},
  })
  const { createApps } = await import('../../src/app.ts')
  const { doors, loadDoor } = await import('../../src/doors.ts')
  const registry = { routes: () => new Hono().get('/metrics', (c) => c.text('')) }
  const pass: MiddlewareHandler = async (_c, next) => await next()
  const retrier = (): undefined => undefined
  const upgradeRefused = (): undefined => undefined
  // Some routes exist only if a key is configured.
  const config = { keys: [{ secret: '' }] }
  const served = (await Promise.all(doors.map(loadDoor))).map((door) => ({ door, config, node: { retrier } }))
  const edge = { registry, adminApart: true, ownHost: pass, takeOver: pass, upgradeRefused }
  const deps = { doors: served, serving: {}, about: {}, proxy: {}, ...edge }
  const { app, admin } = createApps(deps as unknown as AppDeps)
  const routesOf = ({ routes }: Hono): Route[] => routes.filter(({ path }) => !path.endsWith('*'))
  app.router.match('GET', '/')
  const { name: router } = app.router
  return { everyones: [...routesOf(app), ...shared], operators: routesOf(admin), router }
}

/** Fills in a path's parameters. */
export function fillPath(path: string, values: Record<string, string>): string {
  return path.replace(/:(\w+)\{.*?\}(?=\/|$)/g, (_all, name: string) => values[name] ?? '1')
}
