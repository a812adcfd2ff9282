import type { JWK } from 'jose'
import { decodeProtectedHeader } from 'jose/decode/protected_header'
import { parseJson } from '../text/json.ts'
import { call, CallFailed } from '../http/outgoing.ts'
import {
  algorithmsOf,
  type Expected,
  importJwk,
  type JwtKey,
  publicAlgorithms,
  type Refused,
  type Verified,
  verifyJwt,
  wrongSignature,
} from './jwt.ts'

export type JwksOptions = Expected &
  Readonly<{
    url: string
    clock: () => number
    /** Called when fetching the keys fails. The previous keys stay in use. */
    onFailed: (reason: string) => void
    /** Called when a key for signatures first appears that cannot be used. */
    onSkipped: (kid: string, reason: string) => void
  }>

/** A member of the set: its key, or why it cannot be used. */
type Published = Readonly<{ kid: unknown; key: JwtKey | string }>

const keptMs = 600_000
/** Minimum interval between fetches. After a failure, `retryMs` applies instead. */
const askEveryMs = 30_000
const retryMs = 5000
const answerWithinMs = 5000
const maxBytes = 256 * 1024
const maxKeys = 100
const maxRedirects = 3
const forOtherUse = 'it is not for signatures'

/** The JWT's key is not cached and cannot be looked up right now. A retry may succeed. */
export class KeyUnknown extends Error {}

/**
 * Verifies JWTs against a published set of public keys (JWKS, RFC 7517). jose's own remote set would refuse
 * everybody while the issuer is down.
 */
export class Jwks {
  readonly #options: JwksOptions
  #keys: readonly Published[] = []
  #readAt = -Infinity
  #askedAt = -Infinity
  #failedAt = -Infinity
  #asking: Promise<void> | null = null

  constructor(options: JwksOptions) {
    this.#options = options
  }

  /** Like `verifyJwt`, with the key that the JWT names, or with each if it names none. Rejects with `KeyUnknown`. */
  async verify(text: string): Promise<Verified | Refused> {
    const { alg = '', kid } = readHeader(text)
    // No key of any set could verify it, so nothing is fetched, and `verifyJwt` says why.
    if (!publicAlgorithms.includes(alg)) return await verifyJwt(text, anyPublicKey)
    const now = this.#options.clock()
    if (now - this.#readAt > keptMs) {
      const asking = this.#refresh(now)
      // An old set may have a withdrawn key. While the issuer is down, waiting for it would only delay everybody.
      if (now - this.#failedAt > keptMs) await asking
    }
    const tried = this.#keys
    let result = await this.#try(text, alg, kid)
    if (!result && this.#readAt < now) await this.#refresh(now)
    if (!result && this.#keys !== tried) result = await this.#try(text, alg, kid)
    // The cached set may lack a new key: only a fresh response proves that it does not exist.
    if (!result && this.#readAt < now) throw new KeyUnknown('the key of the token is not known yet')
    return result ?? { refused: 'no published key has signed the token' }
  }

  /** Returns null if the JWT may be signed with a key that the set lacks. */
  async #try(text: string, alg: string, kid: unknown): Promise<Verified | Refused | null> {
    const named = this.#keys.filter((published) => kid === undefined || published.kid === kid)
    const suitable = named.filter(({ key }) => typeof key !== 'string' && key.algorithms.includes(alg))
    let result: Verified | Refused | null = null
    for (const { key } of suitable.length > 0 || kid === undefined ? suitable : named) {
      result =
        typeof key === 'string'
          ? { refused: `the key of the token cannot be used: ${key}` }
          : await verifyJwt(text, key, this.#options)
      if (result !== wrongSignature) return result
    }
    return kid === undefined ? null : result
  }

  /** Returns the fetch that is under way, after starting one if the last is long enough ago. */
  #refresh(now: number): Promise<void> | null {
    if (now - this.#askedAt > askEveryMs) {
      this.#askedAt = now
      this.#asking = this.#read().finally(() => (this.#asking = null))
    }
    return this.#asking
  }

  async #read(): Promise<void> {
    const { url, clock, onFailed, onSkipped } = this.#options
    try {
      const { status, text } = await call(url, { withinMs: answerWithinMs, maxBytes, maxRedirects })
      if (status !== 200) throw new CallFailed(`the answer was ${status}`)
      const keys = readKeys(text).map((jwk) => ({ kid: jwk.kid, key: importPublished(jwk) }))
      for (const { kid, key } of keys) {
        const isNew = !this.#keys.some((known) => known.kid === kid && known.key === key)
        if (typeof key === 'string' && key !== forOtherUse && isNew)
          onSkipped(typeof kid === 'string' ? kid.slice(0, 100) : '', key)
      }
      this.#keys = keys
      this.#readAt = clock()
    } catch (error) {
      this.#failedAt = clock()
      this.#askedAt = this.#failedAt - askEveryMs + retryMs
      onFailed(error instanceof Error ? error.message : 'no answer')
    }
  }
}

const anyPublicKey: JwtKey = { algorithms: publicAlgorithms, find: () => Promise.reject(new KeyUnknown()) }

function readKeys(text: string): JWK[] {
  try {
    const { keys } = parseJson(text) as { keys: unknown[] }
    return keys.slice(0, maxKeys).filter((key) => typeof key === 'object' && key !== null)
  } catch {
    throw new CallFailed('the answer is not a key set: JSON with a list of keys')
  }
}

function importPublished({ use = 'sig', alg, kty, crv, x, y, n, e }: JWK): JwtKey | string {
  if (use !== 'sig') return forOtherUse
  // Issuers add members, such as `key_ops`, with values for which the runtime would refuse the key.
  const bare: JWK = Object.fromEntries(
    Object.entries({ kty, crv, x, y, n, e }).filter(([, value]) => value !== undefined),
  )
  const algorithms = algorithmsOf(bare)
  if (algorithms.length === 0)
    return kty === 'RSA' ? 'it has fewer than 2048 bits' : 'its type or curve is not supported'
  if (alg !== undefined && !algorithms.includes(alg)) return 'its alg is not supported'
  return { ...importJwk(bare), ...(kty === 'RSA' && alg !== undefined && { algorithms: [alg] }) }
}

function readHeader(text: string): { alg?: string; kid?: unknown } {
  try {
    return decodeProtectedHeader(text)
  } catch {
    return {}
  }
}
