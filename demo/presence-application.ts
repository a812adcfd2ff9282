import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { serve } from '@hono/node-server'
import { type Context, Hono } from 'hono'
import { isSame } from '../src/edge/tokens/secret.ts'

type Options = Readonly<{
  /** The URL of Plenum. */
  server: string
  /** The people who may see and greet each other. */
  users: readonly string[]
  apiKey: string
  hookSecret: string
  onLogout: () => Promise<void>
}>

const maxAgeSeconds = 60

/** Answers the actions of the page `/presence` until this process ends. Returns the URL for `-presence-actions`. */
export async function startApplication(options: Options): Promise<string> {
  const { fetch } = routes(options)
  const server = serve({ fetch, hostname: '127.0.0.1', port: 0, overrideGlobalObjects: false }).unref()
  await once(server, 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
}

function routes({ server, users, apiKey, hookSecret, onLogout }: Options): Pick<Hono, 'fetch'> {
  const api = async (path: string, body?: object): Promise<object> => {
    const response = await fetch(`${server}/presence/${path}`, {
      headers: { authorization: `Bearer ${apiKey}` },
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
    })
    if (!response.ok) throw new Error(`Plenum answers ${response.status}`)
    return (await response.json()) as object
  }
  const app = new Hono().basePath('/presence-page')
  app.onError((error, c) => c.json({ error: error.message }, 500))
  app.use(async (c, next) => ((await isSigned(c, hookSecret)) ? await next() : c.body(null, 401)))
  app.post('/tabs', async (c) => {
    const { users: asked } = await c.req.json<{ users: string[] }>()
    // Only the count goes to the page: the addresses and devices of others are not its business.
    const counts = new Map<string, number>()
    for (const user of users.filter((known) => asked.includes(known))) {
      const tabs = (await api(`connections?user=${encodeURIComponent(user)}`)) as { lost: boolean }[]
      counts.set(user, tabs.filter(({ lost }) => !lost).length)
    }
    return c.json(asked.map((user) => counts.get(user) ?? null))
  })
  app.post('/send', async (c) => {
    const { user } = await c.req.json<{ user: string }>()
    if (!users.includes(user)) return c.body(null, 403)
    return c.json(await api('send', { user, event: ['greeting', { from: caller(c, 'user') }] }))
  })
  app.post('/logout', async (c) => {
    await api('logout', { user: caller(c, 'user'), client: caller(c, 'client') })
    await onLogout()
    return c.json({})
  })
  return app
}

const caller = (c: Context, name: string): string =>
  decodeURIComponent(c.req.header(`x-plenum-${name}`) ?? '')

/** Without this check anybody who reaches the port could claim to be anybody. */
async function isSigned(c: Context, secret: string): Promise<boolean> {
  const [, seconds, given = ''] = /^t=(\d+),v1=(\w+)$/.exec(c.req.header('x-plenum-signature') ?? '') ?? []
  const { pathname, search } = new URL(c.req.url)
  const who = ['domain', 'user', 'client', 'domestic', 'sid'].map((name) => c.req.header(`x-plenum-${name}`))
  const signed = [c.req.method, pathname + search, ...who, await c.req.text()].join('\n')
  const wanted = createHmac('sha256', secret).update(`${seconds}.${signed}`).digest('hex')
  return isSame(given, wanted) && Math.abs(Date.now() / 1000 - Number(seconds)) <= maxAgeSeconds
}
