import type { webcrypto } from 'node:crypto'
import { decode } from 'hono/jwt'
import { call, CallFailed } from './outgoing.ts'
import { importJwk, isJwt, type JwtAlgorithm, type JwtKey, type Verified, verifyJwt } from './jwt.ts'

export type JwksOptions = Readonly<{
  url: string
  /** The audience that JWTs must name; null accepts any. */
  audience: string | null
  clock: () => number
  /** Called when fetching the keys fails. The previous keys stay in use. */
  onFailed: (reason: string) => void
}>

type Jwk = webcrypto.JsonWebKey & { kid?: string }

const keptMs = 600_000
/** Minimum interval between fetches. After a failure, `retryMs` applies instead. */
const askEveryMs = 30_000
const retryMs = 5000
const answerWithinMs = 5000
const maxBytes = 256 * 1024
const maxKeys = 100
/** NIST SP 800-131A requires RSA keys of 2048 bits, which is 342 Base64 characters. */
const minModulus = 342

/** The JWT's key is not cached and cannot be looked up right now. A retry may succeed. */
export class KeyUnknown extends Error {}

/** Verifies JWTs against a published set of public keys (JWKS, RFC 7517). */
export class Jwks {
  readonly #options: JwksOptions
  #keys: ReadonlyMap<string, JwtKey> = new Map()
  #readAt = -Infinity
  #askedAt = -Infinity
  #failedAt = -Infinity
  #asking: Promise<void> | null = null

  constructor(options: JwksOptions) {
    this.#options = options
  }

  /** Like `verifyJwt`, with the key that the JWT names. Rejects with `KeyUnknown`. */
  async verify(text: string): Promise<Verified | null> {
    const kid = readKid(text)
    if (kid === null) return null
    const key = await this.#find(kid)
    return key ? await verifyJwt(text, key, this.#options.audience) : null
  }

  async #find(kid: string): Promise<JwtKey | undefined> {
    const now = this.#options.clock()
    const isOld = now - this.#readAt > keptMs
    if ((isOld || !this.#keys.has(kid)) && now - this.#askedAt > askEveryMs) {
      this.#askedAt = now
      this.#asking = this.#read().finally(() => (this.#asking = null))
    }
    // An old set may have a withdrawn key. While the issuer is down, waiting for it would only delay everybody.
    const isIssuerDown = now - this.#failedAt <= keptMs
    if (!this.#keys.has(kid) || (isOld && !isIssuerDown)) await this.#asking
    const key = this.#keys.get(kid)
    // The cached set may lack a new key: only a fresh response proves that it does not exist.
    if (!key && this.#readAt < now) throw new KeyUnknown('this key is not known yet')
    return key
  }

  async #read(): Promise<void> {
    const { url, clock, onFailed } = this.#options
    try {
      const { status, text } = await call(url, { withinMs: answerWithinMs, maxBytes })
      if (status !== 200) throw new CallFailed(`the answer was ${status}`)
      const { keys } = JSON.parse(text) as { keys?: unknown }
      if (!Array.isArray(keys)) throw new Error('the answer has no keys')
      const found = await Promise.all(keys.slice(0, maxKeys).map((key) => importPublished(key as Jwk)))
      this.#keys = new Map(found.filter((entry) => entry !== null))
      this.#readAt = clock()
    } catch (error) {
      this.#failedAt = clock()
      this.#askedAt = this.#failedAt - askEveryMs + retryMs
      onFailed(error instanceof Error ? error.message : 'no answer')
    }
  }
}

/** Returns null for a key that is not for signatures, has no `kid`, or is of an unsupported type. */
async function importPublished(key: Jwk | null): Promise<readonly [kid: string, key: JwtKey] | null> {
  const algorithm = key && algorithmOf(key)
  if (!algorithm || typeof key.kid !== 'string') return null
  const { kid, kty, crv, x, y, n, e } = key
  const bare = Object.fromEntries(
    Object.entries({ kty, crv, x, y, n, e }).filter(([, value]) => value !== undefined),
  )
  return await importJwk(bare, algorithm).then(
    (imported) => [kid, imported] as const,
    () => null,
  )
}

function algorithmOf({ kty, crv, use, alg, n }: Jwk): JwtAlgorithm | null {
  const algorithm =
    kty === 'OKP' && crv === 'Ed25519'
      ? 'EdDSA'
      : kty === 'EC' && crv === 'P-256'
        ? 'ES256'
        : kty === 'RSA' && typeof n === 'string' && n.length >= minModulus
          ? 'RS256'
          : null
  const isMeant = (use === undefined || use === 'sig') && (alg === undefined || alg === algorithm)
  return isMeant ? algorithm : null
}

function readKid(text: string): string | null {
  if (!isJwt(text)) return null
  try {
    const { kid } = decode(text).header
    return typeof kid === 'string' ? kid : null
  } catch {
    return null
  }
}
