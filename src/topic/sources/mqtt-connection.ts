import { randomBytes } from 'node:crypto'
import type { SourceOptions } from '../source.ts'
import { openBrokerSocket } from './broker-socket.ts'
import {
  kind,
  packet,
  type Packet,
  PacketReader,
  questionOf,
  receiveMaximumOf,
  twoBytes,
} from './mqtt-packets.ts'
import type { Endpoint, SourceUrl } from '../../edge/network/bus-url.ts'

/** The allowance for topic and headers, in bytes. */
const aroundBody = 66_000

/** The protocol levels of MQTT 3.1.1 and MQTT 5. */
export type Level = 4 | 5

export type MqttHandlers = Readonly<{
  published(packet: Packet, connection: MqttConnection): void
  ended(reason: string): void
}>

/** One authenticated connection to an MQTT broker. */
export class MqttConnection {
  readonly level: Level
  /** How many publications the broker allows to be unconfirmed. */
  receiveMaximum = Infinity
  /** Requests that await an answer, by packet type and id. */
  readonly #waiting = new Map<string, { resolve: (packet: Packet) => void; reject: (error: Error) => void }>()
  #write: (data: Buffer) => void = () => undefined
  #destroy: () => void = () => undefined
  #asked = 0
  #end: string | null = null

  private constructor(level: Level) {
    this.level = level
  }

  /** @throws Error with a readable message, without the password */
  static async open(
    endpoint: Endpoint,
    url: SourceUrl,
    options: SourceOptions & { level: Level },
    handlers: MqttHandlers,
  ): Promise<MqttConnection> {
    const connection = new MqttConnection(options.level)
    const reader = new PacketReader(options.maxBodyBytes + aroundBody)
    let isSignedIn = false
    const socket = await openBrokerSocket(endpoint, url.scheme === 'mqtts', options, {
      data(chunk) {
        for (const incoming of reader.read(chunk))
          if (incoming.kind === kind.publish) handlers.published(incoming, connection)
          else connection.#answered(incoming)
      },
      ended(reason) {
        connection.#end = reason
        for (const { reject } of connection.#waiting.values()) reject(new Error(reason))
        connection.#waiting.clear()
        if (isSignedIn) handlers.ended(reason)
      },
      ping: () => connection.#write(packet(kind.ping)),
    })
    connection.#write = (data) => {
      if (socket.writable) socket.write(data)
    }
    connection.#destroy = () => socket.destroy()
    try {
      await connection.#signIn(url, options.pingMs)
    } catch (error) {
      socket.destroy()
      throw error
    }
    isSignedIn = true
    return connection
  }

  /** Sends a request with a new packet identifier, and resolves with its acknowledgement. */
  ask(what: typeof kind.subscribe | typeof kind.unsubscribe, ...parts: (string | Buffer)[]): Promise<Packet> {
    const id = this.#nextId()
    return this.#send(packet(what, twoBytes(id), ...parts), (what & 0xf0) + 0x10, id)
  }

  /** Publishes at QoS 1. Resolves with the broker's reason code, which is always 0 in MQTT 3.1.1. */
  async publish(topic: string, body: Buffer): Promise<number> {
    const id = this.#nextId()
    const data = packet(kind.publish | 0x02, topic, twoBytes(id), ...this.#noProperties, body)
    return (await this.#send(data, kind.publishAck, id)).body?.[2] ?? 0
  }

  acknowledge(id: Buffer): void {
    this.#write(packet(kind.publishAck, id))
  }

  close(): void {
    this.#write(packet(kind.disconnect))
    this.#destroy()
  }

  get #noProperties(): Buffer[] {
    return this.level === 5 ? [Buffer.alloc(1)] : []
  }

  async #signIn({ user, password }: SourceUrl, pingMs: number): Promise<void> {
    const seconds = Math.min(0xffff, Math.ceil((3 * pingMs) / 1000))
    const flags = 0x02 | (user === null ? 0 : 0x80) | (password === null || user === null ? 0 : 0x40)
    const data = packet(
      kind.connect,
      'MQTT',
      Buffer.from([this.level, flags]),
      twoBytes(seconds),
      ...this.#noProperties,
      `plenum${randomBytes(8).toString('hex')}`,
      ...(user === null ? [] : [user]),
      ...(user === null || password === null ? [] : [password]),
    )
    const { body } = await this.#send(data, kind.connectAck, 0)
    const code = body?.[1]
    if (code === 4 || code === 5) throw new Error('the message bus refuses the user or the password')
    if (!body || code !== 0) throw new Error(`the message bus refuses us (code ${code} of MQTT)`)
    if (this.level === 5) this.receiveMaximum = receiveMaximumOf(body)
  }

  #nextId(): number {
    this.#asked = (this.#asked % 0xffff) + 1
    return this.#asked
  }

  /** Writes a packet, and resolves with the answer of this type and id. */
  #send(data: Buffer, answer: number, id: number): Promise<Packet> {
    return new Promise((resolve, reject) => {
      if (this.#end !== null) return reject(new Error(this.#end))
      this.#waiting.set(`${answer} ${id}`, { resolve, reject })
      this.#write(data)
    })
  }

  #answered(incoming: Packet): void {
    const name = `${incoming.kind} ${questionOf(incoming)}`
    this.#waiting.get(name)?.resolve(incoming)
    this.#waiting.delete(name)
  }
}
