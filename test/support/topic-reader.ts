import { WebSocket } from 'ws'
import { until } from './until.ts'
import { Random, seed } from './random.ts'

const random = new Random(seed)

type Frame = {
  type: string
  cursor?: string
  topic?: string
  body?: unknown
  msg?: string
  id?: string
  data?: { id?: string; node?: string; cursor?: string; replay?: string }
}

/**
 * A `plenum.v1` topic client that reconnects with its cursor whenever its connection closes, and records
 * everything it receives.
 */
export class TopicReader {
  readonly bodies: unknown[] = []
  /** The replay status from each subscription's `ack`. */
  readonly replays: string[] = []
  /** The nodes that it has connected to, in order. */
  readonly nodes: string[] = []
  readonly #address: string
  readonly #options: { ca?: Buffer; localAddress?: string }
  readonly #topics: readonly string[]
  #ws: WebSocket | null = null
  #cursor: string | null = null
  #isClosed = false
  #published = 0
  readonly #answered = new Map<string, (error: string | null) => void>()

  constructor(
    address: string,
    topics: readonly string[],
    options: { ca?: Buffer; localAddress?: string } = {},
  ) {
    this.#address = address
    this.#topics = topics
    this.#options = options
    this.#connect()
  }

  /** Resolves once the reader is subscribed and can receive messages. */
  async joined(times = 1): Promise<this> {
    await until(`a reader has entered ${times} times`, () => this.replays.length >= times, 20_000)
    return this
  }

  /** Resolves when the bus has accepted the message. */
  async publish(topic: string, body: unknown): Promise<void> {
    const id = `p${++this.#published}`
    const error = await new Promise<string | null>((resolve) => {
      this.#answered.set(id, resolve)
      this.#ws?.send(JSON.stringify({ type: 'publish', id, topic, body }))
    })
    if (error !== null) throw new Error(error)
  }

  close(): void {
    this.#isClosed = true
    this.#ws?.terminate()
  }

  #connect(): void {
    const ws = new WebSocket(this.#address, 'plenum.v1', this.#options)
    this.#ws = ws
    // An open socket must not keep the test process alive.
    ws.on('upgrade', (response) => response.socket.unref())
    ws.on('open', () => {
      const after = this.#cursor === null ? {} : { after: this.#cursor }
      ws.send(JSON.stringify({ type: 'subscribe', id: 'all', topics: this.#topics, ...after }))
    })
    ws.on('message', (data: Buffer) => this.#heard(JSON.parse(data.toString()) as Frame))
    ws.on('error', () => undefined)
    ws.on('close', () => {
      if (!this.#isClosed) setTimeout(() => this.#connect(), 50 + random.below(200)).unref()
    })
  }

  #heard({ type, cursor, body, msg = '', id = '', data = {} }: Frame): void {
    if (cursor !== undefined) this.#cursor = cursor
    if (type === 'message') this.bodies.push(body)
    if (type === 'welcome') {
      this.nodes.push(data.node ?? '')
      this.#cursor ??= data.cursor ?? null
    }
    if (type === 'ack' && data.replay !== undefined) this.replays.push(data.replay)
    const answered = type === 'ack' ? data.id : id
    if (type === 'ack' || type === 'error') this.#answered.get(answered ?? '')?.(type === 'ack' ? null : msg)
  }
}
