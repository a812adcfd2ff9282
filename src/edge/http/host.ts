import type { HttpBindings } from '@hono/node-server'
import type { Context, MiddlewareHandler } from 'hono'
import { isIP } from 'node:net'
import type { ListenAddress } from '../network/address.ts'
import type { Arrival } from './forwarded.ts'
import { refuseRequest } from './notice.ts'
import type { AllowedOrigins } from './origin.ts'

/**
 * Whether an unauthenticated route may answer this `Host`. To prevent DNS rebinding, a host name must be
 * localhost or in `names` (lower case). IP addresses are safe, and a request without the header is not from a
 * browser (RFC 9112, 3.2).
 */
export function isKnownHost(header: string, names: ReadonlySet<string>): boolean {
  if (header === '') return true
  const [, bracketed, plain = ''] = /^(?:\[([^\]]+)\]|([^:[\]]+))(?::\d*)?$/.exec(header) ?? []
  if (bracketed !== undefined) return isIP(bracketed) === 6
  const name = plain.toLowerCase().replace(/\.$/, '')
  return isIP(name) === 4 || name === 'localhost' || names.has(name)
}

/**
 * The host names accepted for admin pages: those given, plus those of the allowed origins and the listeners.
 */
export function ownNames(
  given: readonly string[],
  origins: AllowedOrigins,
  listeners: readonly (ListenAddress | null)[],
): ReadonlySet<string> {
  const pages =
    origins.type === 'list' ? Array.from(origins.origins, (origin) => new URL(origin).hostname) : []
  const listening = listeners.flatMap((listener) => (listener?.type === 'tcp' ? listener.host : []))
  return new Set([...given, ...pages, ...listening].map((name) => name.toLowerCase()))
}

type Headers = Readonly<Record<string, string | string[] | undefined>>

/**
 * Whether a request is cross-site, according to Fetch Metadata and `Origin`. With `links`, top-level
 * navigations are exempt.
 */
export function isCrossSite(headers: Headers, { links }: { links: boolean }): boolean {
  const { host, origin, 'sec-fetch-site': site, 'sec-fetch-mode': mode, 'sec-fetch-dest': target } = headers
  if (typeof origin === 'string' && !/^https?:\/\//.test(origin)) return true
  if (typeof origin === 'string' && origin.replace(/^https?:\/\//, '') !== host) return true
  if (site === undefined || site === 'same-origin' || site === 'none') return false
  return !(links && mode === 'navigate' && target === 'document')
}

/**
 * Whether a request may be from a browser. Over plain HTTP a page of the same origin sends no Fetch Metadata and no
 * `Origin`. It can replace `Accept-Language`, and in Firefox `User-Agent`, but it cannot remove them. Node's `fetch`
 * names a language too, and is told apart by a `Sec-Fetch-Mode` that stands alone, which no page can cause.
 */
export function mayBeBrowser(headers: Headers): boolean {
  if (['sec-fetch-site', 'origin', 'referer'].some((name) => name in headers)) return true
  if (/Gecko|WebKit/.test(String(headers['user-agent']))) return true
  return 'accept-language' in headers && !('sec-fetch-mode' in headers)
}

/** Whether `ownHosts` has let the request pass although a page of another site may be reading the answer. */
export const isStranger = (c: Context): boolean => c.get('isStranger') === true

export type HostOptions = {
  names: () => ReadonlySet<string>
  /** Whether programs are answered under any host name. */
  programs: boolean
  /** Paths that are answered to anybody under any host name. Their routes ask `isStranger`. */
  open: readonly string[]
  /** Whether links from other sites may lead here. */
  links: boolean
  /** Whether a request comes from the public, to whom only the `open` paths are answered. */
  isPublic: (request: Arrival, path: string) => boolean
  refused: (
    reason: 'foreign host' | 'foreign page' | 'not public',
    request: { peer: string; host: string },
  ) => void
}

/** Guards routes without a password: a request addressed to another host is refused with an explanation. */
export function ownHosts({
  names,
  programs,
  open,
  links,
  isPublic,
  refused,
}: HostOptions): MiddlewareHandler {
  return async function ownHost(c, next) {
    const { incoming } = c.env as HttpBindings
    const { headers, socket } = incoming
    const { host = '' } = headers
    const request = { peer: socket.remoteAddress ?? 'unix', host }
    if (isPublic(incoming, c.req.path)) {
      if (!open.includes(c.req.path)) {
        refused('not public', request)
        return c.text(notPublic, 403)
      }
      c.set('isStranger', true)
    } else if ((!programs || mayBeBrowser(headers)) && !isKnownHost(host, names())) {
      if (!open.includes(c.req.path)) {
        refused('foreign host', request)
        return refuseRequest(c, 421, foreignHost)
      }
      c.set('isStranger', true)
    }
    if (isCrossSite(headers, { links })) {
      refused('foreign page', request)
      return refuseRequest(c, 403, foreignPage)
    }
    return await next()
  }
}

const foreignHost =
  'This is not answered under that name: ask by IP address or as localhost, or add the name to -adminhosts.'
const notPublic =
  'This is not public. The operator reads it on the server itself, or sets -adminlisten or -publicstatus.\n'
const foreignPage = 'This is not answered to pages of other sites: open it by itself.'
