import { Hono } from 'hono'
import type { Keeper } from './keeper.ts'

/** By this header `plenum check` tells a running Plenum from another program that has taken the port. */
export const ownHeader = ['server', 'plenum'] as const

/** All that is served without TLS: the authority's challenges, and the way to `origin`. */
export function plainRoutes(keeper: Pick<Keeper, 'answer' | 'certificate'>, origin: string): Hono {
  const app = new Hono()
  app.use(async (c, next) => {
    await next()
    c.header(...ownHeader)
  })
  app.get('/.well-known/acme-challenge/:token{[A-Za-z0-9_-]{1,200}}', async (c) => {
    const answer = await keeper.answer(c.req.param('token'))
    return answer === null ? c.text('not found\n', 404) : c.text(answer, 200)
  })
  app.all('*', (c) => {
    // A program would follow a redirect, and go on sending its secrets in clear text.
    if (c.req.method !== 'GET' && c.req.method !== 'HEAD') return c.text(onlyTls, 403)
    if (c.req.header('upgrade') === 'websocket' || c.req.header('authorization') || c.req.query('EIO'))
      return c.text(onlyTls, 403)
    if (!keeper.certificate) return c.text(noCertificate, 503, { 'retry-after': '10' })
    const { pathname, search } = new URL(c.req.url)
    return c.redirect(`${origin}${pathname}${search}`, 301)
  })
  return app
}

const onlyTls = 'Only over TLS: wss:// or https://\n'
const noCertificate =
  'This server has no certificate for https yet. If that lasts, its log and "plenum check" say why.\n'
