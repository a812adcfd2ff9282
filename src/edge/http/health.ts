import { Hono } from 'hono'
import { isStranger } from './host.ts'

export const healthPaths = ['/livez', '/readyz', '/healthz']

/** Returns the reason why the server is not ready, or null if it is. */
export type Readiness = () => Promise<string | null>

/**
 * `/livez`: the process responds. `/readyz`: it is serving, or reports what it is waiting for. `/healthz`: it is
 * ready, and `ailment` names nothing. An ailment that all nodes may have at once must not make a balancer drop them.
 * A `worry` is such an ailment, which `/readyz` names too.
 */
export function healthRoutes(readiness: Readiness, ailment: () => string | null, worry: Readiness): Hono {
  const app = new Hono()
  let asking: Promise<string | null> | null = null
  // Concurrent requests share one database query.
  const ask = (): Promise<string | null> => {
    asking ??= readiness().finally(() => {
      asking = null
    })
    return asking
  }
  app.get('/livez', (c) => c.text('ok\n', 200))
  app.on('GET', ['/readyz', '/healthz'], async (c) => {
    const worrying = await worry()
    const reason = (await ask()) ?? (c.req.path === '/healthz' ? (ailment() ?? worrying) : null)
    if (reason === null)
      return c.text(worrying === null || isStranger(c) ? 'ok\n' : `ok, but ${worrying}\n`, 200)
    // A reason can name the database's address.
    return c.text(isStranger(c) ? 'not ready\n' : `not ready: ${reason}\n`, 503)
  })
  return app
}
