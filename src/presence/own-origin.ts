import type { Context } from 'hono'

/**
 * Whether `Origin` names the host that was asked, as Python's websocket-client and other libraries have it. Such a
 * request is like one without an origin: its cookies do not count, so it needs a token. Proxies may leave the port
 * out of `Host`.
 */
export function hasOwnOrigin(c: Context): boolean {
  const origin = c.req.header('origin') ?? ''
  if (!URL.canParse(origin)) return false
  const { host, hostname } = new URL(origin)
  return [host, hostname].includes(c.req.header('host')?.toLowerCase() ?? '/')
}
