import { randomBytes } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import { LogThrottle, refusalEveryMs } from '../edge/log/log-throttle.ts'
import type { DoorHub, PlainNode } from '../hub/door.ts'
import { Access } from './access.ts'
import type { Log } from './events.ts'
import type { TopicConfig } from './flags.ts'
import { TopicHub } from './hub.ts'
import type { TopicStats } from './reader.ts'
import { describeSource, openSource } from './sources/open.ts'

/** Time for load balancers to see the failing health check and stop sending clients. */
const forewarnMs = 2000
/** Disconnects are spread over this time, so that clients do not hit the other nodes all at once. */
const spreadMs = 3500
/** How long the bus may be down before the health check fails. */
const maxDownMs = 30_000
/** How long after the start clients are held off while the bus has not answered yet. */
const startMs = 5000
/** Maximum tick interval for server-sent events. -ping can lower it for proxies with shorter timeouts. */
const maxEventTickMs = 20_000
/** Estimated size of a message, used to decide how much of a stream to read at the start. */
const defaultBytes = 4096

/** The running topic door: one bus's topics and their access control. */
export class TopicService implements DoorHub<TopicStats> {
  readonly topics: TopicHub
  readonly access: Access
  /** This process's id, as shown to clients. */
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
    const access = await Access.open(config, refusalLogger(node))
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

  /** Whether the bus may still deliver messages from before this process started. */
  get isStarting(): boolean {
    return this.topics.awaitsBackfill || (!this.topics.wasUp && this.#node.clock() - this.#begun < startMs)
  }

  /** Whether load balancers should send clients here. */
  get isWell(): boolean {
    const { awaitsBackfill, downMs, wasUp } = this.topics
    return !this.#isLeaving && wasUp && !awaitsBackfill && downMs <= maxDownMs
  }

  stats(): TopicStats {
    return this.topics.stats()
  }

  trouble(): string | null {
    const { downMs, downReason } = this.topics
    // Only a refusal is quoted. The errors of the network and of libraries are in the log.
    if (
      downReason !== null &&
      /^the message bus (?:refuses|has(?! closed)|keeps|does not let) /.test(downReason)
    )
      return downReason
    if (downMs > 0) return 'the message bus does not answer'
    return this.topics.awaitsBackfill ? 'the messages that the bus retains are being read' : null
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

/** Logs why tokens are refused: each reason occasionally, because refused clients retry forever. */
function refusalLogger(node: PlainNode): (reason: string) => void {
  const log: Log = node.log
  const throttles = new Map<string, LogThrottle>()
  return (reason) => {
    const throttle = throttles.get(reason) ?? new LogThrottle(refusalEveryMs, node.clock)
    throttles.set(reason, throttle)
    const count = throttle.record()
    if (count !== null) log({ level: 'info', event: 'topicTokenRefused', reason, count })
  }
}
