import type { Sql } from 'postgres'
import { isCutOff } from './access.ts'
import type { Endpoint, Endpoints } from './endpoint.ts'
import type { PresenceConfig } from './flags.ts'
import type { Links } from './links.ts'
import { forgetEvents } from './store/log.ts'
import { findEnded, forgetSessions, touchSessions } from './store/sessions.ts'

export type UpkeepDeps = Readonly<{
  sql: Sql
  clock: () => number
  config: Pick<PresenceConfig, 'graceMs' | 'pingMs' | 'keepDays'>
  endpoints: Endpoints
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
    const { sql, clock, config, endpoints, links, expel } = this.#deps
    const now = clock()
    const sessions = new Set<number>()
    for (const endpoint of endpoints) {
      endpoint.forget(now - silentPings * config.pingMs - config.graceMs - everyMs)
      if (endpoint.identity.session !== null) sessions.add(endpoint.identity.session)
    }
    const ended = await findEnded(sql, (now - this.#lookedAt + commitMs) / 1000)
    this.#lookedAt = now
    const over = Array.from(endpoints).filter(({ identity }) => ended.sessions.has(identity.session ?? 0))
    // Look up by user instead of comparing all pairs: an application may log out thousands.
    for (const cutoff of ended.cutoffs)
      for (const endpoint of endpoints.ofUser(cutoff))
        if (isCutOff(endpoint.identity, cutoff)) over.push(endpoint)
    for (const endpoint of over) expel(endpoint)
    await links.check()
    await this.#keep(now, sessions)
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
    while ((await forgetEvents(sql, config.keepDays)) > 0 && !this.#closed);
  }
}
