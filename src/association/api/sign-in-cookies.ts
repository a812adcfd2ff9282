// An attempt to sign in lives in a cookie, so that any node can finish it. No cookie here names a member, or reaches a ballot.
import { randomBytes } from 'node:crypto'
import type { Context } from 'hono'
import { deleteCookie, getCookie, setCookie } from 'hono/cookie'
import type { CookieOptions } from 'hono/utils/cookie'
import type { AssociationConfig } from '../flags.ts'
import type { Attempt } from '../sign-in/provider.ts'

/** `home` is the secret of the page from which a member connects an account, or empty. */
export type Purpose = Readonly<{ isOrganiser: boolean; home: string; asksAddress: boolean }>

const attemptPrefix = 'plenum_attempt_'
const signedOut = 'plenum_signed_out'
const attemptSeconds = 600
const signedOutSeconds = 365 * 86_400
const maxAttempts = 5

/** Lax, because the return comes from the provider's site. */
export function cookieAt({ url, ownUrl }: AssociationConfig, path = '/sign-in'): CookieOptions {
  const { protocol, pathname } = new URL((url ?? ownUrl) + path)
  return { path: pathname, secure: protocol === 'https:', httpOnly: true, sameSite: 'Lax' }
}

const isSecret = (text: string): boolean => /^[\w-]{43}$/.test(text)
const newSecret = (): string => randomBytes(32).toString('base64url')

/** The cookie is named after the state, so that a second tab does not end the attempt of the first. */
export function beginAttempt(c: Context, config: AssociationConfig, purpose: Purpose): Attempt {
  const earlier = Object.keys(getCookie(c)).filter((name) => /^plenum_attempt_[\w-]+$/.test(name))
  for (const name of earlier.slice(0, 1 - maxAttempts)) deleteCookie(c, name, cookieAt(config))
  const { isOrganiser, home, asksAddress } = purpose
  const attempt = { state: newSecret(), nonce: newSecret(), verifier: newSecret(), asksAddress }
  const value = [attempt.nonce, attempt.verifier, isOrganiser, asksAddress, home].join('.')
  setCookie(c, attemptPrefix + attempt.state, value, { ...cookieAt(config), maxAge: attemptSeconds })
  return attempt
}

/** The attempt that this browser has begun with the request's state, or null. It can be taken once. */
export function takeAttempt(c: Context, config: AssociationConfig): (Attempt & Purpose) | null {
  const state = c.req.query('state') ?? ''
  const value = isSecret(state) ? deleteCookie(c, attemptPrefix + state, cookieAt(config)) : undefined
  const [nonce, verifier, isOrganiser, asksAddress, home = ''] = value?.split('.') ?? []
  // The verifier goes to the provider, and a visitor can write their own cookie.
  if (!nonce || !verifier || !isSecret(verifier)) return null
  return {
    state,
    nonce,
    verifier,
    home,
    isOrganiser: isOrganiser === 'true',
    asksAddress: asksAddress === 'true',
  }
}

/** The provider's own session goes on, and would let the next person at this browser in without a question. */
export function noteSignedOut(c: Context, config: AssociationConfig): void {
  if (!config.provider) return
  setCookie(c, signedOut, '1', { ...cookieAt(config), maxAge: signedOutSeconds })
  // A browser keeps whole pages for Back, in spite of `no-store`. Its storage has to stay: it may hold a ballot paper.
  c.header('clear-site-data', '"cache"')
  // That misses the page which is just being left. Chromium drops it once one of its cookies has changed.
  setCookie(c, signedOut, '1', { ...cookieAt(config, '/join'), maxAge: 1 })
}

export const hasSignedOut = (c: Context): boolean => getCookie(c, signedOut) !== undefined

export function forgetSignedOut(c: Context, config: AssociationConfig): void {
  if (hasSignedOut(c)) deleteCookie(c, signedOut, cookieAt(config))
}
