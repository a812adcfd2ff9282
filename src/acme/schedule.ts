// When to renew a certificate, and when to try again. All times are Unix milliseconds.
import type { Certificate } from '../edge/network/tls.ts'
import type { RenewalWindow } from './authority.ts'
import type { Trouble } from './trouble.ts'

const minuteMs = 60_000
const hourMs = 60 * minuteMs

type Lifetime = Pick<Certificate, 'validFrom' | 'validTo'>

const after = (share: number, { validFrom, validTo }: Lifetime): number =>
  validFrom.getTime() + share * (validTo.getTime() - validFrom.getTime())

/** At two thirds of the lifetime, or at the point `draw` (0 to 1) of the authority's window unless that is too late. */
export function renewalTime(certificate: Lifetime, window: RenewalWindow | null, draw: number): number {
  if (!window) return after(2 / 3, certificate)
  return Math.min(window.start + draw * (window.end - window.start), after(5 / 6, certificate))
}

/** Whether people should hear that a certificate ends: in the last quarter of its life, and of the last 30 days. */
export const isEnding = (certificate: Lifetime, now: number): boolean =>
  now > Math.max(after(3 / 4, certificate), certificate.validTo.getTime() - 30 * 24 * hourMs)

/** An order that fails counts towards a limit: at Let's Encrypt five in an hour. */
const pausesMs = [1, 4, 10, 20, 30].map((minutes) => minutes * minuteMs)
/** About a day of failures. Later orders are rare, because an authority pauses a name that keeps failing. */
const hourlyUntil = 28

/** When to order again after the last of `failures` in a row. */
export function nextAttempt(
  trouble: Pick<Trouble, 'kind' | 'notBefore'>,
  failures: number,
  now: number,
): number {
  const isFree = trouble.kind === 'away' || trouble.kind === 'storage'
  const longestMs = failures > hourlyUntil ? 8 * hourMs : hourMs
  const pauseMs = isFree ? Math.min(1000 * 2 ** failures, hourMs) : (pausesMs[failures - 1] ?? longestMs)
  return Math.max(now + pauseMs, Math.min(trouble.notBefore, now + 7 * 24 * hourMs))
}

/**
 * When the next order may follow one that succeeded. With a wrong clock or a confused authority every certificate is due
 * at once, so the second within a day is followed by a rest.
 */
export function restUntil(certificate: Lifetime, previousAt: number, now: number): number {
  const thirdMs = after(1 / 3, certificate) - certificate.validFrom.getTime()
  return now - previousAt < 24 * hourMs ? now + Math.min(thirdMs, 24 * hourMs) : 0
}

/** When to ask for the authority's window again (RFC 9773, section 4.3). */
export const nextAdvice = (window: RenewalWindow | null, now: number): number =>
  Math.min(Math.max(window?.askAgainAt || now + 6 * hourMs, now + 5000), now + 24 * hourMs)
