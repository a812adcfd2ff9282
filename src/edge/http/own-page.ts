import type { Context } from 'hono'

/** False for a request that another site's page has made. Programs send neither header, and pass. */
export function isFromOwnPage(c: Context, publicUrl: string | null): boolean {
  const { origin, host, 'sec-fetch-site': site = 'none' } = c.req.header()
  if (site !== 'none' && site !== 'same-origin') return false
  if (origin === undefined) return true
  return (
    URL.canParse(origin) &&
    (new URL(origin).host === host || origin === (publicUrl && new URL(publicUrl).origin))
  )
}
