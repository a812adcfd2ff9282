import type { Sql } from 'postgres'
import { Batcher } from './batcher.ts'
import { type Bus, type BusMessage, type BusSubscriber, checkMessage, type ReceivedMessage } from './bus.ts'
import { Subscriptions } from './subscriptions.ts'
import type { DatabaseOptions } from '../db/conninfo.ts'
import { describeError, openPool, type PoolOptions } from '../db/pool.ts'
import { quoteName } from '../db/schema.ts'

/** Maximum messages per commit. They are batched because each commit wakes every listener. */
const maxTogether = 100
const retryMs = 1000
/** Probe interval: a connection that only receives would never notice that its peer is gone. */
const probeMs = 5000

/**
 * A bus over LISTEN and NOTIFY, on a dedicated connection that reconnects when lost. A topic is a channel; a
 * payload is the sequence number followed by the body. It avoids the library's `listen`, which gives up
 * permanently if LISTEN is refused on a live connection, as on a standby about to be promoted.
 */
export class NotifyBus implements Bus {
  /** PostgreSQL's payloads must be under 8000 bytes; this leaves room for the sequence number. */
  readonly maxBodyBytes = 7900
  readonly #sql: Sql
  readonly #messages: Batcher<readonly [topic: string, payload: string], void>
  readonly #subscriptions = new Subscriptions()
  /** The channels that the current connection listens to; null while disconnected. */
  #channels: Set<string> | null = null
  #timer: NodeJS.Timeout | null = null
  #isLooking = false
  #isChanged = false
  /** How many connections have ended. */
  #ended = 0
  #closed = false

  constructor(options: DatabaseOptions, pool: Omit<PoolOptions, 'max' | 'onNotify'>) {
    this.#sql = openPool(options, {
      ...pool,
      max: 1,
      onConnection: (change) => {
        pool.onConnection?.(change)
        if (change === -1) this.#disconnected()
      },
      onNotify: (channel, payload) => this.#subscriptions.heard(channel, parsePayload(payload)),
    })
    this.#messages = new Batcher((messages) => this.#notify(messages), maxTogether)
  }

  async publish(topic: string, message: BusMessage): Promise<void> {
    checkMessage(topic, message, this.maxBodyBytes)
    if (this.#closed) throw new Error('the bus is closed')
    await this.#messages.ask([topic, payloadOf(message)])
  }

  /** Listeners receive the messages in this order. */
  async #notify(messages: readonly (readonly [topic: string, payload: string])[]): Promise<void[]> {
    const [topics, payloads] = [messages.map(([topic]) => topic), messages.map(([, payload]) => payload)]
    await this.#sql`
      select pg_notify(topic, payload) from unnest(${topics}::text[], ${payloads}::text[]) message (topic, payload)`
    return []
  }

  subscribe(topic: string, subscriber: BusSubscriber): () => void {
    const end = this.#subscriptions.add(topic, subscriber)
    this.#lookSoon()
    return () => {
      end()
      this.#lookSoon()
    }
  }

  /** Closes the connection and drops all subscriptions. */
  async close(): Promise<void> {
    this.#closed = true
    if (this.#timer) clearTimeout(this.#timer)
    this.#subscriptions.clear()
    await this.#sql.end({ timeout: 1 })
  }

  #lookSoon(): void {
    if (this.#closed) return
    this.#isChanged = true
    if (!this.#isLooking) void this.#look()
  }

  /**
   * Syncs the LISTEN channels with the subscriptions. If nothing changed, this serves as a liveness probe.
   */
  async #look(): Promise<void> {
    this.#isLooking = true
    if (this.#timer) clearTimeout(this.#timer)
    // Batch the subscription changes of this tick into one query.
    await Promise.resolve()
    do {
      this.#isChanged = false
      await this.#listen()
    } while (this.#isChanged && this.#channels && !this.#closed)
    this.#isLooking = false
    if (this.#closed || (this.#channels?.size === 0 && !this.#isChanged)) return
    this.#timer = setTimeout(() => void this.#look(), this.#channels ? probeMs : retryMs)
  }

  async #listen(): Promise<void> {
    const wanted = new Set(this.#subscriptions.topics)
    try {
      let ended: number
      do {
        ended = this.#ended
        const statements = listenStatements(this.#channels ?? new Set(), wanted)
        if (statements.length > 0) await this.#sql.unsafe(statements.join(';'))
        // Repeat if the connection ended meanwhile: its replacement is not listening.
      } while (ended !== this.#ended)
      this.#channels = wanted
      for (const channel of wanted) this.#subscriptions.back(channel)
    } catch (error) {
      this.#lose(describeError(error))
    }
  }

  #disconnected(): void {
    this.#ended++
    if (!this.#channels) return
    this.#lose('the connection was lost')
    this.#lookSoon()
  }

  #lose(reason: string): void {
    this.#channels = null
    this.#subscriptions.lost(reason)
  }
}

/**
 * The statements that change a connection's channels. PostgreSQL searches all channels for each LISTEN, and messages
 * wait meanwhile, so only the first one is repeated, as the probe.
 */
function listenStatements(channels: ReadonlySet<string>, wanted: ReadonlySet<string>): string[] {
  const added = Array.from(wanted).filter((channel, at) => at === 0 || !channels.has(channel))
  const left = Array.from(channels).filter((channel) => !wanted.has(channel))
  return [
    ...added.map((channel) => `listen ${quoteName(channel)}`),
    ...left.map((channel) => `unlisten ${quoteName(channel)}`),
  ]
}

const payloadOf = ({ seq, body }: BusMessage): string => (body === '' ? String(seq) : `${seq} ${body}`)

/** Notifications from other programs may have no sequence number. */
function parsePayload(payload: string): ReceivedMessage {
  const [, digits, body = ''] = /^(\d{1,16})(?: (.*))?$/s.exec(payload) ?? []
  const seq = Number(digits)
  return Number.isSafeInteger(seq) ? { seq, body } : { seq: null, body: payload }
}
