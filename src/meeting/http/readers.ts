import type { Context } from 'hono'
import pLimit from 'p-limit'
import type { ISql, Sql } from 'postgres'
import { type CallerOf, isOneOf, keyHolders, type MeetingCaller } from '../../access/caller.ts'
import { findMeetingCaller } from '../../access/find-caller.ts'
import type { Retry } from '../../db/contention.ts'
import { isRefused, isUnavailable } from '../../db/failure.ts'
import { describeError } from '../../db/pool.ts'
import { keyOf } from '../../edge/handles/key-cookie.ts'
import type { AuthThrottle } from '../../edge/http/auth-throttle.ts'
import { privateHeaders } from '../../edge/html/document.ts'
import { refuseRequest } from '../../edge/http/notice.ts'
import type { Caller } from '../../edge/http/remote.ts'
import { readBody, sendingMs } from '../../edge/http/request-body.ts'
import { isOnBallot } from '../long/organising.ts'
import type { Log } from '../events.ts'
import { phasesWith } from '../voting/phase-kinds.ts'

export type ReadersDeps = {
  sql: Sql
  retrier: () => Retry
  log: Log
  authThrottle: AuthThrottle
  callerOf: (context: Context) => Caller
  /** Whether the database has responded and has the required tables. */
  prepared: () => boolean
}

/** Whom a route lets in. */
export type Admission<Type extends MeetingCaller['type']> = Readonly<{
  allows: readonly Type[]
  /**
   * Until a held result is announced, a member's key opens only routes that set this. The others are closed from the
   * start, so that no slow download can outlast the count. What tellers need for the count is open `untilDecrypted`: it
   * shows nothing until the server has added its own decryption, which is the last.
   */
  whileHeld?: 'open' | 'untilDecrypted'
  /** A pass to shared minutes is an unknown key where it is not allowed. With this, it is told that it may not. */
  knowsSharedReader?: true
}>

/** The path below which a key holder finds a meeting's documents. */
export const address = '/meeting/:meeting{[0-9]+}/:key{[A-Za-z0-9_-]{54}}'

/** How many of the door's database connections readers may use: to look up keys, and to read. */
const lookUps = 1
const readings = 1

/**
 * Why a request is denied. `unknown`: the key is invalid or the document does not exist; `throttled`: too
 * many wrong keys from this address; `unreadable`: the database refuses it permanently; `held`: it
 * could show a result that is not announced.
 */
export type Denial = 'unavailable' | 'unreadable' | 'unknown' | 'throttled' | 'held'

/** Parses an id, clamped so that it fits SQL's bigint. No meeting or line has a larger one. */
export const toId = (digits: string): number => Math.min(Number(digits), Number.MAX_SAFE_INTEGER)

const meetingOf = (c: Context): number => toId(c.req.param('meeting') ?? '')

class Revoked extends Error {}

const findCaller = (sql: ISql, c: Context): Promise<MeetingCaller | null> =>
  findMeetingCaller(sql, meetingOf(c), keyOf(c))

/** Call this within `admit`, which answers as for an unknown key if the caller would no longer be let in. */
export async function confirmCaller(
  sql: ISql,
  c: Context,
  { allows }: Admission<MeetingCaller['type']>,
  caller: MeetingCaller,
): Promise<void> {
  const now = await findCaller(sql, c)
  if (!now || !isOneOf(now, caller.type === 'chair' ? ['chair'] : allows)) throw new Revoked()
}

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

  /** Calls `open` if the request's key lets its holder in, and `forbid` if not. Returns the result, or why there is none. */
  async admit<Type extends MeetingCaller['type'], Found extends object>(
    c: Context,
    { allows, whileHeld, knowsSharedReader }: Admission<Type>,
    open: (caller: CallerOf<Type>) => Promise<Found | null>,
    forbid: (caller: MeetingCaller) => Found | Denial,
  ): Promise<Found | Denial> {
    const { prepared, authThrottle, callerOf } = this.#deps
    if (!prepared()) return 'unavailable'
    try {
      const caller = await this.#lookUp((sql) => findCaller(sql, c))
      const isUnknown = caller?.type === 'sharedReader' && !knowsSharedReader && !isOneOf(caller, allows)
      if (caller && !isUnknown) {
        if (!whileHeld && (await this.#heldFrom(caller))) return 'held'
        if (!isOneOf(caller, allows)) return forbid(caller)
        const found = await open(caller)
        if (whileHeld === 'untilDecrypted' && (await this.#heldFrom(caller))?.isDecrypted) return 'held'
        return found ?? 'unknown'
      }
    } catch (error) {
      if (error instanceof Revoked) return 'unknown'
      if (!isUnavailable(error) && !isRefused(error)) throw error
      this.failed(meetingOf(c), error)
      return isRefused(error) ? 'unreadable' : 'unavailable'
    }
    return (await authThrottle.refused(callerOf(c).address)) ? 'unknown' : 'throttled'
  }

  /** Call this within `admit`. Returns null if the body is too long. Sending it can take minutes, in which the link may be replaced. */
  async readBody(
    c: Context,
    admission: Admission<MeetingCaller['type']>,
    caller: MeetingCaller,
    maxBytes: number,
  ): Promise<Buffer | null> {
    const sender = { meeting: caller.meeting, id: isOneOf(caller, keyHolders) ? caller.id : caller.type }
    const body = await readBody(c, maxBytes, sender)
    if (sendingMs(c) === 0) return body
    await this.#lookUp((sql) => confirmCaller(sql, c, admission, caller))
    return body
  }

  failed(meeting: number, error: unknown): void {
    this.#deps.log({ level: 'warn', event: 'recordFailed', meeting, error: describeError(error) })
  }

  /** Undefined unless this reader has to wait for an announcement, as members do, and a candidate who is in charge. */
  async #heldFrom(caller: MeetingCaller): Promise<{ isDecrypted: boolean | null } | undefined> {
    if (!isOneOf(caller, keyHolders)) return undefined
    const { type, meeting, id, name } = caller
    const [held] = await this.#lookUp(
      (sql) => sql<{ isDecrypted: boolean | null }[]>`
      select stage = 'done' "isDecrypted" from plenum.long_vote left join plenum.election using (meeting_id)
      where meeting_id = ${meeting} and terms ? 'holdDays' and phase not in ${phasesWith(sql, 'isFinished')}
        and ${type === 'chair' ? isOnBallot(sql, meeting, sql`${id}`, sql`${name}`) : sql`true`}`,
    )
    return held
  }

  #lookUp<Found>(query: (sql: ISql) => Promise<Found>): Promise<Found> {
    return this.#keys(() => this.#retry(() => query(this.#deps.sql)))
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
