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

/**
 * Lets a page that was opened as a file read the answer, and returns whether the request may be from one. Any sandboxed frame has
 * the same origin, so this is only for routes whose address holds the caller's key.
 */
export function allowSavedPage(c: Context): boolean {
  const isSaved = c.req.header('origin') === 'null'
  if (isSaved) c.header('access-control-allow-origin', 'null')
  return isSaved
}

/** Our pages send no referrer, so their forms have the origin `null`. */
export function isOwnForm(c: Context, publicUrl: string | null): boolean {
  const { origin, 'sec-fetch-site': site = 'same-origin' } = c.req.header()
  return isFromOwnPage(c, publicUrl) || (origin === 'null' && site === 'same-origin')
}
