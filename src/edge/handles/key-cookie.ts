// A browser keeps a key in a cookie, and has the key's handle in its addresses. The handle is a hash, so the server stores nothing.
import { createHash, randomUUID } from 'node:crypto'
import type { Context } from 'hono'
import { deleteCookie, getCookie, setCookie } from 'hono/cookie'
import type { CookieOptions } from 'hono/utils/cookie'

const handleStart = 'handle-'
const keyLength = 54
const probe = 'plenum-probe'
/** No browser keeps a cookie longer. */
export const maxSeconds = 400 * 86_400
/** A secure probe lasts, which spares the next link a redirect. A plain one must not outlast a move to https. */
const probeSeconds: Readonly<Record<CookieKind, number>> = { secure: maxSeconds, plain: 60 }
/** Holds the key of the last code that was typed. It has one name for all keys, so the next code replaces it. */
const codeCookie = 'plenum-code'
/** Tells each typing of a code from the last. It opens nothing, so it is never deleted. */
const typingCookie = 'plenum-typing'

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
  return keyIn(c, shown, shown) || keyIn(c, codeCookie, shown)
}

function keyIn(c: Context, cookie: string, handle: string): string {
  const key = getCookie(c, cookie, 'secure') ?? getCookie(c, cookie) ?? ''
  return handleOf(key) === handle ? key : ''
}

/** Whether the browser has this handle's key from its link, and not only from a code. */
export const hasOpenedLink = (c: Context, handle: string): boolean => keyIn(c, handle, handle) !== ''

export const hasTypedCode = (c: Context, key: string): boolean => keyIn(c, codeCookie, handleOf(key)) !== ''

/** The id of the typing by which the browser has this handle's key; null if it has opened the link. */
export function typingOf(c: Context, handle: string): string | null {
  if (hasOpenedLink(c, handle)) return null
  return getCookie(c, typingCookie, 'secure') ?? getCookie(c, typingCookie) ?? 'unknown'
}

export type SentKey = Readonly<{ key: string; kind: CookieKind }>

/** The keys in the request's cookies of links. Browsers send the older of one path first. */
export const keysSent = (c: Context): SentKey[] =>
  Object.entries(getCookie(c))
    .filter(([name, key]) => name.endsWith(handleOf(key)))
    .map(([name, key]) => ({ key, kind: isHandle(name) ? 'plain' : 'secure' }))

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
  for (const kind of kinds) setCookie(c, probe, '1', { ...optionsOf(kind, path), maxAge: probeSeconds[kind] })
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

export function deleteKey(c: Context, key: string, paths: readonly string[], only?: CookieKind): void {
  for (const path of paths)
    for (const kind of only ? [only] : kinds) deleteCookie(c, handleOf(key), optionsOf(kind, path))
}

/** The cookies end with the browser's session. */
export function storeCodeKey(c: Context, key: string, kind: CookieKind, paths: readonly string[]): void {
  const typing = randomUUID()
  for (const path of paths) {
    setCookie(c, codeCookie, key, optionsOf(kind, path))
    setCookie(c, typingCookie, typing, optionsOf(kind, path))
  }
}

export function deleteCodeKey(c: Context, paths: readonly string[]): void {
  if (!Object.keys(getCookie(c)).some((name) => name.endsWith(codeCookie))) return
  for (const path of paths) for (const kind of kinds) deleteCookie(c, codeCookie, optionsOf(kind, path))
}
