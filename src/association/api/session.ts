import type { Context, MiddlewareHandler } from 'hono'
import { deleteCookie, getCookie, setCookie } from 'hono/cookie'
import * as v from 'valibot'
import type { Organiser } from '../../access/caller.ts'
import { findOrganiser } from '../../access/find-caller.ts'
import { isFromOwnPage } from '../../edge/http/own-page.ts'
import { clientNetwork } from '../../edge/http/remote.ts'
import type { Log } from '../events.ts'
import { type LinkRequest, requestLinks } from '../invitations/own-links.ts'
import { Address, describeMailServer, noMailServer } from '../mail/mail-server.ts'
import { endSession, openSession, providerOnly, sessionHours } from '../organisers.ts'
import { Refusal } from '../refusal.ts'
import { type ApiDeps, readJson } from './api.ts'
import { cookieAt, noteSignedOut } from './sign-in-cookies.ts'

const cookie = 'plenum_organiser'

/**
 * Refuses what another site's page has asked for. -origin does not count here: it lists everybody who may embed a
 * meeting. A change must say where it comes from, which browsers always do.
 */
export function fromOwnPage({ config }: ApiDeps): MiddlewareHandler {
  return async function ownPage(c, next) {
    const isReading = c.req.method === 'GET' || c.req.method === 'HEAD'
    if (!isFromOwnPage(c, config.url) || (!isReading && c.req.header('origin') === undefined))
      throw new Refusal(403, 'origin', "only the organiser's own page may ask for this")
    await next()
  }
}

export async function requireOrganiser(c: Context, deps: ApiDeps): Promise<Organiser> {
  const secret = getCookie(c, cookie)
  const organiser = secret ? await findOrganiser(deps.sql, secret) : null
  if (organiser) return organiser
  if (secret) await slowDown(c, deps)
  throw new Refusal(401, 'signedOut', "sign in with an organiser's link")
}

export const sessionSecret = (c: Context): string => getCookie(c, cookie) ?? ''

/** Exchanges a link for a cookie. */
export async function signIn(c: Context, deps: ApiDeps): Promise<Response> {
  const log: Log = deps.log
  const { link } = await readJson(c, v.object({ link: v.string() }), 1024)
  const secret = await deps.transaction((tx) => openSession(tx, link))
  if (secret === null) {
    await slowDown(c, deps)
    log({ level: 'info', event: 'organiserRefused', ...deps.callerOf(c) })
    throw new Refusal(401, 'link', 'this link is unknown, or has ended')
  }
  log({ level: 'info', event: 'organiserSignedIn', ...deps.callerOf(c) })
  setCookie(c, cookie, secret, { ...cookieOptions(c), maxAge: sessionHours.link * 3600 })
  return c.json({})
}

/** Stores a member's or an organiser's request. Returns false if there were too many. */
export async function askForLinks(
  c: Context,
  deps: ApiDeps,
  request: Omit<LinkRequest, 'caller'>,
): Promise<boolean> {
  const { address } = deps.callerOf(c)
  if (deps.authThrottle.lockedMs('links', address) !== null) return false
  const caller = clientNetwork(address) ?? address
  const isTaken = await deps.transaction((tx) => requestLinks(tx, { ...request, caller }))
  // Who goes on asking no longer costs the database a count.
  if (!isTaken) deps.authThrottle.failed('links', address)
  return isTaken
}

/** The answer is the same for every address. */
export async function mailLink(c: Context, deps: ApiDeps): Promise<Response> {
  const { email } = await readJson(c, v.object({ email: Address }), 1024)
  if (deps.config.provider?.isOnlyWay) throw providerOnly()
  if (!(await describeMailServer(deps.sql))) throw noMailServer()
  if (await askForLinks(c, deps, { address: email, isOrganisers: true })) return c.json({})
  throw new Refusal(429, 'askedTooOften', 'links were asked for too often: try again later')
}

export async function signOut(c: Context, { transaction, config }: ApiDeps): Promise<Response> {
  await transaction((tx) => endSession(tx, sessionSecret(c)))
  deleteCookie(c, cookie, cookieOptions(c))
  noteSignedOut(c, config)
  return c.json({})
}

/** For the return from the provider, which has no origin, and another folder. */
export function setProviderSession(c: Context, { config }: ApiDeps, secret: string): void {
  setCookie(c, cookie, secret, {
    ...cookieAt(config, '/organise'),
    sameSite: 'Strict',
    maxAge: sessionHours.provider * 3600,
  })
}

// An empty path makes the browser take the request's folder: /organise, behind whatever prefix a proxy adds.
const cookieOptions = (c: Context) =>
  ({
    path: '',
    httpOnly: true,
    sameSite: 'Strict',
    secure: c.req.header('origin')?.startsWith('https:') ?? false,
  }) as const

async function slowDown(c: Context, { authThrottle, callerOf }: ApiDeps): Promise<void> {
  if (!(await authThrottle.refused(callerOf(c).address)))
    throw new Refusal(429, 'throttled', 'too many wrong links come from this address: wait a minute')
}
