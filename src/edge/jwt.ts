import { createPublicKey, webcrypto } from 'node:crypto'
import { verify } from 'hono/jwt'

/** The accepted JWT signature algorithms (RFC 7518, RFC 8037). */
export type JwtAlgorithm = 'HS256' | 'EdDSA' | 'ES256' | 'RS256'

/** A key bound to one algorithm. The JWT's own `alg` header never selects it. */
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

/** Imports a public JWK (RFC 7517). Rejects if it does not suit the algorithm. */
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

/** A JWT's claims, and its remaining lifetime in milliseconds. */
export type Verified = Readonly<{ claims: Readonly<Record<string, unknown>>; leftMs: number }>

/**
 * Verifies that a JWT is signed with the key, has an `exp`, and is currently valid; returns null otherwise.
 * If `audience` is given, `aud` must match it.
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

/** Whether a time claim (Unix seconds) is in the future or malformed. */
const isAhead = (time: unknown): boolean =>
  time !== undefined && !(typeof time === 'number' && time <= Date.now() / 1000 + leeway)

/** Base64url without padding (RFC 7515, section 2), which the library does not insist on. */
export const isJwt = (text: string): boolean => /^[\w-]+\.[\w-]+\.[\w-]+$/.test(text)

/**
 * Whether a JWT was issued before a change (Unix seconds). A whole-second `iat` in the same second counts as
 * after, because applications change rights first and then issue a new token.
 */
export function wasIssuedBefore(issuedAt: number, changedAt: number): boolean {
  return issuedAt < (Number.isInteger(issuedAt) ? Math.floor(changedAt) : changedAt)
}

/** The maximum delay that the runtimes' timers support. */
const maxTimerMs = 2 ** 31 - 1

/**
 * Calls `expired` after `leftMs`, capped at about 24 days. The caller must clear the timer when done with it.
 */
export function atExpiry(leftMs: number | null, expired: () => void): NodeJS.Timeout | null {
  return leftMs === null ? null : setTimeout(expired, Math.min(leftMs, maxTimerMs)).unref()
}
