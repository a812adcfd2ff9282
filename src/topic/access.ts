import { importKey, type JwtKey, type Refused, type Verified, verifyJwt } from '../edge/tokens/jwt.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import { isRejection } from '../hub/rejection.ts'
import { matches, parseGrant, type Pattern } from './pattern.ts'

/** A client's permissions at this door. */
export type Rights = Readonly<{
  /** Null allows every topic. */
  read: readonly Pattern[] | null
  publish: readonly Pattern[]
  /** The remaining lifetime in milliseconds; null if the rights never expire. */
  leftMs: number | null
}>

export type AccessOptions = Readonly<{
  /** The JWT signing key; null if JWTs are not used. */
  jwtKey: Buffer | null
  /** The topics readable without a JWT when there is a key. */
  open: readonly Pattern[]
  /** The upper bound of what any client may publish to. */
  publishable: readonly Pattern[]
}>

/** Limit of patterns in a JWT, so that checking a `token` command stays fast. */
const maxGrants = 1000

/**
 * Access control for topics. Without a key everybody reads everything, and publishes what -topic-publish allows. With a
 * key, the JWT claims `topics` and `publish` list the allowed patterns.
 */
export class Access {
  readonly #options: AccessOptions
  readonly #key: JwtKey | null
  readonly #onRefused: (reason: string) => void
  #last: { hash: string; claims: Verified['claims'] } | null = null

  private constructor(options: AccessOptions, key: JwtKey | null, onRefused: (reason: string) => void) {
    this.#onRefused = onRefused
    this.#options = options
    this.#key = key
  }

  /** `onRefused` gets the check that a JWT has failed. */
  static async open(options: AccessOptions, onRefused: (reason: string) => void): Promise<Access> {
    return new Access(options, options.jwtKey && (await importKey(options.jwtKey)), onRefused)
  }

  /** Whether a JWT can grant additional rights. */
  get wantsToken(): boolean {
    return this.#key !== null
  }

  /**
   * The rights for this JWT, or for a client without one. Returns null for an invalid or expired JWT: treating its
   * bearer as anonymous would silently give them less than they expect.
   */
  async rightsOf(token: string | null): Promise<Rights | null> {
    const { open, publishable } = this.#options
    if (!this.#key) return { read: null, publish: publishable, leftMs: null }
    if (token === null) return { read: open, publish: [], leftMs: null }
    const verified = await this.#verify(token, this.#key)
    if ('refused' in verified) return this.#refuse(verified.refused)
    const { topics, publish } = verified.claims
    const read = readGrants(topics)
    const written = readGrants(publish)
    if (!read || !written)
      return this.#refuse(
        `the ${read ? 'publish' : 'topics'} of the token is not a list of at most ${maxGrants} patterns`,
      )
    return { read: [...open, ...read], publish: written, leftMs: verified.leftMs }
  }

  /** An application sends the same token with each message, and checking it again would cost more than the request. */
  async #verify(token: string, key: JwtKey): Promise<Verified | Refused> {
    const hash = hashOf(token)
    const { claims } = this.#last?.hash === hash ? this.#last : {}
    const leftMs = Number(claims?.['exp']) * 1000 - Date.now()
    if (claims && leftMs > 0) return { claims, leftMs }
    const verified = await verifyJwt(token, key)
    if ('claims' in verified) this.#last = { hash, claims: verified.claims }
    return verified
  }

  #refuse(reason: string): null {
    this.#onRefused(reason)
    return null
  }

  /** Whether both these rights and -topic-publish allow publishing to `topic`. */
  mayPublish({ publish }: Pick<Rights, 'publish'>, topic: string): boolean {
    const allows = (patterns: readonly Pattern[]): boolean =>
      patterns.some((pattern) => matches(pattern, topic))
    return allows(this.#options.publishable) && allows(publish)
  }
}

/** Parses a claim's patterns. A missing claim grants none; a malformed one returns null. */
function readGrants(claim: unknown): Pattern[] | null {
  if (claim === undefined) return []
  if (!Array.isArray(claim) || claim.length > maxGrants) return null
  const grants = claim.map((text) => (typeof text === 'string' ? parseGrant(text) : null))
  return grants.every((grant) => grant !== null && !isRejection(grant)) ? (grants as Pattern[]) : null
}
