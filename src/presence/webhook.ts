import { randomUUID } from 'node:crypto'
import type { Sql } from 'postgres'
import { CallFailed } from '../edge/http/outgoing.ts'
import type { Hooks } from './hooks.ts'
import { readEvents } from './store/log.ts'
import { createCursors, findUnread, finishTurn, giveTurns, keepTurn, takeTurn } from './store/readers.ts'
import type { PresenceEvent } from './store/store.ts'

export type WebhookDeps = Readonly<{
  url: string
  hooks: Hooks
  sql: Sql
  clock: () => number
  defaultDomain: string
  onFailed: (error: unknown) => void
}>

const lookEveryMs = 2000
const answerWithinMs = 10_000
const firstRetryMs = 1000
const lastRetryMs = 300_000
const maxAtOnce = 100

/** An event in the form sent to applications. */
export const toldEvent = ({ domain, seq, at, kind, user, client, why }: PresenceEvent): object => ({
  domain,
  seq,
  event: kind,
  user,
  ...(client !== null && { client }),
  at,
  ...(why !== null && { why }),
})

/**
 * Delivers presence events to the application, in order per domain. The cursor is in the database, so it
 * survives restarts. Delivery is at least once; a repeated event keeps its number.
 */
export class Webhook {
  readonly #deps: WebhookDeps
  /** This process's id as a holder of delivery leases (turns). */
  readonly #me = randomUUID()
  /** Domains with a delivery in progress. */
  readonly #busy = new Set<string>()
  /** The domains whose delivery failed: how often in a row, and when to retry. */
  readonly #failing = new Map<string, { failures: number; at: number }>()
  /** Domains whose delivery lease this process held at the last attempt. */
  readonly #turns = new Set<string>()
  #open = true
  #isLooking = false
  #timer: NodeJS.Timeout

  private constructor(deps: WebhookDeps) {
    this.#deps = deps
    this.#timer = setInterval(() => void this.#look(), lookEveryMs)
  }

  /** Starts delivering pending and future events. Rejects on database errors. */
  static async open(deps: WebhookDeps): Promise<Webhook> {
    await createCursors(deps.sql, deps.defaultDomain)
    return new Webhook(deps)
  }

  /** Triggers delivery of newly committed events. */
  offer(events: readonly PresenceEvent[]): void {
    const [first] = events
    if (first && this.#open) void this.#tell(first.domain)
  }

  /** Another process has committed events in this domain. */
  heard(domain: string): void {
    if (this.#turns.has(domain)) void this.#tell(domain)
  }

  async close(): Promise<void> {
    clearInterval(this.#timer)
    this.#open = false
    await giveTurns(this.#deps.sql, this.#me).catch(() => undefined)
  }

  async #look(): Promise<void> {
    if (this.#isLooking) return
    this.#isLooking = true
    const { sql, onFailed } = this.#deps
    try {
      for (const domain of await findUnread(sql, this.#me)) void this.#tell(domain)
    } catch (error) {
      onFailed(error)
    } finally {
      this.#isLooking = false
    }
  }

  /** Delivers a domain's pending events. Never rejects. */
  async #tell(domain: string): Promise<void> {
    const { sql, clock, onFailed } = this.#deps
    if (this.#busy.has(domain) || (this.#failing.get(domain)?.at ?? 0) > clock()) return
    this.#busy.add(domain)
    try {
      let seq = await takeTurn(sql, domain, this.#me)
      if (seq === null) this.#turns.delete(domain)
      else this.#turns.add(domain)
      while (seq !== null && this.#open) {
        const events = await readEvents(sql, domain, seq, maxAtOnce)
        const last = events.at(-1)
        if (!last || !(await this.#post(domain, events))) break
        seq = (await finishTurn(sql, domain, this.#me, last.seq)) ? last.seq : null
      }
    } catch (error) {
      onFailed(error)
    } finally {
      this.#busy.delete(domain)
    }
  }

  async #post(domain: string, events: readonly PresenceEvent[]): Promise<boolean> {
    const { url, hooks, sql, clock } = this.#deps
    try {
      await hooks.tell(
        'webhook',
        url,
        JSON.stringify({ domain, events: events.map(toldEvent) }),
        answerWithinMs,
      )
      this.#failing.delete(domain)
      return true
    } catch (error) {
      if (!(error instanceof CallFailed)) throw error
      const failures = (this.#failing.get(domain)?.failures ?? 0) + 1
      const waitMs = Math.min(firstRetryMs * 2 ** (failures - 1), lastRetryMs)
      this.#failing.set(domain, { failures, at: clock() + waitMs })
      await keepTurn(sql, domain, this.#me, waitMs / 1000)
      return false
    }
  }
}
