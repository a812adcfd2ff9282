// Keeps keys out of a browser's addresses (docs/decisions/keys-in-cookies.md). Programs go on using keys.
import type { Context, MiddlewareHandler, Next } from 'hono'
import { privateHeaders } from '../html/document.ts'
import { isBrowser, isNavigation, refuseRequest } from '../http/notice.ts'
import { isFromOwnPage } from '../http/own-page.ts'
import { isSame } from '../tokens/secret.ts'
import { forgetMember, makeRoomForHome, type MeetingKey } from './forgetting.ts'
import { addFormTokens, tokenField } from './form-tokens.ts'
import {
  deleteCodeKey,
  formTokenOf,
  handleOf,
  hasOpenedLink,
  hasTypedCode,
  isHandle,
  keyBehind,
  maxSeconds,
  provenKind,
  sendProbes,
  storeCodeKey,
  storeKey,
  typingOf,
} from './key-cookie.ts'
import { addressWith, belowPrefix, codePaths, cookiePaths, findKeyPlace, type KeyPlace } from './places.ts'

export type HandleDeps = Readonly<{
  /** Its path is the prefix of a proxy. */
  publicUrl: string | null
  /** How long a pass still counts, or null for a key that has no end. */
  secondsLeft: (place: KeyPlace) => Promise<number | null>
  /** The keys of the member whose key is in this place. */
  keysOfOwner: (place: KeyPlace) => Promise<readonly MeetingKey[]>
  /** Whether this key is a member's own link, which neither expires nor ends at a sign-out. */
  isLasting: (place: KeyPlace) => Promise<boolean>
  /** Answers a handle that has come without its cookie. */
  askForLink: (c: Context, place: KeyPlace) => Promise<Response>
}>

const headers = { ...privateHeaders, 'cache-control': 'no-store' }

/** In the query of a key's address, once the probes have been sent. */
const probedField = 'probed'

/**
 * A page asks with it to `read` its key, or its `link` to be copied, or to `delete` its member's cookies, or only to `end` a code's.
 * A key that comes only from a code is followed by a space and the id of its typing. Another origin would need a preflight request, which nothing answers.
 */
const cookieHeader = 'plenum-cookie'

/** They are the same bytes for everybody, which `plenum verify --page` checks. */
const builtPage = /^\/meeting\/\d+\/[\w-]+(?:\/(?:vote|teller|check|hall)?)?$/

const isReading = ({ req }: Context): boolean => req.method === 'GET' || req.method === 'HEAD'
const isSocket = ({ req }: Context): boolean => req.path.startsWith('/ws/')
const queryOf = (c: Context): URLSearchParams => new URL(c.req.url).searchParams
const redirect = (c: Context, location: string): Response => c.body(null, 303, { ...headers, location })

/** Leads a browser from a key to its handle, once it has shown that it keeps cookies. Any other stays at the key. */
async function exchange(c: Context, next: Next, place: KeyPlace, deps: HandleDeps): Promise<Response | void> {
  const { publicUrl, secondsLeft } = deps
  const { shown: key } = place
  const query = queryOf(c)
  const kind = provenKind(c)
  if (kind === null) {
    sendProbes(c, belowPrefix(publicUrl, place.area))
    if (query.has(probedField)) return await next()
    query.set(probedField, '')
    return redirect(c, addressWith(c, place, key, query))
  }
  const maxAge = Math.min((await secondsLeft(place)) ?? maxSeconds, maxSeconds)
  // A pass that has ended lets nobody in, and its route says why.
  if (maxAge <= 0) return await next()
  if (place.meeting === null) makeRoomForHome(c, publicUrl)
  storeKey(c, key, { kind, paths: cookiePaths(publicUrl, place.meeting, key), maxAge })
  query.delete(probedField)
  return redirect(c, addressWith(c, place, handleOf(key), query))
}

/** Lets the form for a code find out whether this browser keeps cookies. */
export function probeForCode(c: Context, publicUrl: string | null): void {
  if (isBrowser(c)) sendProbes(c, belowPrefix(publicUrl, '/join'))
}

/**
 * Gives a browser the key of the code that it has sent, and returns what its next address shows in the key's place. That is
 * the key itself only without cookies. If the form's probes have expired, the answer has the browser send its form again.
 */
export function keepCodeKey(c: Context, publicUrl: string | null, key: string): string | Response {
  if (!isBrowser(c)) return key
  const kind = provenKind(c)
  if (kind !== null) {
    storeCodeKey(c, key, kind, codePaths(publicUrl))
    return handleOf(key)
  }
  const query = queryOf(c)
  if (query.has(probedField)) return key
  probeForCode(c, publicUrl)
  query.set(probedField, '')
  return c.body(null, 307, { ...headers, location: `?${query.toString()}` })
}

async function serveHandle(
  c: Context,
  next: Next,
  place: KeyPlace,
  deps: HandleDeps,
): Promise<Response | void> {
  const key = isSocket(c) ? '' : keyBehind(c, place.shown)
  const wantsLink = c.req.header(cookieHeader) === 'link'
  const wantsKey = wantsLink || c.req.header(cookieHeader) === 'read'
  if (key === '') {
    if (isReading(c) && !wantsKey && !isNavigation(c) && builtPage.test(c.req.path)) return await next()
    return await deps.askForLink(c, place)
  }
  // Whoever has typed a code may be at a lent device, where a copied link would stay.
  if (wantsLink && !(hasOpenedLink(c, place.shown) && (await deps.isLasting({ ...place, shown: key }))))
    return c.body(null, 204, headers)
  if (wantsKey) {
    if (!isFromOwnPage(c, deps.publicUrl)) return await c.notFound()
    const typing = typingOf(c, place.shown)
    return c.text(typing === null ? key : `${key} ${typing}`, 200, headers)
  }
  const token = formTokenOf(key)
  if (!isReading(c) && !isSame(c.req.query(tokenField) ?? '', token))
    return refuseRequest(c, 403, 'a change needs the key, or the token of a form', headers)
  await next()
  if (!c.res.headers.get('content-security-policy')?.includes("form-action 'self'")) return
  c.res = addFormTokens(c.res, token, new URL(c.req.url).search)
}

async function serveDeletion(c: Context, place: KeyPlace, deps: HandleDeps): Promise<Response> {
  const nextStep = forgetMember(c, deps.publicUrl, await deps.keysOfOwner(place))
  return nextStep ?? c.text('the cookies are deleted\n', 200, headers)
}

/** A later code may have replaced the cookie, and then it is somebody else's. */
function serveEnd(c: Context, { shown: key }: KeyPlace, { publicUrl }: HandleDeps): Response {
  if (hasTypedCode(c, key)) deleteCodeKey(c, codePaths(publicUrl))
  return c.text('the cookie is deleted\n', 200, headers)
}

/** Stands before every route whose address has a key. Those routes read it with `keyOf` or `keyBehind`. */
export function handlesForKeys(deps: HandleDeps): MiddlewareHandler {
  return function handles(c, next) {
    const place = findKeyPlace(c)
    if (!place) return next()
    if (isHandle(place.shown)) return serveHandle(c, next, place, deps)
    if (c.req.header(cookieHeader) === 'delete') return serveDeletion(c, place, deps)
    if (c.req.header(cookieHeader) === 'end') return Promise.resolve(serveEnd(c, place, deps))
    const isEntrance = isReading(c) && isBrowser(c) && /^[\w-]{54}$/.test(place.shown)
    return isEntrance && !isSocket(c) ? exchange(c, next, place, deps) : next()
  }
}
