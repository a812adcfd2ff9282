import type { Sql } from 'postgres'
import { isCutOff, sessionCredential } from './access.ts'
import type { Endpoint, Endpoints } from './endpoint.ts'
import type { PresenceConfig } from './flags.ts'
import type { Links } from './links.ts'
import { forgetEvents } from './store/log.ts'
import { forgetPosted } from './store/posted.ts'
import { findEnded, findRenewed, forgetSessions, touchSessions } from './store/sessions.ts'

export type UpkeepDeps = Readonly<{
  sql: Sql
  clock: () => number
  config: Pick<PresenceConfig, 'graceMs' | 'pingMs' | 'keepDays'>
  endpoints: Endpoints
  /** Endpoints that are authenticated but not yet welcomed. */
  coming: Endpoints
  links: Links
  /** Disconnects an endpoint whose credential was revoked. */
  expel: (endpoint: Endpoint) => void
  /** Reports a failed database query. */
  onFailed: (error: unknown) => void
}>

const everyMs = 10_000
/** The allowance for commits that become visible later than their timestamp. */
const commitMs = 20_000
const touchEveryMs = 60_000
const forgetEveryMs = 600_000
/** The number of ping intervals after which a dead connection has been detected. */
const silentPings = 2.5

/** Periodic maintenance: catches up on missed logouts and ended links, and deletes old data. */
export class Upkeep {
  readonly #deps: UpkeepDeps
  readonly #timer: NodeJS.Timeout
  /** The time of the last check for revoked credentials. */
  #lookedAt: number
  #touchedAt = -Infinity
  #forgotAt = -Infinity
  #closed = false

  constructor(deps: UpkeepDeps) {
    this.#deps = deps
    this.#lookedAt = deps.clock()
    this.#timer = setInterval(() => {
      this.#look().catch((error: unknown) => deps.onFailed(error))
    }, everyMs)
  }

  close(): void {
    this.#closed = true
    clearInterval(this.#timer)
  }

  async #look(): Promise<void> {
    const { sql, clock, config, endpoints, coming, links, expel } = this.#deps
    const now = clock()
    const sessions = new Set<number>()
    for (const endpoint of endpoints) {
      endpoint.forget(now - silentPings * config.pingMs - config.graceMs - everyMs)
      if (endpoint.identity.session !== null) sessions.add(endpoint.identity.session)
    }
    const seconds = (now - this.#lookedAt + commitMs) / 1000
    const ended = await findEnded(sql, seconds)
    const over = [...endpoints, ...coming].filter(({ identity }) => ended.sessions.has(identity.session ?? 0))
    // Look up by user instead of comparing all pairs: an application may log out thousands.
    for (const cutoff of ended.cutoffs)
      for (const endpoint of [...endpoints.ofUser(cutoff), ...coming.ofUser(cutoff)])
        if (isCutOff(endpoint.identity, cutoff)) over.push(endpoint)
    for (const endpoint of over) expel(endpoint)
    if (sessions.size > 0) await this.#followRenewals(sessions, seconds)
    this.#lookedAt = now
    await links.check()
    await this.#keep(now, sessions)
  }

  /** Lets the endpoints of renewed sessions vouch for the new cookies, and no longer for the old ones. */
  async #followRenewals(sessions: ReadonlySet<number>, seconds: number): Promise<void> {
    const { sql, endpoints } = this.#deps
    const renewed = await findRenewed(sql, Array.from(sessions), seconds)
    for (const endpoint of endpoints) {
      const { identity } = endpoint
      const renewal = renewed.get(identity.session ?? 0)
      if (!renewal) continue
      const credential = sessionCredential(renewal.hash, identity.domestic ? renewal.domesticHash : null)
      endpoints.identify(endpoint, { ...identity, credential })
    }
  }

  /** Marks the sessions in use as active, and deletes old sessions and events. */
  async #keep(now: number, sessions: ReadonlySet<number>): Promise<void> {
    const { sql, config } = this.#deps
    if (sessions.size > 0 && now - this.#touchedAt >= touchEveryMs) {
      this.#touchedAt = now
      await touchSessions(sql, Array.from(sessions))
    }
    if (now - this.#forgotAt < forgetEveryMs) return
    this.#forgotAt = now
    await forgetSessions(sql)
    await forgetPosted(sql)
    while ((await forgetEvents(sql, config.keepDays)) > 0 && !this.#closed);
  }
}
