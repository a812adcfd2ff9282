import { setImmediate as nextTurn, setTimeout as wait } from 'node:timers/promises'
import { errors, type NatsConnection, type Subscription } from '@nats-io/transport-node'
import { describeError } from '../db/pool.ts'
import { backoffMs } from '../edge/network/backoff.ts'
import { dialNats, flushed, type NatsOptions } from '../edge/network/nats.ts'
import { type Bus, type BusMessage, type BusSubscriber, checkMessage } from './bus.ts'
import { Subscriptions } from './subscriptions.ts'

export type NatsBusOptions = Omit<NatsOptions, 'host' | 'port'> & {
  /** Tried one after the other. */
  servers: readonly Pick<NatsOptions, 'host' | 'port'>[]
  /** Prefix of all subjects, so that several installations can share a server. */
  prefix: string
}

/** The NATS client buffers without limit. Above this many unsent bytes `publish` rejects. */
const maxUnsentBytes = 8 * 1024 * 1024

/** Messages are sent immediately. A confirmation costs as much as a message, so one covers several. */
const confirmMs = 10

/** Half of the server's default payload limit. */
const largestBodyBytes = 512 * 1024
/** Room in a payload for the message's number. */
const numberBytes = 18

type Violation = InstanceType<typeof errors.PermissionViolationError>

/** A bus over core NATS (without JetStream). It has its own connection, and reconnects when that is lost. */
export class NatsBus implements Bus {
  readonly #options: NatsBusOptions
  readonly #subscriptions = new Subscriptions()
  readonly #heard = new Map<string, Subscription>()
  #connection: NatsConnection | null = null
  /** Resolves when the server has received everything published so far. All publishers within `confirmMs` share it. */
  #flushing: Promise<void> | null = null
  /** Unconfirmed bytes from earlier periods of `confirmMs`, and from this one: a period is accepted or refused whole. */
  #unsentBytes = 0
  #recentBytes = 0
  /** Why there is no connection; null before the first attempt has ended. */
  #reason: string | null = null
  /** What the server has last forbidden, until it allows it. */
  #violation: Violation | null = null
  readonly #begun: Promise<void>
  #timer: NodeJS.Timeout | null = null
  #closed = false

  constructor(options: NatsBusOptions) {
    this.#options = options
    this.#begun = this.#dial(0)
  }

  get maxBodyBytes(): number {
    return Math.min(largestBodyBytes, (this.#connection?.info?.max_payload ?? Infinity) - numberBytes)
  }

  /** Whether the server is reached, but does not let this user use the bus's subjects. */
  get isForbidden(): boolean {
    return this.#violation !== null
  }

  async publish(topic: string, message: BusMessage): Promise<void> {
    checkMessage(topic, message, this.maxBodyBytes)
    if (this.#reason === null) await this.#begun
    const connection = this.#connection
    if (!connection) throw new Error(this.#reason ?? 'the bus has not been reached')
    if (this.#unsentBytes > maxUnsentBytes) throw new Error('the bus does not take messages fast enough')
    const body = Buffer.from(`${message.seq} ${message.body}`)
    connection.publish(this.#subjectOf(topic), body)
    this.#recentBytes += body.length
    this.#flushing ??= this.#flush(connection)
    await this.#flushing
  }

  subscribe(topic: string, subscriber: BusSubscriber): () => void {
    const end = this.#subscriptions.add(topic, subscriber)
    queueMicrotask(() => {
      if (this.#connection) this.#listen(this.#connection)
      else if (this.#reason !== null) this.#subscriptions.lost(this.#reason)
    })
    return () => {
      end()
      if (this.#subscriptions.topics.includes(topic)) return
      this.#heard.get(topic)?.unsubscribe()
      this.#heard.delete(topic)
    }
  }

  /** Ends the connection and all subscriptions. */
  async close(): Promise<void> {
    this.#closed = true
    this.#reason = 'the bus is closed'
    if (this.#timer) clearTimeout(this.#timer)
    this.#subscriptions.clear()
    const connection = this.#connection
    this.#connection = null
    await connection?.close()
  }

  #subjectOf(topic: string): string {
    return `${this.#options.prefix}.${topic}`
  }

  async #flush(connection: NatsConnection): Promise<void> {
    await wait(confirmMs)
    this.#requireCurrent(connection)
    this.#flushing = null
    const bytes = this.#recentBytes
    this.#recentBytes = 0
    this.#unsentBytes += bytes
    // The reason why the bus has ended the connection says more than the library's error.
    await confirm(connection).finally(() => this.#requireCurrent(connection))
    this.#unsentBytes -= bytes
  }

  /** If the connection ended meanwhile, it is unknown which subscribers got the messages. */
  #requireCurrent(connection: NatsConnection): void {
    if (connection !== this.#connection) throw new Error(this.#reason || 'the connection was lost')
  }

  async #dial(failures: number): Promise<void> {
    const { servers } = this.#options
    const server = servers[failures % servers.length]
    if (!server) throw new Error('a bus by NATS without a server')
    try {
      const connection = await dialNats({ ...this.#options, ...server })
      void this.#watch(connection)
      await this.#retryForbidden(connection)
      if (this.#closed) return await connection.close()
      this.#connection = connection
      this.#reason = ''
      this.#unsentBytes = 0
      this.#recentBytes = 0
      void connection
        .closed()
        .then((error) =>
          this.#lose(connection, error ? describeError(error) : 'the server has ended the connection'),
        )
      this.#listen(connection)
    } catch (error) {
      this.#reason = describeError(error)
      this.#subscriptions.lost(this.#reason)
      this.#dialLater(failures + 1)
    }
  }

  /** NATS reports a forbidden subject and keeps the connection, which would then lose messages in silence. */
  async #watch(connection: NatsConnection): Promise<void> {
    for await (const status of connection.status()) {
      if (status.type !== 'error' || !(status.error instanceof errors.PermissionViolationError)) continue
      this.#violation = status.error
      this.#lose(connection, explain(status.error))
      await connection.close()
    }
  }

  /** Throws if the server still forbids what it forbade, so that the bus does not count as back in between. */
  async #retryForbidden(connection: NatsConnection): Promise<void> {
    const violation = this.#violation
    if (!violation) return
    // Subscribers ignore an empty message.
    if (violation.operation === 'publish') connection.publish(violation.subject)
    else connection.subscribe(violation.subject, { callback: () => undefined }).unsubscribe()
    await confirm(connection).finally(() => {
      if (this.#violation !== violation) throw new Error(explain(violation))
    })
    this.#violation = null
  }

  #dialLater(failures: number): void {
    if (!this.#closed) this.#timer = setTimeout(() => void this.#dial(failures), backoffMs(failures))
  }

  #lose(connection: NatsConnection, reason: string): void {
    if (connection !== this.#connection) return
    this.#connection = null
    this.#flushing = null
    this.#heard.clear()
    this.#reason = reason
    this.#subscriptions.lost(reason)
    this.#dialLater(1)
  }

  /** Subscribes to the wanted topics that have no subscription on this connection yet. */
  #listen(connection: NatsConnection): void {
    const topics = this.#subscriptions.topics.filter((topic) => !this.#heard.has(topic))
    for (const topic of topics) {
      const callback = (error: Error | null, { data }: { data: Uint8Array }): void => {
        if (!error) this.#hear(topic, data)
      }
      this.#heard.set(topic, connection.subscribe(this.#subjectOf(topic), { callback }))
    }
    confirm(connection).then(
      () => {
        if (connection !== this.#connection) return
        for (const topic of this.#heard.keys()) this.#subscriptions.back(topic)
      },
      // The handler for the closed connection reports the failure.
      () => undefined,
    )
  }

  #hear(topic: string, data: Uint8Array): void {
    const text = Buffer.from(data.buffer, data.byteOffset, data.length).toString()
    const [head] = /^\d{1,16} /.exec(text) ?? []
    if (head) this.#subscriptions.heard(topic, { seq: Number(head), body: text.slice(head.length) })
  }
}

/** Resolves when the server has answered everything sent so far, and its complaints have been handled. */
async function confirm(connection: NatsConnection): Promise<void> {
  await flushed(connection)
  await nextTurn()
}

const explain = ({ operation, subject }: Violation): string =>
  `the NATS server forbids this user to ${operation === 'publish' ? 'publish' : 'subscribe'} to ${subject}: allow it to publish and subscribe to "plenum.>"`
