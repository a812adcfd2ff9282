import { createHash, timingSafeEqual } from 'node:crypto'
import type { Context } from 'hono'

/** The request's bearer token (RFC 6750), or null. */
export function bearerOf(c: Context): string | null {
  const [, token = null] = /^bearer +(\S+) *$/i.exec(c.req.header('authorization') ?? '') ?? []
  return token
}

/** The hex SHA-256 that is stored in place of a secret. Only suitable for unguessable secrets. */
export const hashOf = (secret: Buffer | string): string => createHash('sha256').update(secret).digest('hex')

/** Compares two secrets in constant time. */
export function isSame(given: Buffer | string, wanted: Buffer | string): boolean {
  const digest = (secret: Buffer | string): Buffer => createHash('sha256').update(secret).digest()
  return timingSafeEqual(digest(given), digest(wanted))
}
