// A browser keeps a key in a cookie, and has the key's handle in its addresses. The handle is a hash, so the server stores nothing.
import { createHash } from 'node:crypto'
import type { Context } from 'hono'
import { deleteCookie, getCookie, setCookie } from 'hono/cookie'
import type { CookieOptions } from 'hono/utils/cookie'

const handleStart = 'handle-'
const keyLength = 54
const probe = 'plenum-probe'
const probeSeconds = 60

const digestOf = (purpose: string, key: string): string =>
  createHash('sha512').update(`${purpose} ${key}`).digest('base64url')

/** It has the form of a key, so that it fits every route. */
export const handleOf = (key: string): string => (handleStart + digestOf('handle', key)).slice(0, keyLength)

export const isHandle = (shown: string): boolean => shown.startsWith(handleStart)

/** What a form sends beside the cookie. Alone it opens nothing. */
export const formTokenOf = (key: string): string => digestOf('form', key).slice(0, 22)

/** `shown` is what an address has in the place of a key. Returns the key itself, or '' for a handle without its cookie. */
export function keyBehind(c: Context, shown: string): string {
  if (!isHandle(shown)) return shown
  const key = getCookie(c, shown, 'secure') ?? getCookie(c, shown) ?? ''
  return handleOf(key) === shown ? key : ''
}

/** The keys in all cookies of the request. */
export const keysSent = (c: Context): string[] =>
  Object.entries(getCookie(c)).flatMap(([name, key]) => (name.endsWith(handleOf(key)) ? [key] : []))

/** The key of a route that has `:key` in its path. Links take that parameter itself, which may be a handle. */
export const keyOf = (c: Context): string => keyBehind(c, c.req.param('key') ?? '')

/** Whether such a route was asked with the key itself. */
export const showsKey = (c: Context): boolean => !isHandle(c.req.param('key') ?? '')

/** A browser drops a secure cookie on plain http. It never lets a plain one replace it, so the two have different names. */
export type CookieKind = 'secure' | 'plain'
const kinds: readonly CookieKind[] = ['secure', 'plain']

/** Lax, because links come from webmail and from the association's site. */
const optionsOf = (kind: CookieKind, path: string): CookieOptions => ({
  path,
  httpOnly: true,
  sameSite: 'Lax',
  ...(kind === 'secure' && { prefix: 'secure' }),
})

/** Behind a proxy, the server cannot know whether the browser is on https. The cookies that come back say so. */
export function sendProbes(c: Context, path: string): void {
  for (const kind of kinds) setCookie(c, probe, '1', { ...optionsOf(kind, path), maxAge: probeSeconds })
}

/** The safest kind of cookie that this browser has sent back, or null. */
export function provenKind(c: Context): CookieKind | null {
  if (getCookie(c, probe, 'secure')) return 'secure'
  return getCookie(c, probe) ? 'plain' : null
}

type Keeping = Readonly<{ kind: CookieKind; paths: readonly string[]; maxAge: number }>

export function storeKey(c: Context, key: string, { kind, paths, maxAge }: Keeping): void {
  for (const path of paths) setCookie(c, handleOf(key), key, { ...optionsOf(kind, path), maxAge })
}

export function deleteKey(c: Context, key: string, paths: readonly string[]): void {
  for (const path of paths) for (const kind of kinds) deleteCookie(c, handleOf(key), optionsOf(kind, path))
}
