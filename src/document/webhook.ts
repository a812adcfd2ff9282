import type { Retry } from '../db/contention.ts'
import { isRefused } from '../db/failure.ts'
import { describeError } from '../db/pool.ts'
import { stackOf } from '../edge/log/log.ts'
import { notify } from '../edge/http/outgoing.ts'
import type { Log } from './events.ts'
import { refusalEveryMs, LogThrottle } from '../edge/log/log-throttle.ts'
import { Mailbox } from '../hub/mailbox.ts'
import { runInBatches } from '../hub/batch-limit.ts'
import type { DocumentCluster } from './nodes/cluster.ts'
import type { Store } from './store/documents.ts'
import {
  endSessions,
  findIdleSessions,
  findUsedSessions,
  finishSession,
  type IdleSession,
  writeSessions,
} from './store/sessions.ts'

export type WebhookOptions = Readonly<{ url: string; user: string; password: string }>

type WebhookDeps = {
  store: Store
  retry: Retry
  clock: () => number
  log: Log
  cluster: DocumentCluster | null
  onFailed: (error: unknown) => void
}

/** A call whose result the database refused to store. `at` is the next attempt; `Infinity` means never. */
type Unsettled = { session: IdleSession; retryMs: number | null; tries: number; at: number }

const lookEveryMs = 1000
const answerWithinMs = 10_000
const retriesMs = [10_000, 60_000, 600_000]
const maxAtOnce = 20
const maxQueued = 100_000
/** With this many unstored results, no more calls are made. */
const maxUnsettled = 10_000

/**
 * Notifies the application of idle documents. Pending notifications and documents in use are kept in the
 * database, so that they survive a crash.
 */
export class Webhook {
  readonly #options: WebhookOptions
  readonly #deps: WebhookDeps
  readonly #uses: Mailbox<{ number: string; used: boolean }>
  /** Keyed by document number. These documents get no further call until they are used again. */
  readonly #unsettled = new Map<string, Unsettled>()
  readonly #refusals: LogThrottle
  #timer: NodeJS.Timeout | null = null
  #begun: Promise<void> | null = null
  #closed = false

  constructor(options: WebhookOptions, deps: WebhookDeps) {
    this.#options = options
    this.#deps = deps
    this.#refusals = new LogThrottle(refusalEveryMs, deps.clock)
    this.#uses = new Mailbox({
      consume: (jobs) => this.#write([...jobs]),
      onError: (error) =>
        deps.log({ level: 'error', event: 'unexpected', where: 'webhook', error: stackOf(error) }),
      limit: maxQueued,
    })
    this.#schedule()
  }

  /** Records that a document gained its first client or lost its last. */
  use(number: string, used: boolean): void {
    // Other nodes may still have clients. The session ends when the document has no owner any more.
    if (!used && this.#deps.cluster) return
    this.#unsettled.delete(number)
    this.#uses.push({ number, used })
  }

  async flushed(): Promise<void> {
    await this.#uses.idle()
  }

  close(): void {
    this.#closed = true
    if (this.#timer) clearTimeout(this.#timer)
  }

  async #write(jobs: readonly { number: string; used: boolean }[]): Promise<number> {
    const last = new Map(jobs.map(({ number, used }) => [number, used]))
    const { store, retry } = this.#deps
    try {
      if (!this.#deps.cluster) await this.#begin()
      await runInBatches(
        Array.from(last),
        (part) => {
          const numbersOf = (wanted: boolean): string[] =>
            part.flatMap(([number, used]) => (used === wanted ? [number] : []))
          return retry(() => writeSessions(store, { used: numbersOf(true), idle: numbersOf(false) }))
        },
        (_, error) => this.#logRefused(error),
      )
    } catch (error) {
      this.#fail(error)
    }
    return jobs.length
  }

  /**
   * Ends the sessions left by the previous process, before any other write. It runs only once, even for
   * concurrent callers: a second run would end new sessions.
   */
  #begin(): Promise<void> {
    this.#begun ??= this.#endUsed().catch((error: unknown) => {
      this.#begun = null
      throw error
    })
    return this.#begun
  }

  async #endUsed(): Promise<void> {
    const { store, retry } = this.#deps
    const numbers = await retry(() => findUsedSessions(store.sql))
    await runInBatches(
      numbers,
      (part) => retry(() => endSessions(store, part)),
      (_, error) => this.#logRefused(error),
    )
  }

  #schedule(): void {
    this.#timer = setTimeout(() => {
      void this.#look().then(() => {
        if (!this.#closed) this.#schedule()
      })
    }, lookEveryMs)
  }

  async #look(): Promise<void> {
    const { store, retry, cluster } = this.#deps
    try {
      if (cluster && !(await cluster.leads('webhook'))) return
      await (cluster ? this.#endUsed() : this.#begin())
      const now = this.#deps.clock()
      const again = Array.from(this.#unsettled.values()).filter(({ at }) => at <= now)
      for (const unsettled of again.slice(0, maxAtOnce)) await this.#settle(unsettled)
      if (this.#unsettled.size >= maxUnsettled) return
      const skipped = Array.from(this.#unsettled.keys())
      const sessions = await retry(() => findIdleSessions(store.sql, skipped, maxAtOnce))
      await Promise.all(sessions.map((session) => this.#call(session)))
    } catch (error) {
      this.#fail(error)
    }
  }

  async #call(session: IdleSession): Promise<void> {
    const { log } = this.#deps
    const error = await this.#post(session.id)
    const retryMs = error === null ? null : (retriesMs[session.failures] ?? null)
    await this.#settle({ session, retryMs, tries: 0, at: 0 })
    if (error === null) return
    const event = retryMs === null ? 'webhookGivenUp' : 'webhookFailed'
    log({ level: 'warn', event, attempt: session.failures + 1, error })
  }

  /**
   * Stores a call's result. If the database refuses, the write is retried on the calls' schedule and then
   * given up. The call itself is suppressed, or it would repeat every second.
   */
  async #settle({ session, retryMs, tries }: Unsettled): Promise<void> {
    const { store, retry, clock } = this.#deps
    const { number } = session
    try {
      await retry(() => finishSession(store, session, retryMs))
      this.#unsettled.delete(number)
    } catch (error) {
      if (!isRefused(error)) throw error
      this.#logRefused(error)
      const at = clock() + (retriesMs[tries] ?? Infinity)
      this.#unsettled.set(number, { session, retryMs, tries: tries + 1, at })
    }
  }

  #logRefused(error: unknown): void {
    this.#deps.onFailed(error)
    const count = this.#refusals.record()
    if (count !== null)
      this.#deps.log({ level: 'warn', event: 'webhookNotStored', count, error: describeError(error) })
  }

  /** Calls the webhook. Returns null on success, otherwise the reason. */
  async #post(documentID: string): Promise<string | null> {
    const { url, user, password } = this.#options
    const credentials = Buffer.from(`${user}:${password}`).toString('base64')
    const body = new URLSearchParams({ documentID, event: 'idle-session' })
    const headers: Record<string, string> = user === '' ? {} : { authorization: `Basic ${credentials}` }
    return await notify(url, { headers, body, withinMs: answerWithinMs })
  }

  #fail(error: unknown): void {
    if (this.#closed) return
    this.#deps.onFailed(error)
    this.#deps.log({ level: 'warn', event: 'webhookNotRead', error: describeError(error) })
  }
}
