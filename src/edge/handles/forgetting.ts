// Deletes a member's cookies. A browser sends each only to its own paths, so the server has to name them all.
import type { Context } from 'hono'
import { privateHeaders } from '../html/document.ts'
import { deleteCodeKey, deleteKey, keyBehind, keysSent, type SentKey } from './key-cookie.ts'
import { codePaths, cookiePaths, findKeyPlace } from './places.ts'

export type MeetingKey = Readonly<{ meeting: string; key: string }>

/** nginx takes 4 KB of headers, and deleting one meeting's cookies needs a fifth of that. A member's page needs a third as much. */
const forgottenAtOnce = 3
/** The cookies of all members' pages come with each request below /join, whose headers are limited too. */
export const maxHomes = 20
/** Browsers follow 20 redirects, of which the caller may need two. */
export const maxForgotten = 18 * forgottenAtOnce

/** Deletes the cookie of the key or handle in the request's address. */
export function forgetKey(c: Context, publicUrl: string | null): void {
  const place = findKeyPlace(c)
  if (!place) return
  const key = keyBehind(c, place.shown)
  deleteKey(c, key, cookiePaths(publicUrl, place.meeting, key))
}

function deleteHomes(c: Context, publicUrl: string | null, homes: readonly SentKey[]): void {
  for (const { key, kind } of homes) deleteKey(c, key, cookiePaths(publicUrl, null, key), kind)
}

/** The cookies of members' pages that came with the request, but for that of its address. */
function otherHomes(c: Context): SentKey[] {
  const own = keyBehind(c, findKeyPlace(c)?.shown ?? '')
  return keysSent(c).filter(({ key }) => key !== own)
}

/** Deletes the oldest cookies of members' pages, if one more would be too many. Their links still work. */
export function makeRoomForHome(c: Context, publicUrl: string | null): void {
  deleteHomes(
    c,
    publicUrl,
    otherHomes(c)
      .slice(0, 1 - maxHomes)
      .slice(0, forgottenAtOnce),
  )
}

/**
 * Takes one step: it deletes the cookies of a few of `keys`, and of a few members' pages, which could fetch those again.
 * It returns the redirect to the next step. The last step returns null, and deletes the cookies of the request's address and of a code.
 */
export function forgetMember(
  c: Context,
  publicUrl: string | null,
  keys: readonly MeetingKey[],
): Response | null {
  const query = new URL(c.req.url).searchParams
  const from = Number(query.get('forgotten')) || 0
  const due = keys.slice(from, from + forgottenAtOnce)
  const homes = otherHomes(c)
  const isLast = due.length === 0 && (homes.length <= forgottenAtOnce || from >= maxForgotten)
  for (const { meeting, key } of due) deleteKey(c, key, cookiePaths(publicUrl, meeting, key))
  // Pages take the room that the step's meetings leave.
  deleteHomes(
    c,
    publicUrl,
    homes.slice(0, forgottenAtOnce + (isLast ? 0 : 2 * (forgottenAtOnce - due.length))),
  )
  if (!isLast) {
    query.set('forgotten', String(from + forgottenAtOnce))
    return c.body(null, 307, { ...privateHeaders, location: `?${query.toString()}` })
  }
  forgetKey(c, publicUrl)
  deleteCodeKey(c, codePaths(publicUrl))
  return null
}
