// The two places in an address that hold a key: /meeting/ID/KEY and its twins, and the member page's /join?list=KEY.
import type { Context } from 'hono'
import { handleOf } from './key-cookie.ts'

/** Paths are below the server's root. */
export type KeyPlace = Readonly<{
  /** The key, or its handle. */
  shown: string
  /** Null on the member page. */
  meeting: string | null
  /** The first part of the path. */
  area: string
  /** The way up to the server's root, which a proxy may have put below a prefix. */
  root: string
}>

const keyedPath = /^(?:\/ws)?(\/meeting|\/join)\/(\d+)\/([\w-]+)(?:\/|$)/

export function findKeyPlace(c: Context): KeyPlace | null {
  const { path } = c.req
  const [, area = '/join', meeting = null, inPath] = keyedPath.exec(path) ?? []
  const shown = path === '/join' ? c.req.query('list') : inPath
  if (shown === undefined) return null
  return { shown, meeting, area, root: `./${'../'.repeat(path.split('/').length - 2)}` }
}

/** The path of `publicUrl` is the prefix of a proxy. */
export function belowPrefix(publicUrl: string | null, path: string): string {
  return publicUrl === null ? path : new URL(publicUrl + path).pathname
}

/** Where a browser sends the cookie of a key. Neither a websocket nor the ballot box is among them. */
export function cookiePaths(publicUrl: string | null, meeting: string | null, key: string): string[] {
  const handle = handleOf(key)
  const paths =
    meeting === null ? ['/join', '/sign-in'] : [`/meeting/${meeting}/${handle}`, `/join/${meeting}/${handle}`]
  return paths.map((path) => belowPrefix(publicUrl, path))
}

/** Where a browser sends the cookie of a typed code, whichever meeting that is for. */
export const codePaths = (publicUrl: string | null): string[] =>
  ['/meeting', '/join'].map((path) => belowPrefix(publicUrl, path))

/** The request's address, relative to itself, with `other` in the key's place and `query` as its query. */
export function addressWith(c: Context, place: KeyPlace, other: string, query: URLSearchParams): string {
  const path = new URL(c.req.url).pathname.slice(1).replace(place.shown, other)
  if (place.meeting === null) query.set('list', other)
  return place.root + path + (query.size > 0 ? `?${query.toString()}` : '')
}
