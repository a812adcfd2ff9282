import { LRUCache } from 'lru-cache'
import type { Sql } from 'postgres'
import {
  importJwk,
  importKey,
  type Refused,
  type Verified,
  verifyJwt,
  wasIssuedBefore,
} from '../edge/tokens/jwt.ts'
import { Jwks } from '../edge/tokens/jwks.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import { Batcher } from '../hub/batcher.ts'
import type { Hello, Visit } from './commands.ts'
import { type Endpoints, nameOf } from './endpoint.ts'
import type { Log } from './events.ts'
import type { PresenceConfig } from './flags.ts'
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
    /** When the credential expires, in Unix milliseconds. */
    expiresAt: number
    /** The digest by which a second tab with the same credential is recognized; null if it vouches for no other tab. */
    credential: string | null
    /** The session's id; null for a JWT. */
    session: number | null
    /** When the JWT was issued, in Unix seconds; 0 if unknown. */
    issuedAt: number
  }>

type Verify = (token: string) => Promise<Verified | Refused>
type Options = Pick<
  PresenceConfig,
  'domain' | 'tokenKey' | 'audience' | 'issuer' | 'foreign' | 'watch' | 'links'
>

const defaultClient = 'default'
const maxPatterns = 1000
const maxBatch = 500
const gatherMs = 20
const maxLogouts = 10_000
const everybody: readonly string[] = ['*']
const nobody: readonly string[] = []

/**
 * A burst of connections is accepted a few at a time, and each group would cost three queries. Connections that are
 * batched for the first query share the later ones too. A single connection is not delayed.
 */
const gathering = <Question, Answer>(
  ask: (questions: readonly Question[]) => Promise<readonly Answer[]>,
): Batcher<Question, Answer> => new Batcher(ask, maxBatch, 1, gatherMs)

/**
 * Authenticates clients by JWT or session cookie. An endpoint on this node vouches for further tabs of its device,
 * without the database: whatever revokes their credential ends that endpoint too.
 */
export class Access {
  readonly #cutoffs: Batcher<Key, Cutoff[]>
  readonly #sessions: Batcher<string, Session | undefined>
  readonly #options: Options
  readonly #verify: Verify
  readonly #endpoints: Endpoints
  /** The value of `logouts` at each user's last logout. */
  readonly #loggedOut = new LRUCache<string, number>({ max: maxLogouts })
  /** The number of logouts that this node has been notified of. */
  logouts = 0

  private constructor(sql: Sql, endpoints: Endpoints, options: Options, verify: Verify) {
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
    this.#endpoints = endpoints
  }

  static async open(
    sql: Sql,
    endpoints: Endpoints,
    options: Options,
    clock: () => number,
    log: Log,
  ): Promise<Access> {
    return new Access(sql, endpoints, options, await verifierOf(options, clock, log))
  }

  /** Rejects with the database's error, or with `KeyUnknown`. */
  identify(hello: Hello, visit: Visit): Promise<Identity | Refused> {
    const token = hello.token ?? visit.token
    if (token !== null) return this.#byToken(token, hello.client)
    return visit.session === null
      ? Promise.resolve({ refused: 'there is no token, and no session cookie from a page of -origin' })
      : this.#bySession(visit.session, hello.domestic)
  }

  /** Records a logout, which the results of queries in progress may not include. */
  noteLogout(domain: string, user: string): void {
    this.#loggedOut.set(nameOf({ domain, user }), ++this.logouts)
  }

  /** Whether this user was logged out after `logouts` had the given value. */
  isLoggedOutSince(who: Key, logouts: number): boolean {
    return this.logouts > logouts && (this.#loggedOut.get(nameOf(who)) ?? 0) > logouts
  }

  #known(credential: string): Identity | null {
    const identity = this.#endpoints.withCredential(credential)?.identity
    return identity && identity.expiresAt > Date.now() ? identity : null
  }

  async #byToken(token: string, client: string | null): Promise<Identity | Refused> {
    // The device is part of the digest, because a logout may be for one device.
    const credential = hashOf(`${client ?? ''}\0${token}`)
    // A published key can be withdrawn, so its signatures are checked each time.
    const known = this.#options.tokenKey?.type !== 'published' && this.#known(credential)
    if (known) return known
    const verified = await this.#verify(token)
    const identity = 'refused' in verified ? verified : this.#readClaims(verified, client, credential)
    if ('refused' in identity) return identity
    for (const other of this.#endpoints.ofUser(identity))
      if (other.isIn && vouches(other.identity, identity)) return identity
    const cutoffs = await this.#cutoffs.ask(identity)
    return cutoffs.some((cutoff) => isCutOff(identity, cutoff))
      ? { refused: 'the user was logged out, and the token has no later iat' }
      : identity
  }

  async #bySession(token: string, proof: string | null): Promise<Identity | Refused> {
    const hash = hashOf(token)
    const proofHash = proof === null ? null : hashOf(proof)
    const credential = sessionCredential(hash, proofHash)
    const known = this.#known(credential)
    if (known) return known
    const session = await this.#sessions.ask(hash)
    if (session?.state !== 'active') return { refused: 'the session is unknown, or has ended' }
    const { id, domain, user, client, domesticHash, leftMs } = session
    const isProven = proofHash === domesticHash
    // A wrong proof is always refused, never downgraded to a foreign page.
    if (!isProven && (proof !== null || !this.#options.foreign))
      return { refused: `the proof of the session (domestic) is ${proof === null ? 'missing' : 'wrong'}` }
    const rights = this.#rightsOf({})
    return {
      domain,
      user,
      client,
      domestic: isProven,
      ...rights,
      expiresAt: Date.now() + leftMs,
      // A replaced token expires before its connection does.
      credential: session.isReplaced ? null : credential,
      session: id,
      issuedAt: 0,
    }
  }

  #readClaims({ claims, leftMs }: Verified, named: string | null, credential: string): Identity | Refused {
    const { sub: user, dom: domain = this.#options.domain, client = named ?? defaultClient, iat } = claims
    if (!isName(user, nameLimits.user)) return noName('sub', nameLimits.user)
    if (!isName(domain, nameLimits.domain)) return noName('dom', nameLimits.domain)
    if (!isName(client, nameLimits.client)) return noName('client', nameLimits.client)
    const issuedAt = typeof iat === 'number' ? iat : 0
    return {
      domain,
      user,
      client,
      domestic: true,
      ...this.#rightsOf(claims),
      expiresAt: Date.now() + leftMs,
      credential,
      session: null,
      issuedAt,
    }
  }

  #rightsOf({ watch, links }: Readonly<Record<string, unknown>>): Pick<Identity, 'watch' | 'links'> {
    const { watch: watchable, links: linkable } = this.#options
    return {
      watch: readPatterns(watch) ?? (watchable === 'all' ? everybody : nobody),
      links: readPatterns(links) ?? (linkable === 'any' ? everybody : nobody),
    }
  }
}

const noName = (claim: string, maxBytes: number): Refused => ({
  refused: `the ${claim} of the token is not a string of 1 to ${maxBytes} bytes`,
})

/** The `credential` of a session, from the hashes of its token and of the proof, which a foreign page lacks. */
export const sessionCredential = (hash: string, proofHash: string | null): string =>
  `${hash} ${proofHash ?? ''}`

/** Whether each logout that revokes the JWT of `coming` also revokes the JWT of `present`, who is the same user. */
const vouches = (present: Identity, coming: Identity): boolean =>
  present.credential !== null &&
  present.session === null &&
  present.client === coming.client &&
  // Within the same second, an integer `iat` outlasts a fractional one.
  (coming.issuedAt === present.issuedAt || Math.floor(coming.issuedAt) > present.issuedAt)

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
  { tokenKey: key, audience, issuer }: Options,
  clock: () => number,
  log: Log,
): Promise<Verify> {
  switch (key?.type) {
    case undefined:
      return async () => ({ refused: 'tokens need -presence-jwtkey or -presence-jwks' })
    case 'published': {
      const jwks = new Jwks({
        url: key.url,
        audience,
        issuer,
        clock,
        onFailed: (reason) => log({ level: 'warn', event: 'presenceKeysFailed', reason }),
        onSkipped: (kid, reason) => log({ level: 'warn', event: 'presenceKeySkipped', kid, reason }),
      })
      return (token) => jwks.verify(token)
    }
    case 'public':
    case 'secret': {
      const imported = key.type === 'public' ? importJwk(key.key) : await importKey(key.key)
      return (token) => verifyJwt(token, imported, { audience, issuer })
    }
  }
}
