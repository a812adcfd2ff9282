import type { Context, MiddlewareHandler } from 'hono'
import { LRUCache } from 'lru-cache'
import { refuseRequest } from './notice.ts'
import { clientNetwork } from './remote.ts'

type Deps = Readonly<{ addressOf: (c: Context) => string; maxPerAddress: () => number; clock: () => number }>

/** A client may be this far ahead of its rate: 5,000 requests at 200 a second, as in nginx.conf. */
const burstMs = 25_000

/** Limits the requests of each client where no proxy does. The rate grows with -maxperaddress above 1,000. */
export function limitRate({ addressOf, maxPerAddress, clock }: Deps): MiddlewareHandler {
  /** By client, the time until which it has used up its rate. */
  const used = new LRUCache<string, { until: number }>({ max: 10_000 })
  return async function rate(c, next) {
    const network = clientNetwork(addressOf(c))
    if (network === null || maxPerAddress() === 0) return await next()
    const client = used.get(network) ?? { until: 0 }
    if (client.until - clock() >= burstMs)
      return refuseRequest(c, 429, 'too many requests come from this address', { 'retry-after': '5' })
    const costMs = 5000 / Math.max(1000, maxPerAddress())
    client.until = Math.max(client.until, clock()) + costMs
    used.set(network, client)
    await next()
    // An application may publish far more often.
    if (c.res.ok && c.req.method !== 'GET' && c.req.method !== 'HEAD') client.until -= costMs
  }
}
