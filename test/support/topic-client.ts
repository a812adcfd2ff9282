import { WebSocket } from 'ws'
import type { Target } from './meeting-client.ts'
import { until } from './until.ts'

/** A frame of the topic door. Moksha clients get only `topic` and `body`. */
export type TopicFrame = {
  type?: string
  topic?: string
  body?: unknown
  cursor?: string
  msg?: string
  id?: string
  again?: true
  data?: {
    id?: string
    topics?: string[]
    prefixes?: string[]
    replay?: string
    cursor?: string
    state?: string
    source?: string
    token?: boolean
  }
}

/** A topic client. It speaks Moksha's protocol, or `plenum.v1` if it has a subprotocol. */
export class TopicClient {
  readonly ws: WebSocket
  readonly texts: string[] = []
  readonly frames: TopicFrame[] = []
  closeCode: number | null = null
  #lastId = 0

  constructor(target: Target, { path = '/', protocol = null as string | null, headers = {} } = {}) {
    this.ws = new WebSocket(target.socketUrl(path), protocol === null ? [] : [protocol], {
      headers,
      ca: target.certificate,
    })
    // An open socket must not keep the test process alive.
    this.ws.on('upgrade', (response) => response.socket.unref())
    this.ws.on('message', (data: Buffer) => {
      const text = data.toString()
      this.texts.push(text)
      this.frames.push(JSON.parse(text) as TopicFrame)
    })
    this.ws.on('error', () => {})
    this.ws.on('close', (code) => (this.closeCode = code))
  }

  static async old(target: Target, ...patterns: string[]): Promise<TopicClient> {
    const client = await new TopicClient(target).opened()
    for (const pattern of patterns) client.say('__topic_subscribe__', pattern)
    await client.isHeard()
    return client
  }

  static async v1(target: Target, path = '/ws/topics'): Promise<TopicClient> {
    const client = await new TopicClient(target, { path, protocol: 'plenum.v1' }).opened()
    await until('it is welcomed', () => client.frames.length > 0)
    return client
  }

  get messages(): TopicFrame[] {
    return this.frames.filter(({ type, topic }) => topic !== undefined && (type ?? 'message') === 'message')
  }

  get bodies(): unknown[] {
    return this.messages.map(({ body }) => body)
  }

  async opened(): Promise<this> {
    await until('it is let in', () => this.ws.readyState === WebSocket.OPEN)
    return this
  }

  /** Subscribes or publishes as Moksha clients do. */
  say(topic: unknown, body: unknown): void {
    this.ws.send(JSON.stringify({ topic, body }))
  }

  /** Resolves when the server has read everything sent so far, relying on pings being answered in order. */
  async isHeard(): Promise<void> {
    let isHeard = false
    this.ws.once('pong', () => (isHeard = true))
    this.ws.ping()
    await until('the server answers', () => isHeard)
  }

  /** Sends a `plenum.v1` command, and returns its answer. */
  async ask(command: object): Promise<TopicFrame> {
    const id = String(++this.#lastId)
    this.ws.send(JSON.stringify({ ...command, id }))
    const find = (): TopicFrame | undefined =>
      this.frames.find((frame) => (frame.data?.id ?? frame.id) === id)
    await until(`${JSON.stringify(command)} is answered`, () => find() !== undefined)
    return find() as TopicFrame
  }

  /** Waits until this body has been received. */
  async hears(body: unknown): Promise<TopicFrame> {
    const find = () => this.messages.findLast((message) => message.body === body)
    await until(`it hears ${JSON.stringify(body)}`, () => find() !== undefined)
    return find() as TopicFrame
  }

  async ended(): Promise<number | null> {
    await until('its connection ends', () => this.closeCode !== null)
    return this.closeCode
  }

  leave(): void {
    this.ws.terminate()
  }
}
