import { createPublicKey, webcrypto } from 'node:crypto'
import type { JWK, JWTVerifyGetKey } from 'jose'
import * as errors from 'jose/errors'
import { createLocalJWKSet } from 'jose/jwks/local'
import { jwtVerify } from 'jose/jwt/verify'

/** What verifies JWTs. A JWT's `alg` chooses only among the algorithms that suit the key. */
export type JwtKey = Readonly<{ algorithms: string[]; find: JWTVerifyGetKey }>

/** The `aud` and `iss` that JWTs must have; null accepts any. */
export type Expected = Readonly<{ audience: string | null; issuer: string | null }>

/** A JWT's claims, and its remaining lifetime in milliseconds. */
export type Verified = Readonly<{ claims: Readonly<Record<string, unknown>>; leftMs: number }>

/** The check that a credential has failed. The words are for the log, and repeat nothing of the credential. */
export type Refused = Readonly<{ refused: string }>

/** How far the issuer's clock may be ahead of ours, in seconds: JWTs arrive right after they are issued. */
const leeway = 60
const minRsaBits = 2048
const rsaAlgorithms = ['RS256', 'RS384', 'RS512', 'PS256', 'PS384', 'PS512']
const byCurve = new Map([
  ['P-256', ['ES256']],
  ['P-384', ['ES384']],
  ['P-521', ['ES512']],
  // RFC 9864 renames EdDSA, and issuers use both names.
  ['Ed25519', ['EdDSA', 'Ed25519']],
])

export const publicAlgorithms: string[] = [...rsaAlgorithms, ...Array.from(byCurve.values()).flat()]

export const wrongSignature: Refused = { refused: 'the signature of the token is wrong' }
const malformed: Refused = { refused: 'the token is not a JWT' }
const expired: Refused = { refused: 'the token has expired (exp)' }

/** A shared secret. HS384 and HS512 need one that is as long as their hash (RFC 7518, section 3.2). */
export async function importKey(secret: Buffer): Promise<JwtKey> {
  const keys = new Map<string, webcrypto.CryptoKey>()
  for (const bits of [256, 384, 512]) {
    if (bits > 256 && secret.length * 8 < bits) break
    const hmac = { name: 'HMAC', hash: `SHA-${bits}` }
    keys.set(
      `HS${bits}`,
      await webcrypto.subtle.importKey('raw', Uint8Array.from(secret), hmac, false, ['verify']),
    )
  }
  return { algorithms: [...keys.keys()], find: ({ alg }) => keys.get(alg) as webcrypto.CryptoKey }
}

/** The algorithms that a public JWK (RFC 7517) can verify: none if it is weak, or of another type. */
export function algorithmsOf({ kty, crv = '', n }: JWK): string[] {
  if (kty !== 'RSA') return byCurve.get(crv) ?? []
  return typeof n === 'string' && Buffer.byteLength(n, 'base64url') * 8 >= minRsaBits ? rsaAlgorithms : []
}

/** A single public key, whatever `kid` a JWT names. */
export function importJwk(jwk: JWK): JwtKey {
  const find = createLocalJWKSet({ keys: [jwk] })
  return { algorithms: algorithmsOf(jwk), find: ({ alg }) => find({ alg }) }
}

/** A public key in PEM, as a JWK; null if it cannot verify JWTs. */
export function readPublicKey(pem: string): JWK | null {
  try {
    const jwk = createPublicKey(pem).export({ format: 'jwk' }) as JWK
    return algorithmsOf(jwk).length > 0 ? jwk : null
  } catch {
    return null
  }
}

/** Verifies that a JWT is signed with the key, has an `exp`, and is currently valid. */
export async function verifyJwt(
  text: string,
  { algorithms, find }: JwtKey,
  { audience, issuer }: Expected = { audience: null, issuer: null },
): Promise<Verified | Refused> {
  if (!isJwt(text)) return malformed
  try {
    const { payload: claims, protectedHeader } = await jwtVerify(text, find, {
      algorithms,
      requiredClaims: ['exp'],
      clockTolerance: leeway,
      ...(audience !== null && { audience }),
      ...(issuer !== null && { issuer }),
    })
    // Issuers sign other things with the same keys, such as notices of a logout (RFC 8725, section 3.11).
    const typ: unknown = protectedHeader.typ ?? 'JWT'
    if (typeof typ !== 'string' || !/^(?:application\/)?(?:at\+)?jwt$/i.test(typ))
      return { refused: 'the typ of the token is neither JWT nor at+jwt' }
    const { iat = 0, exp = 0 } = claims
    if (iat > Date.now() / 1000 + leeway) return { refused: 'the token is issued in the future (iat)' }
    if (!Number.isFinite(exp)) return { refused: 'the exp of the token is not a time' }
    const leftMs = exp * 1000 - Date.now()
    return leftMs > 0 ? { claims, leftMs } : expired
  } catch (error) {
    return refusalOf(error, algorithms)
  }
}

/** The library's own messages may quote the token's header. */
function refusalOf(error: unknown, algorithms: readonly string[]): Refused {
  if (error instanceof errors.JWTExpired) return expired
  if (error instanceof errors.JWSSignatureVerificationFailed) return wrongSignature
  if (error instanceof errors.JOSEAlgNotAllowed)
    return { refused: `the alg of the token does not suit the key, which takes ${algorithms.join(', ')}` }
  if (error instanceof errors.JWSInvalid || error instanceof errors.JWTInvalid) return malformed
  if (!(error instanceof errors.JWTClaimValidationFailed))
    return { refused: 'the token or its key uses something that is not supported' }
  const { claim, reason } = error
  if (reason === 'missing') return { refused: `the token has no ${claim}` }
  if (reason === 'invalid') return { refused: `the ${claim} of the token is not a time` }
  if (claim === 'nbf') return { refused: 'the token is not valid yet (nbf)' }
  return { refused: `the ${claim} of the token is not the expected one` }
}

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
