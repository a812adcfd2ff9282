import type { Context } from 'hono'
import pLimit from 'p-limit'
import type { Sql } from 'postgres'
import type { Retry } from '../../../db/contention.ts'
import { isRefused, isUnavailable } from '../../../db/failure.ts'
import { describeError } from '../../../db/pool.ts'
import type { AuthThrottle } from '../../../edge/http/auth-throttle.ts'
import { privateHeaders } from '../../../edge/html/document.ts'
import { refuseRequest } from '../../../edge/http/notice.ts'
import type { Caller } from '../../../edge/http/remote.ts'
import { sendingMs } from '../../../edge/http/request-body.ts'
import { isMinutesPass } from '../../../secretariat/decisions.ts'
import { isOnBallot } from '../../../secretariat/long-votes.ts'
import { findPass } from '../../../secretariat/passes.ts'
import type { Log } from '../../events.ts'
import type { Credential } from '../../commands/attendance.ts'
import { findKeyHolder } from '../../store/credentials.ts'

export type ReadersDeps = {
  sql: Sql
  retrier: () => Retry
  log: Log
  authThrottle: AuthThrottle
  callerOf: (context: Context) => Caller
  /** Whether the database has responded and has the required tables. */
  prepared: () => boolean
}

/** The holder of a member's key, or of an organiser's pass. That is for reading only, unless it names its `organiser`. */
export type Reader = Pick<Credential, 'meeting' | 'id' | 'name' | 'admin'> & { organiser?: string }

/** The id of a pass's holder, which no member has. */
export const nobody = 0

/** The path below which a key holder finds a meeting's documents. */
export const address = '/meeting/:meeting{[0-9]+}/:key{[A-Za-z0-9_-]{54}}'

/** What a pass to shared minutes opens: the minutes, and what they rest on. */
const sharedDocuments = /^\/meeting\/\d+\/[\w-]+\/(minutes|record|papers|ballots|election)\b/

/** How many of the door's database connections readers may use: to look up keys, and to read. */
const lookUps = 1
const readings = 1

/**
 * Why a request is denied. `unknown`: the key is invalid or the document does not exist; `throttled`: too
 * many wrong keys from this address; `unreadable`: the database refuses it permanently; `held`: it
 * could show a result that is not announced.
 */
export type Denial = 'unavailable' | 'unreadable' | 'unknown' | 'throttled' | 'held'

/**
 * All that a member's key opens of a vote whose terms hold its result, until that is announced. The routes of the vote
 * itself answer with `showVote`. Any other is closed from the start, so that no slow download can outlast the count.
 */
const openWhileHeld = /^\/meeting\/\d+\/[\w-]+\/(vote\.\w+|teller\.\w+|papers\/\d+)$/
/** Tellers need these for the count. They show nothing until the server has added its own decryption, which is the last. */
const openUntilDecrypted = /^\/meeting\/\d+\/[\w-]+\/election\.(bel|proofs\.json)$/

/** Parses an id, clamped so that it fits SQL's bigint. No meeting or line has a larger one. */
export const toId = (digits: string): number => Math.min(Number(digits), Number.MAX_SAFE_INTEGER)

class Revoked extends Error {}

/** Authenticates requests for a meeting's documents, and limits their database use. */
export class Readers {
  readonly #deps: ReadersDeps
  readonly #retry: Retry
  readonly #keys = pLimit(lookUps)
  readonly #pages = pLimit(readings)

  constructor(deps: ReadersDeps) {
    this.#deps = deps
    this.#retry = deps.retrier()
  }

  /** Runs queries one at a time. Nested calls would deadlock. */
  readonly read: Retry = (page) => this.#pages(() => this.#retry(page))

  /** Calls `open` for the holder of the key in the request's path; returns its result, or why there is none. */
  async open<Found extends object>(
    c: Context,
    open: (reader: Reader) => Promise<Found | null>,
  ): Promise<Found | Denial> {
    const { prepared, authThrottle, callerOf } = this.#deps
    if (!prepared()) return 'unavailable'
    const { meeting: digits, key } = c.req.param() as Record<'meeting' | 'key', string>
    const meeting = toId(digits)
    try {
      const reader = (await this.#find(meeting, key)) ?? (await this.#findSharing(c, meeting, key))
      if (reader) {
        const isArchive = openUntilDecrypted.test(c.req.path)
        if (!isArchive && !openWhileHeld.test(c.req.path) && (await this.#heldFrom(reader))) return 'held'
        const found = await open(reader)
        return isArchive && (await this.#heldFrom(reader))?.isDecrypted ? 'held' : (found ?? 'unknown')
      }
    } catch (error) {
      if (error instanceof Revoked) return 'unknown'
      if (!isUnavailable(error) && !isRefused(error)) throw error
      this.failed(meeting, error)
      return isRefused(error) ? 'unreadable' : 'unavailable'
    }
    return (await authThrottle.refused(callerOf(c).address)) ? 'unknown' : 'throttled'
  }

  /** Call this within `open`, around the reading of a body. That can take minutes, in which the link may be replaced. */
  async ifStillValid<Body>(c: Context, { meeting, admin }: Reader, reading: Promise<Body>): Promise<Body> {
    const body = await reading
    if (sendingMs(c) === 0) return body
    const holder = await this.#find(meeting, c.req.param('key') ?? '')
    if (!holder || (admin && !holder.admin)) throw new Revoked()
    return body
  }

  failed(meeting: number, error: unknown): void {
    this.#deps.log({ level: 'warn', event: 'recordFailed', meeting, error: describeError(error) })
  }

  /** Undefined unless this reader has to wait for an announcement, as members do, and a candidate who is in charge. */
  async #heldFrom({
    meeting,
    id,
    name,
    admin,
  }: Reader): Promise<{ isDecrypted: boolean | null } | undefined> {
    if (id === nobody) return undefined
    const { sql } = this.#deps
    const [held] = await this.#keys(() =>
      this.#retry(
        () => sql<{ isDecrypted: boolean | null }[]>`
      select stage = 'done' "isDecrypted" from plenum.long_vote left join plenum.election using (meeting_id)
      where meeting_id = ${meeting} and terms ? 'holdDays' and phase <> 'over'
        and ${admin ? isOnBallot(sql, meeting, sql`${id}`, sql`${name}`) : sql`true`}`,
      ),
    )
    return held
  }

  async #findSharing({ req }: Context, meeting: number, key: string): Promise<Reader | null> {
    if (req.method === 'POST' || !sharedDocuments.test(req.path)) return null
    const isPass = await this.#keys(() => this.#retry(() => isMinutesPass(this.#deps.sql, meeting, key)))
    return isPass ? { meeting, id: nobody, name: '', admin: false } : null
  }

  async #find(meeting: number, key: string): Promise<Reader | null> {
    const { sql } = this.#deps
    const lookUp = <T>(query: () => Promise<T>): Promise<T> => this.#keys(() => this.#retry(query))
    const credential = await lookUp(() => findKeyHolder(sql, meeting, key))
    if (credential) return credential.banned ? null : credential
    const pass = await lookUp(() => findPass(sql, meeting, key))
    if (!pass) return null
    return { meeting, id: nobody, name: '', admin: false, ...(pass.mayAct && { organiser: pass.name }) }
  }
}

/** Headers for private responses, which must not be cached. */
export const readerHeaders = { ...privateHeaders, 'cache-control': 'no-store' }

/** Answers a denial in plain text. `unknown` is the message for 404. */
export function denyReader(c: Context, denial: Denial, unknown: string): Response {
  switch (denial) {
    case 'unavailable':
      c.header('retry-after', '5')
      return c.text('The database does not answer, please try again\n', 503, readerHeaders)
    case 'unreadable':
      return c.text('The database refuses this: please tell who runs this server\n', 500, readerHeaders)
    case 'unknown':
      return c.text(`${unknown}\n`, 404, readerHeaders)
    case 'held':
      return c.text('The result has not been announced yet\n', 403, readerHeaders)
    case 'throttled':
      return refuseThrottled(c, readerHeaders)
  }
}

export function refuseThrottled(c: Context, headers: Record<string, string>): Response {
  c.header('retry-after', '60')
  return refuseRequest(c, 429, 'too many wrong keys come from this address: wait a minute', headers)
}
