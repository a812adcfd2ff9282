import type { Sql } from 'postgres'
import { importJwk, importKey, type Verified, verifyJwt, wasIssuedBefore } from '../edge/jwt.ts'
import { Jwks } from '../edge/jwks.ts'
import { hashOf } from '../edge/secret.ts'
import { Batcher } from '../hub/batcher.ts'
import type { Hello, Visit } from './commands.ts'
import type { Log } from './events.ts'
import type { PresenceConfig, TokenKey } from './flags.ts'
import { isName, nameLimits } from './protocol.ts'
import { type Cutoff, findCutoffs, findSessions, type Session } from './store/sessions.ts'
import type { Key } from './store/store.ts'

/** The identity and the rights that a credential gives. */
export type Identity = Key &
  Readonly<{
    /** Whether the page has proved that it is from the application's own origin. */
    domestic: boolean
    /** The names that they may watch, and link with; a trailing * is a wildcard. */
    watch: readonly string[]
    links: readonly string[]
    leftMs: number
    /** The session's id; null for a JWT. */
    session: number | null
    /** When the JWT was issued, in Unix seconds; 0 if unknown. */
    issuedAt: number
  }>

type Verify = (token: string) => Promise<Verified | null>
type Options = Pick<PresenceConfig, 'domain' | 'tokenKey' | 'audience' | 'foreign' | 'watch' | 'links'>

const defaultClient = 'default'
const maxPatterns = 1000
const maxBatch = 500
const gatherMs = 20

/**
 * A crowd is accepted a few connections at a time, and each few would cost four queries. Those that are gathered for
 * the first query share the later ones too. Whoever comes alone does not wait.
 */
const gathering = <Question, Answer>(
  ask: (questions: readonly Question[]) => Promise<readonly Answer[]>,
): Batcher<Question, Answer> => new Batcher(ask, maxBatch, 1, gatherMs)

/** Authenticates clients by JWT or session cookie. */
export class Access {
  readonly #cutoffs: Batcher<Key, Cutoff[]>
  readonly #sessions: Batcher<string, Session | undefined>
  readonly #options: Options
  readonly #verify: Verify

  private constructor(sql: Sql, options: Options, verify: Verify) {
    this.#cutoffs = gathering(async (keys) => {
      const cutoffs = await findCutoffs(sql, keys)
      return keys.map(({ domain, user }) =>
        cutoffs.filter((cutoff) => cutoff.domain === domain && cutoff.user === user),
      )
    })
    this.#sessions = gathering(async (hashes) => {
      const sessions = await findSessions(sql, hashes)
      return hashes.map((hash) => sessions.get(hash))
    })
    this.#options = options
    this.#verify = verify
  }

  static async open(sql: Sql, options: Options, clock: () => number, log: Log): Promise<Access> {
    return new Access(sql, options, await verifierOf(options.tokenKey, options.audience, clock, log))
  }

  /** Returns null without a valid credential. Rejects with the database's error, or with `KeyUnknown`. */
  async identify(
    { client, domestic, ...hello }: Hello,
    { session, ...visit }: Visit,
  ): Promise<Identity | null> {
    const token = hello.token ?? visit.token
    if (token !== null) return await this.#byToken(token, client)
    return session === null ? null : await this.#bySession(session, domestic)
  }

  async #byToken(token: string, client: string | null): Promise<Identity | null> {
    const verified = await this.#verify(token)
    const identity = verified && this.#readClaims(verified, client)
    if (!identity) return null
    const cutoffs = await this.#cutoffs.ask(identity)
    return cutoffs.some((cutoff) => isCutOff(identity, cutoff)) ? null : identity
  }

  async #bySession(token: string, proof: string | null): Promise<Identity | null> {
    const hash = hashOf(token)
    const session = await this.#sessions.ask(hash)
    if (session?.state !== 'active') return null
    const { id, domain, user, client, domesticHash, leftMs } = session
    const isProven = proof !== null && hashOf(proof) === domesticHash
    // A wrong proof is always refused, never downgraded to a foreign page.
    if (!isProven && (proof !== null || !this.#options.foreign)) return null
    const rights = this.#rightsOf({})
    return { domain, user, client, domestic: isProven, ...rights, leftMs, session: id, issuedAt: 0 }
  }

  #readClaims({ claims, leftMs }: Verified, named: string | null): Identity | null {
    const { sub: user, dom: domain = this.#options.domain, client = named ?? defaultClient, iat } = claims
    if (!isName(user, nameLimits.user)) return null
    if (!isName(domain, nameLimits.domain) || !isName(client, nameLimits.client)) return null
    const issuedAt = typeof iat === 'number' ? iat : 0
    return {
      domain,
      user,
      client,
      domestic: true,
      ...this.#rightsOf(claims),
      leftMs,
      session: null,
      issuedAt,
    }
  }

  #rightsOf({ watch, links }: Readonly<Record<string, unknown>>): Pick<Identity, 'watch' | 'links'> {
    const { watch: watchable, links: linkable } = this.#options
    return {
      watch: readPatterns(watch) ?? (watchable === 'all' ? ['*'] : []),
      links: readPatterns(links) ?? (linkable === 'any' ? ['*'] : []),
    }
  }
}

/** Whether one of `patterns` allows `user`. */
export const allows = (patterns: readonly string[], user: string): boolean =>
  patterns.some((pattern) =>
    pattern.endsWith('*') ? user.startsWith(pattern.slice(0, -1)) : pattern === user,
  )

/** Whether this JWT was issued before its user was logged out. */
export const isCutOff = ({ domain, user, client, session, issuedAt }: Identity, cutoff: Cutoff): boolean =>
  session === null &&
  domain === cutoff.domain &&
  user === cutoff.user &&
  (cutoff.client === null || cutoff.client === client) &&
  wasIssuedBefore(issuedAt, cutoff.at)

/** Returns null for a missing claim. A malformed one allows nobody. */
function readPatterns(claim: unknown): string[] | null {
  if (claim === undefined) return null
  if (!Array.isArray(claim) || claim.length > maxPatterns) return []
  return claim.filter((pattern) => typeof pattern === 'string')
}

async function verifierOf(
  key: TokenKey | null,
  audience: string | null,
  clock: () => number,
  log: Log,
): Promise<Verify> {
  switch (key?.type) {
    case undefined:
      return async () => null
    case 'published': {
      const onFailed = (reason: string): void => log({ level: 'warn', event: 'presenceKeysFailed', reason })
      const jwks = new Jwks({ url: key.url, audience, clock, onFailed })
      return (token) => jwks.verify(token)
    }
    case 'public':
    case 'secret': {
      const imported = await (key.type === 'public' ? importJwk(key.key, 'EdDSA') : importKey(key.key))
      return (token) => verifyJwt(token, imported, audience)
    }
  }
}
