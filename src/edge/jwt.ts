import { createPublicKey, webcrypto } from 'node:crypto'
import { verify } from 'hono/jwt'

/** How the JWTs are signed that are taken here (RFC 7518, RFC 8037). */
export type JwtAlgorithm = 'HS256' | 'EdDSA' | 'ES256' | 'RS256'

/** A key with the one algorithm that it is for: what a JWT says of itself decides nothing. */
export type JwtKey = Readonly<{ algorithm: JwtAlgorithm; key: webcrypto.CryptoKey }>

const parameters = {
  HS256: { name: 'HMAC', hash: 'SHA-256' },
  EdDSA: { name: 'Ed25519' },
  ES256: { name: 'ECDSA', namedCurve: 'P-256' },
  RS256: { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' },
} as const satisfies Record<JwtAlgorithm, object>

/** The secret key that JWTs are signed with (HS256). */
export async function importKey(key: Buffer): Promise<JwtKey> {
  const algorithm = 'HS256'
  const bytes = Uint8Array.from(key)
  return {
    algorithm,
    key: await webcrypto.subtle.importKey('raw', bytes, parameters[algorithm], false, ['verify']),
  }
}

/** A public key as a JWK (RFC 7517), of an algorithm that it is fit for. Rejects where it is not. */
export async function importJwk(jwk: webcrypto.JsonWebKey, algorithm: JwtAlgorithm): Promise<JwtKey> {
  return {
    algorithm,
    key: await webcrypto.subtle.importKey('jwk', jwk, parameters[algorithm], false, ['verify']),
  }
}

/** The public half of an Ed25519 key in PEM, as a JWK; null for any other key. */
export function readEd25519(pem: string): webcrypto.JsonWebKey | null {
  try {
    const key = createPublicKey(pem)
    return key.asymmetricKeyType === 'ed25519' ? key.export({ format: 'jwk' }) : null
  } catch {
    return null
  }
}

/** How far the issuer's clock may be ahead of ours, in seconds: JWTs arrive right after they are issued. */
const leeway = 60

/** What a JWT says, and for how many milliseconds more it is good. */
export type Verified = Readonly<{ claims: Readonly<Record<string, unknown>>; leftMs: number }>

/**
 * Reads a JWT that is signed with the key, says when it ends (`exp`), and is good now; gives null for any other. `audience`: whom it
 * has to be for (`aud`), where that is asked for.
 */
export async function verifyJwt(
  text: string,
  { key, algorithm }: JwtKey,
  audience: string | null = null,
): Promise<Verified | null> {
  if (!isJwt(text)) return null
  try {
    const options = { alg: algorithm, nbf: false, iat: false, ...(audience !== null && { aud: audience }) }
    const claims = (await verify(text, key, options)) as Record<string, unknown>
    if (isAhead(claims['nbf']) || isAhead(claims['iat'])) return null
    const leftMs = typeof claims['exp'] === 'number' ? claims['exp'] * 1000 - Date.now() : 0
    return leftMs > 0 ? { claims, leftMs } : null
  } catch {
    return null
  }
}

/** Whether a time (seconds since 1970) is still to come, or is none. */
const isAhead = (time: unknown): boolean =>
  time !== undefined && !(typeof time === 'number' && time <= Date.now() / 1000 + leeway)

/** Base64url without padding (RFC 7515, section 2), which the library does not insist on. */
export const isJwt = (text: string): boolean => /^[\w-]+\.[\w-]+\.[\w-]+$/.test(text)

/**
 * Whether a JWT was issued before a change (seconds since 1970). Most say the second only: within it, it counts as issued
 * after, for an application changes the rights and then issues anew.
 */
export function wasBefore(issuedAt: number, changedAt: number): boolean {
  return issuedAt < (Number.isInteger(issuedAt) ? Math.floor(changedAt) : changedAt)
}

/** The longest time that a timer of the runtimes can wait. */
const maxTimerMs = 2 ** 31 - 1

/** Calls `expired` when what is good for so long ends; the timer is to be cleared before. A longer time than 24 days ends then, too. */
export function atExpiry(leftMs: number | null, expired: () => void): NodeJS.Timeout | null {
  return leftMs === null ? null : setTimeout(expired, Math.min(leftMs, maxTimerMs)).unref()
}
