import { randomBytes } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { DoorHub, PlainNode } from '../hub/door.ts'
import { Access } from './access.ts'
import type { Log } from './events.ts'
import type { TopicConfig } from './flags.ts'
import { TopicHub } from './hub.ts'
import type { TopicStats } from './reader.ts'
import { describeSource, openSource } from './sources/open.ts'

/** Load balancers ask this often, and then send nobody more. */
const forewarnMs = 2000
/** Within so long all connections end: the other nodes are not to be met by all at once. */
const spreadMs = 3500
/** So long the bus may be away before others are the better ones to ask. */
const maxDownMs = 30_000
/** How long after the start clients are held off if they may need messages that the bus has yet to deliver. */
const startMs = 5000
/** At most so long nothing is heard of server-sent events; -ping may ask for less, where a proxy is less patient. */
const maxEventTickMs = 20_000
/** Estimated size of a message, used to decide how much of a stream to read at the start. */
const defaultBytes = 4096

/** The topics of one bus, and who may read and publish them: what the door has while it is served. */
export class TopicService implements DoorHub<TopicStats> {
  readonly topics: TopicHub
  readonly access: Access
  /** Tells this process from others, to clients. */
  readonly process: string
  readonly #node: PlainNode
  readonly #place: string
  readonly #begun: number
  #isLeaving = false

  private constructor(topics: TopicHub, access: Access, process: string, node: PlainNode, place: string) {
    this.topics = topics
    this.access = access
    this.process = process
    this.#node = node
    this.#place = place
    this.#begun = node.clock()
  }

  /** Begins to connect to the bus. */
  static async open(node: PlainNode, config: TopicConfig): Promise<TopicService> {
    const { clock, log, metrics, pingMs } = node
    const { keep, memoryBytes: maxBytes } = config
    const access = await Access.open(config)
    const source = await openSource(config.source, {
      ...config.files,
      maxBodyBytes: config.maxBodyBytes,
      retained: keep === 0 ? 0 : Math.ceil(maxBytes / defaultBytes),
      retainedBytes: maxBytes,
      pingMs: 10_000,
      confirmMs: 10_000,
      clock,
    })
    const process = randomBytes(6).toString('hex')
    const tickMs = { v1: pingMs, sse: Math.min(pingMs, maxEventTickMs) }
    const topics = new TopicHub({
      source,
      bodies: config,
      keep,
      maxBytes,
      process,
      tickMs,
      clock,
      log,
      metrics,
    })
    return new TopicService(topics, access, process, node, describeSource(config.source))
  }

  /** Whether the bus may still bring what came before this process was there. */
  get isStarting(): boolean {
    return this.#wasNeverUp && this.#node.clock() - this.#begun < startMs
  }

  /** Whether load balancers should send somebody here. */
  get isWell(): boolean {
    return !this.#isLeaving && !this.#wasNeverUp && this.topics.downMs <= maxDownMs
  }

  get #wasNeverUp(): boolean {
    const { downMs } = this.topics
    return downMs > 0 && downMs >= this.#node.clock() - this.#begun
  }

  stats(): TopicStats {
    return this.topics.stats()
  }

  trouble(): string | null {
    return this.topics.downMs > 0 ? 'the message bus does not answer' : null
  }

  announce(): void {
    const log: Log = this.#node.log
    log({ level: 'info', event: 'topicsServing', source: this.#place })
  }

  async forewarn(): Promise<void> {
    this.#isLeaving = true
    const { old, v1, sse } = this.stats().readers
    if (old + v1 + sse > 0) await wait(forewarnMs)
  }

  async drain(): Promise<void> {
    await this.topics.drain(spreadMs)
  }

  async close(): Promise<void> {
    await this.topics.close()
  }
}
