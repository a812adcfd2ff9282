// Keeps keys out of a browser's addresses (docs/decisions/keys-in-cookies.md). Programs go on using keys.
import type { Context, MiddlewareHandler, Next } from 'hono'
import { privateHeaders } from '../html/document.ts'
import { isBrowser, isNavigation, refuseRequest } from '../http/notice.ts'
import { isFromOwnPage } from '../http/own-page.ts'
import { isSame } from '../tokens/secret.ts'
import { forgetMember, type MeetingKey } from './forgetting.ts'
import { addFormTokens, tokenField } from './form-tokens.ts'
import { formTokenOf, handleOf, isHandle, keyBehind, provenKind, sendProbes, storeKey } from './key-cookie.ts'
import { addressWith, belowPrefix, cookiePaths, findKeyPlace, type KeyPlace } from './places.ts'

export type HandleDeps = Readonly<{
  /** Its path is the prefix of a proxy. */
  publicUrl: string | null
  /** How long a pass still counts, or null for a key that has no end. */
  secondsLeft: (place: KeyPlace) => Promise<number | null>
  /** The keys of the member whose key is in this place. */
  keysOfOwner: (place: KeyPlace) => Promise<readonly MeetingKey[]>
  /** Answers a handle that has come without its cookie. */
  askForLink: (c: Context, place: KeyPlace) => Promise<Response>
}>

const headers = { ...privateHeaders, 'cache-control': 'no-store' }

/** No browser keeps a cookie longer. */
const maxSeconds = 400 * 86_400

/** In the query of a key's address, once the probes have been sent. */
const probedField = 'probed'

/** A page asks with it for its key, or for the end of its member's cookies. Another origin would need a preflight request, which nothing answers. */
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
  storeKey(c, key, { kind, paths: cookiePaths(publicUrl, place.meeting, key), maxAge })
  query.delete(probedField)
  return redirect(c, addressWith(c, place, handleOf(key), query))
}

async function serveHandle(
  c: Context,
  next: Next,
  place: KeyPlace,
  deps: HandleDeps,
): Promise<Response | void> {
  const key = isSocket(c) ? '' : keyBehind(c, place.shown)
  const wantsKey = c.req.header(cookieHeader) === 'read'
  if (key === '') {
    if (isReading(c) && !wantsKey && !isNavigation(c) && builtPage.test(c.req.path)) return await next()
    return await deps.askForLink(c, place)
  }
  if (wantsKey) return isFromOwnPage(c, deps.publicUrl) ? c.text(key, 200, headers) : await c.notFound()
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

/** Stands before every route whose address has a key. Those routes read it with `keyOf` or `keyBehind`. */
export function handlesForKeys(deps: HandleDeps): MiddlewareHandler {
  return function handles(c, next) {
    const place = findKeyPlace(c)
    if (!place) return next()
    if (isHandle(place.shown)) return serveHandle(c, next, place, deps)
    if (c.req.header(cookieHeader) === 'delete') return serveDeletion(c, place, deps)
    const isEntrance = isReading(c) && isBrowser(c) && /^[\w-]{54}$/.test(place.shown)
    return isEntrance && !isSocket(c) ? exchange(c, next, place, deps) : next()
  }
}
