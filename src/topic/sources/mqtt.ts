import { randomBytes } from 'node:crypto'
import { NotPublished, type Source, type SourceOptions } from '../source.ts'
import { openBrokerSocket } from './broker-socket.ts'
import { ReconnectingSource, type Link, type LinkHandlers } from './reconnecting-source.ts'
import { kind, packet, type Packet, PacketReader, questionOf, readPublish, twoBytes } from './mqtt-packets.ts'
import type { Endpoint, SourceUrl } from '../../edge/bus-url.ts'

/** The allowance for topic and headers, in bytes. */
const aroundBody = 66_000

/**
 * `mqtt:` and `mqtts:`: subscribes to a filter at QoS 0 and publishes at QoS 1. Topics keep their `/`. If we
 * are too slow, the broker drops messages silently.
 */
export function openMqtt(url: SourceUrl, options: SourceOptions): Source {
  return new ReconnectingSource(url, options, async (endpoint, handlers) => {
    const connection = new MqttConnection(url, options, handlers)
    try {
      return await connection.open(endpoint)
    } catch (error) {
      connection.end()
      throw error
    }
  })
}

class MqttConnection {
  readonly #url: SourceUrl
  readonly #options: SourceOptions
  readonly #handlers: LinkHandlers
  readonly #reader: PacketReader
  readonly #filter: string
  /** Requests that await an answer, by packet type and id. */
  readonly #waiting = new Map<string, { resolve: (packet: Packet) => void; reject: (error: Error) => void }>()
  #write: (data: Buffer) => void = () => undefined
  #destroy: () => void = () => undefined
  #asked = 0

  constructor(url: SourceUrl, options: SourceOptions, handlers: LinkHandlers) {
    this.#url = url
    this.#options = options
    this.#handlers = handlers
    this.#reader = new PacketReader(options.maxBodyBytes + aroundBody)
    this.#filter = url.parameters.get('filter') ?? '#'
  }

  async open(endpoint: Endpoint): Promise<Link> {
    const socket = await openBrokerSocket(endpoint, this.#url.scheme === 'mqtts', this.#options, {
      data: (chunk) => this.#hear(chunk),
      ended: (reason) => this.#ended(reason),
      ping: () => this.#write(packet(kind.ping)),
    })
    this.#write = (data) => void (socket.writable && socket.write(data))
    this.#destroy = () => socket.destroy()
    await this.#signIn()
    await this.#subscribe()
    return {
      stream: null,
      continues: false,
      // Unsubscribe, because the broker would silently drop what we do not read.
      pause: () => void this.#ask(kind.unsubscribe, this.#filter).catch(() => undefined),
      resume: () => {
        this.#handlers.gap()
        this.#subscribe().catch((error: Error) => this.#handlers.lost(error.message))
      },
      publish: (topic, body) => this.#publish(topic, body),
      close: async () => {
        this.#write(packet(kind.disconnect))
        this.end()
      },
    }
  }

  end(): void {
    this.#destroy()
  }

  async #signIn(): Promise<void> {
    const { user, password } = this.#url
    const seconds = Math.min(0xffff, Math.ceil((3 * this.#options.pingMs) / 1000))
    const flags = 0x02 | (user === null ? 0 : 0x80) | (password === null || user === null ? 0 : 0x40)
    const answer = this.#answer(kind.connectAck, 0)
    this.#write(
      packet(
        kind.connect,
        'MQTT',
        Buffer.from([4, flags]),
        twoBytes(seconds),
        `plenum${randomBytes(8).toString('hex')}`,
        ...(user === null ? [] : [user]),
        ...(user === null || password === null ? [] : [password]),
      ),
    )
    const code = (await answer).body?.[1]
    if (code === 4 || code === 5) throw new Error('the message bus refuses the user or the password')
    if (code !== 0) throw new Error(`the message bus refuses us (code ${code} of MQTT)`)
  }

  async #subscribe(): Promise<void> {
    const { body } = await this.#ask(kind.subscribe, this.#filter, Buffer.from([0]))
    if (body?.[2] === 0x80) throw new Error('the message bus does not let us read there')
  }

  async #publish(topic: string, body: Buffer): Promise<void> {
    // The broker would end the connection.
    if (topic === '' || /[+#\0]/.test(topic)) throw new NotPublished('MQTT has no such topics', false)
    // Some $ topics control the broker, and a wildcard subscription does not receive them.
    if (topic.startsWith('$')) throw new NotPublished('the message bus has such topics for itself', false)
    const id = this.#nextId()
    const answer = this.#answer(kind.publishAck, id)
    this.#write(packet(kind.publish | 0x02, topic, twoBytes(id), body))
    await answer
  }

  /** Sends a request with a new packet identifier, and resolves with its acknowledgement. */
  #ask(
    what: typeof kind.subscribe | typeof kind.unsubscribe,
    ...parts: (string | Buffer)[]
  ): Promise<Packet> {
    const id = this.#nextId()
    const answer = this.#answer((what & 0xf0) + 0x10, id)
    this.#write(packet(what, twoBytes(id), ...parts))
    return answer
  }

  #nextId(): number {
    this.#asked = (this.#asked % 0xffff) + 1
    return this.#asked
  }

  #answer(of: number, id: number): Promise<Packet> {
    return new Promise((resolve, reject) => this.#waiting.set(`${of} ${id}`, { resolve, reject }))
  }

  #hear(chunk: Buffer): void {
    for (const packet of this.#reader.read(chunk)) this.#take(packet)
  }

  #take(incoming: Packet): void {
    const { flags, body } = incoming
    if (incoming.kind !== kind.publish) {
      const name = `${incoming.kind} ${questionOf(incoming)}`
      this.#waiting.get(name)?.resolve(incoming)
      this.#waiting.delete(name)
      return
    }
    // Ignore retained messages, which the broker repeats on every subscription.
    if (flags & 0x01) return
    if (!body) return this.#handlers.dropped('large')
    const { topic, payload, id } = readPublish(flags, body)
    if (id) this.#write(packet(kind.publishAck, id))
    this.#handlers.message({ topic, body: payload, id: null, sequence: null })
  }

  #ended(reason: string): void {
    for (const { reject } of this.#waiting.values()) reject(new Error(reason))
    this.#waiting.clear()
    this.#handlers.lost(reason)
  }
}
