// Deletes a member's cookies. A browser sends each only to its own paths, so the server has to name them all.
import type { Context } from 'hono'
import { privateHeaders } from '../html/document.ts'
import { deleteKey, keyBehind, keysSent } from './key-cookie.ts'
import { cookiePaths, findKeyPlace } from './places.ts'

export type MeetingKey = Readonly<{ meeting: string; key: string }>

/** nginx takes 4 KB of headers, and deleting one meeting's cookies needs a fifth of that. */
const forgottenAtOnce = 3
/** Browsers follow 20 redirects, of which the caller may need two. */
export const maxForgotten = 18 * forgottenAtOnce

/** Deletes the cookie of the key or handle in the request's address. */
export function forgetKey(c: Context, publicUrl: string | null): void {
  const place = findKeyPlace(c)
  if (!place) return
  const key = keyBehind(c, place.shown)
  deleteKey(c, key, cookiePaths(publicUrl, place.meeting, key))
}

/**
 * Takes one step: it deletes the cookies of a few of `keys`, and returns the redirect to the next step. The last step returns
 * null. It deletes the cookie of the request's address, and that of any member's page, which could fetch the others again.
 */
export function forgetMember(
  c: Context,
  publicUrl: string | null,
  keys: readonly MeetingKey[],
): Response | null {
  const query = new URL(c.req.url).searchParams
  const from = Number(query.get('forgotten'))
  if (from < keys.length) {
    for (const { meeting, key } of keys.slice(from, from + forgottenAtOnce))
      deleteKey(c, key, cookiePaths(publicUrl, meeting, key))
    query.set('forgotten', String(from + forgottenAtOnce))
    return c.body(null, 307, { ...privateHeaders, location: `?${query.toString()}` })
  }
  forgetKey(c, publicUrl)
  for (const key of keysSent(c)) deleteKey(c, key, cookiePaths(publicUrl, null, key))
  return null
}
