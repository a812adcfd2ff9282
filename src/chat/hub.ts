import { setTimeout as wait } from 'node:timers/promises'
import type { Sql } from 'postgres'
import type { Retry } from '../db/contention.ts'
import { isRefused } from '../db/failure.ts'
import { describeError } from '../db/pool.ts'
import { stackOf } from '../edge/log/log.ts'
import { type AuthThrottle, isGuessable } from '../edge/http/auth-throttle.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import type { Bus } from '../hub/bus.ts'
import { forgetCommands } from '../hub/forget.ts'
import { PageCache } from '../hub/page-cache.ts'
import { Registry } from '../hub/registry.ts'
import { Mailbox } from '../hub/mailbox.ts'
import { BatchLimit } from '../hub/batch-limit.ts'
import type { Log, Secret } from './events.ts'
import { Feed } from './feed.ts'
import { closeCodes } from './protocol.ts'
import { ChatRoom } from './room.ts'
import type { ChatClient } from './client.ts'
import type { Identity } from './rules.ts'
import { readSessions, rememberedDays, type Store } from './store.ts'

export type ChatHubDeps = {
  sql: Sql
  /** Creates a separate `Retry` for a caller that runs transactions in sequence. */
  retrier: () => Retry
  schema: string
  bus: Bus
  clock: () => number
  log: Log
  metrics: Metrics
  authThrottle: AuthThrottle<Secret>
  pollMs: number
}

const lookUpEveryMs = 20
const maxWaiting = 20_000
const forgetEveryMs = 3_600_000
const rememberedMs = rememberedDays * 86_400_000

/** The NOTIFY channel that announces the id of each new line. */
const channel = 'nodejschat'

/** The chat rooms with clients in this process. Other processes may serve the same rooms. */
export class ChatHub {
  readonly #deps: ChatHubDeps
  readonly #store: Store
  readonly #rooms = new Registry<number, ChatRoom>((id, forget) => this.#newRoom(id, forget))
  readonly #pages: PageCache
  readonly #feed: Feed
  /** One `Retry` is shared by all key lookups, and one by all log reads. */
  readonly #retryKeys: Retry
  readonly #retryReading: Retry
  /** Clients waiting to join. Those that arrive during a lookup are batched into the next. */
  readonly #joining: Mailbox<ChatClient>
  /** The batch size of those lookups. */
  readonly #batchLimit = new BatchLimit()
  readonly #unsubscribe: () => void
  #timer: NodeJS.Timeout | null = null
  #forgotAt = -Infinity
  #closed = false

  /** Whether the last read of the log failed. */
  get databaseFails(): boolean {
    return this.#feed.failing
  }

  constructor(deps: ChatHubDeps) {
    this.#deps = deps
    this.#pages = new PageCache(deps.clock)
    this.#store = { sql: deps.sql, schema: deps.schema }
    this.#retryKeys = deps.retrier()
    this.#retryReading = deps.retrier()
    this.#feed = new Feed({
      ...deps,
      store: this.#store,
      retry: this.#retryReading,
      rooms: () => this.#rooms.all,
    })
    this.#joining = new Mailbox<ChatClient>({
      consume: (clients) => this.#lookUp([...this.#batchLimit.of(clients)]),
      onError: (error) =>
        deps.log({ level: 'error', event: 'unexpected', where: 'chat entry', error: stackOf(error) }),
      limit: maxWaiting,
    })
    this.#unsubscribe = deps.bus.subscribe(channel, {
      heard: ({ seq }) => this.#feed.heard(seq),
      back: () => {
        deps.log({ level: 'info', event: 'listening', channel })
        this.#feed.lookSoon(true)
      },
      lost: (reason) => deps.log({ level: 'warn', event: 'listenLost', channel, reason }),
    })
    this.#schedule()
  }

  join(client: ChatClient): void {
    if (this.#closed) client.end(closeCodes.stopping)
    else if (this.#joining.full) client.end(closeCodes.unavailable)
    else this.#joining.push(client)
  }

  stats(): { rooms: number; queued: number } {
    return { rooms: this.#rooms.all.size, queued: this.#rooms.queued }
  }

  /** Stores and sends pending work, then ends all connections. */
  async drain(): Promise<void> {
    this.#closed = true
    for (const client of this.#joining.close()) client.end(closeCodes.stopping)
    await this.#rooms.drain()
    await this.#feed.look().catch(() => undefined)
    this.#feed.close()
    this.#unsubscribe()
    if (this.#timer) clearTimeout(this.#timer)
    this.#rooms.close((room) => room.close())
  }

  async #lookUp(clients: readonly ChatClient[]): Promise<number> {
    try {
      const keys = clients.map(({ query }) => query.key)
      const found = await this.#retryKeys(() => readSessions(this.#store, keys))
      this.#batchLimit.done()
      await this.#feed.prepare(Math.max(0, ...clients.map(({ query }) => query.after ?? 0)))
      for (const client of clients) {
        if (!client.open) continue
        if (this.#closed) client.end(closeCodes.stopping)
        else this.#answer(client, found.get(client.query.key) ?? null)
      }
    } catch (error) {
      // Split the batch: one client's failed lookup must not keep out the others.
      if (isRefused(error) && this.#batchLimit.refused(clients.length)) return 0
      this.#deps.log({ level: 'warn', event: 'entryFailed', error: describeError(error) })
      const code = isRefused(error) ? closeCodes.refused : closeCodes.unavailable
      for (const client of clients) client.end(code)
    }
    await wait(lookUpEveryMs)
    return clients.length
  }

  #answer(client: ChatClient, identity: Identity | null): void {
    const { authThrottle, log } = this.#deps
    const { remote: address, request } = client.socket
    const short = isGuessable(client.query.key)
    // During a lockout, do not reveal whether the key was right.
    if (short && authThrottle.lockedMs('sessionKey', address) !== null)
      return client.end(closeCodes.unavailable)
    if (identity) {
      if (short) authThrottle.proven('sessionKey', address)
      return this.#rooms.open(identity.room).join(client, identity)
    }
    log({ level: 'info', event: 'chatRefused', address, request })
    const tell = (): void => client.end(closeCodes.unknownKey)
    if (!short) return authThrottle.refuse(address, tell, () => client.end(closeCodes.unavailable))
    authThrottle.failed('sessionKey', address)
    tell()
  }

  #newRoom(id: number, forget: () => void): ChatRoom {
    return new ChatRoom(id, {
      ...this.#deps,
      store: this.#store,
      retry: this.#deps.retrier(),
      retryReading: this.#retryReading,
      feed: this.#feed,
      pages: this.#pages,
      onIdle: forget,
    })
  }

  #schedule(): void {
    if (this.#closed) return
    this.#timer = setTimeout(() => void this.#poll().then(() => this.#schedule()), this.#deps.pollMs)
  }

  /** Polls for lost notifications and deleted sessions. */
  async #poll(): Promise<void> {
    if (this.#rooms.all.size === 0) return await this.#forget()
    this.#feed.lookSoon(true)
    const identities = Array.from(this.#rooms.all.values()).flatMap((room) => room.identities())
    const keys = new Set(identities.map(({ key }: Identity) => key))
    try {
      const valid = await this.#retryKeys(() => readSessions(this.#store, Array.from(keys)))
      for (const room of this.#rooms.all.values()) room.endInvalid(valid, keys)
    } catch {
      // The feed hits the same error and logs it.
    }
    await this.#forget()
  }

  /** Deletes expired idempotency keys at startup and then hourly, even without clients. */
  async #forget(): Promise<void> {
    const now = this.#deps.clock()
    if (now - this.#forgotAt < forgetEveryMs) return
    const told = { level: 'warn', event: 'commandsNotForgotten', door: 'chat' } as const
    try {
      const refused = await forgetCommands(this.#store.sql, {
        table: 'plenum.chat_command',
        rememberedMs,
        retry: this.#retryKeys,
        isClosed: () => this.#closed,
      })
      this.#forgotAt = now
      if (refused) this.#deps.log({ ...told, count: refused.count, error: describeError(refused.error) })
    } catch (error) {
      // An outage is retried at the next poll; a refusal is logged and retried in an hour.
      if (!isRefused(error)) return
      this.#forgotAt = now
      this.#deps.log({ ...told, error: describeError(error) })
    }
  }
}
