import { importKey, type JwtKey, verifyJwt } from '../edge/jwt.ts'
import { isRejection } from '../hub/rejection.ts'
import { matches, parseGrant, type Pattern } from './pattern.ts'

/** What somebody may do at this door. */
export type Rights = Readonly<{
  /** Null is every topic. */
  read: readonly Pattern[] | null
  publish: readonly Pattern[]
  /** How long that holds, in milliseconds; null is for ever. */
  leftMs: number | null
}>

export type AccessOptions = Readonly<{
  /** What JWTs are signed with; null where none are asked for. */
  jwtKey: Buffer | null
  /** What is read without a JWT, where there is a key. */
  open: readonly Pattern[]
  /** What anybody may publish at most. */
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

  private constructor(options: AccessOptions, key: JwtKey | null) {
    this.#options = options
    this.#key = key
  }

  static async open(options: AccessOptions): Promise<Access> {
    return new Access(options, options.jwtKey && (await importKey(options.jwtKey)))
  }

  /** Whether a JWT gives more than one has without it. */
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
    const verified = await verifyJwt(token, this.#key)
    if (!verified) return null
    const { topics, publish } = verified.claims
    const read = readGrants(topics)
    const written = readGrants(publish)
    if (!read || !written) return null
    return { read: [...open, ...read], publish: written, leftMs: verified.leftMs }
  }

  /** Whether these rights allow to publish to `topic`, and -topic-publish does. */
  mayPublish({ publish }: Pick<Rights, 'publish'>, topic: string): boolean {
    const allows = (patterns: readonly Pattern[]): boolean =>
      patterns.some((pattern) => matches(pattern, topic))
    return allows(this.#options.publishable) && allows(publish)
  }
}

/** The patterns of a claim: none where it is missing; null where it is something else than a list of them. */
function readGrants(claim: unknown): Pattern[] | null {
  if (claim === undefined) return []
  if (!Array.isArray(claim) || claim.length > maxGrants) return null
  const grants = claim.map((text) => (typeof text === 'string' ? parseGrant(text) : null))
  return grants.every((grant) => grant !== null && !isRejection(grant)) ? (grants as Pattern[]) : null
}
