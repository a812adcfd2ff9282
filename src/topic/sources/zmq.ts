import type { Socket } from 'node:net'
import { parseAddress } from '../../edge/network/address.ts'
import { NotPublished, type Source, type SourceHandlers, type SourceOptions } from '../source.ts'
import type { SourceUrl } from '../../edge/network/bus-url.ts'
import { type ConnectionHandlers, tickMsOf, ZmqConnection } from './zmq-connection.ts'
import { type ConnectionEvents, Dialer } from './zmq-dialer.ts'
import { Listener } from './zmq-listener.ts'
import { ZmqPublisher } from './zmq-publisher.ts'
import { type Access, accessOf, mechanismOf } from './zmq-access.ts'
import { metadataOf, type SocketType } from './zmtp.ts'

/** The first byte of a message that subscribes (RFC 23). */
const subscribe = 1

/**
 * Subscribes to ZeroMQ publishers: it dials the URL's hosts and accepts connections at `bind`. `prefix`
 * filters the topics. It publishes to the relay at `publish`.
 *
 * @throws Error if the URL is invalid; the message quotes only parameter names
 */
export function openZmq(url: SourceUrl, options: SourceOptions): Source {
  return new ZmqSource(url, options)
}

class ZmqSource implements Source {
  readonly #options: SourceOptions
  readonly #access: Access
  readonly #subscription: Buffer
  readonly #dialers: readonly Dialer[]
  readonly #listener: Listener | null
  readonly #publisher: ZmqPublisher | null
  /** Defined only if a relay is configured. */
  readonly publish?: (topic: string, body: Buffer) => Promise<void>
  #ticks: NodeJS.Timeout | null = null
  /** Null before the source starts and after it stops. */
  #handlers: SourceHandlers | null = null
  /** Null until it is known. */
  #isUp: boolean | null = null
  #isPaused = false

  constructor(url: SourceUrl, options: SourceOptions) {
    this.#options = options
    this.#access = accessOf(url, options)
    this.#subscription = Buffer.concat([
      Buffer.from([subscribe]),
      Buffer.from(url.parameters.get('prefix') ?? ''),
    ])
    this.#dialers = url.endpoints.map((endpoint) => this.#dialerOf(endpoint))
    const bind = url.parameters.get('bind')
    this.#listener = bind === undefined ? null : this.#listenerAt(bind)
    const relay = url.parameters.get('publish')
    this.#publisher = relay === undefined ? null : this.#publisherTo(relay)
    if (this.#publisher) this.publish = (topic, body) => this.#publish(topic, body)
    if (this.connections().wanted === 0)
      throw new Error('a host has to follow "zmq://", or "?bind=" an address')
  }

  start(handlers: SourceHandlers): void {
    this.#handlers = handlers
    this.#ticks = setInterval(() => {
      for (const dialer of this.#dialers) dialer.tick()
      this.#listener?.tick()
      this.#publisher?.tick()
    }, tickMsOf(this.#options.pingMs))
    for (const dialer of this.#dialers) void dialer.dial()
    this.#listener?.listen()
    this.#publisher?.start()
  }

  pause(): void {
    this.#isPaused = true
    for (const connection of this.#all()) connection.pause()
  }

  resume(): void {
    this.#isPaused = false
    for (const connection of this.#all()) connection.resume()
  }

  /** A listening address counts as one connection. */
  connections(): { up: number; wanted: number } {
    let up = this.#listener?.isListening ? 1 : 0
    for (const { connection } of this.#dialers) if (connection?.isReady) up++
    return { up, wanted: this.#dialers.length + (this.#listener ? 1 : 0) }
  }

  async stop(): Promise<void> {
    this.#handlers = null
    if (this.#ticks) clearInterval(this.#ticks)
    for (const dialer of this.#dialers) dialer.close()
    this.#publisher?.close()
    await this.#listener?.close()
  }

  *#all(): Iterable<ZmqConnection> {
    for (const { connection } of this.#dialers) if (connection) yield connection
    if (this.#listener) yield* this.#listener.connections
  }

  #dialerOf(endpoint: SourceUrl['endpoints'][number]): Dialer {
    const dialer: Dialer = new Dialer(endpoint, {
      open: (socket, events) => this.#subscriber(socket, 'client', events),
      ready: (isAgain) => this.#ready(isAgain),
      failed: ({ error, wasReady, isNew }) => {
        // If this was the last connection, `down` is reported instead, and the gap on reconnect.
        if (wasReady && this.connections().up > 0) this.#handlers?.gap()
        // With a single peer, `down` reports it.
        if (isNew && this.connections().wanted > 1) this.#handlers?.trouble(dialer.place, error.message)
        this.#lookWhetherDown(error.message)
      },
    })
    return dialer
  }

  #listenerAt(text: string): Listener {
    const address = parseAddress(text)
    if (address?.type !== 'tcp') throw new Error('"bind" takes "host:port" or ":port"')
    return new Listener(address, this.#options.clock, {
      open: (socket, events) => this.#subscriber(socket, 'server', events),
      listening: () => this.#ready(false),
      ready: (isAgain) => this.#ready(isAgain),
      lost: () => this.#handlers?.gap(),
      failed: (reason) => {
        this.#handlers?.trouble(text, reason)
        this.#lookWhetherDown(reason)
      },
    })
  }

  #publisherTo(text: string): ZmqPublisher {
    const address = parseAddress(text)
    if (address?.type !== 'tcp' || address.host === '') throw new Error('"publish" takes "host:port"')
    const publisher: ZmqPublisher = new ZmqPublisher(address, {
      open: (socket, events) =>
        this.#open('PUB', socket, 'client', {
          ...events,
          // Ignore the relay's subscription messages.
          messages: () => undefined,
          dropped: () => undefined,
          pong: (context) => publisher.confirmed(context),
        }),
      trouble: (place, reason) => this.#handlers?.trouble(place, reason),
    })
    return publisher
  }

  #subscriber(socket: Socket, side: 'client' | 'server', events: ConnectionEvents): ZmqConnection {
    const connection = this.#open('SUB', socket, side, {
      ...events,
      messages: (batch) =>
        this.#handlers?.messages(
          batch.map(([topic, body]) => ({
            topic: topic as Buffer,
            body: body as Buffer,
            id: null,
            sequence: null,
          })),
        ),
      dropped: (fault, count) => this.#handlers?.dropped(fault, count),
      pong: () => undefined,
    })
    if (this.#isPaused) connection.pause()
    return connection
  }

  #open(
    type: SocketType,
    socket: Socket,
    side: 'client' | 'server',
    handlers: ConnectionHandlers,
  ): ZmqConnection {
    const { maxBodyBytes, pingMs } = this.#options
    const mechanism = mechanismOf(this.#access, side, metadataOf(type))
    const subscription = type === 'SUB' ? this.#subscription : null
    return new ZmqConnection(
      socket,
      { type, mechanism, maxPartBytes: maxBodyBytes, pingMs, subscription },
      handlers,
    )
  }

  async #publish(topic: string, body: Buffer): Promise<void> {
    // Our readers get published messages only through the bus, so the subscription must be up.
    if (!this.#publisher || !this.#isUp) throw new NotPublished('the message bus cannot be reached', true)
    await this.#publisher.publish(topic, body)
  }

  #ready(isAgain: boolean): void {
    if (isAgain) this.#handlers?.gap()
    if (this.#isUp) return
    this.#isUp = true
    this.#handlers?.up(null)
  }

  /** Reports `down` if no connection is left. At startup it waits until every endpoint has failed once. */
  #lookWhetherDown(reason: string): void {
    if (this.#isUp === false || this.connections().up > 0) return
    if (this.#isUp === null && !this.#dialers.every(({ hasFailed }) => hasFailed)) return
    this.#isUp = false
    this.#handlers?.down(reason)
  }
}
