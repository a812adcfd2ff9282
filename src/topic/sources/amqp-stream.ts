import { createHash } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { Channel, ChannelModel, ConsumeMessage } from 'amqplib'
import type { SourceStream } from '../source.ts'
import type { Reading, Take } from './amqp-queue.ts'
import { JumpCheck } from './jump-check.ts'
import type { LinkHandlers } from './reconnecting-source.ts'

/** RabbitMQ does not report that a stream is empty. It counts as empty if no message arrives in this many rounds. */
const quietRounds = 10
const quietRoundMs = 100
/** The most messages that one chunk of a stream can hold. */
const maxChunk = 65_535

type Offsets = Readonly<{ first: number; last: number }>

/** Reads a RabbitMQ stream, resuming at the last offset after each reconnect. */
export class StreamReader {
  readonly #name: string
  readonly #virtualHost: string
  readonly #retained: number
  #stream: SourceStream | null = null
  /** The offset of the last message received; null before the first. */
  #last: number | null = null
  /** How often the stream was found to have been recreated. */
  #renewals = 0

  constructor(name: string, virtualHost: string, retained: number) {
    this.#name = name
    this.#virtualHost = virtualHost
    this.#retained = retained
  }

  async read(
    connection: ChannelModel,
    channel: Channel,
    handlers: LinkHandlers,
    take: Take,
  ): Promise<Reading> {
    // An abandoned attempt must not overwrite the state of its successor.
    handlers.over.throwIfAborted()
    const tag = identify(connection, this.#virtualHost, this.#name, this.#renewals)
    const consume = (from: number) => this.#consume(connection, channel, from, handlers, take)
    if (tag === this.#stream?.tag && this.#last !== null) {
      // Request the last message again: if it arrives, nothing after it was evicted.
      await consume(this.#last)
      return { stream: this.#stream, continues: true }
    }
    this.#last = null
    const { isEmpty, found } = await this.#findEnd(connection, handlers)
    const end = isEmpty ? 0 : (await found).last + 1
    handlers.over.throwIfAborted()
    this.#stream = { tag, end }
    found
      // If the stream was empty, every message in it is new.
      .then(({ first, last }) => consume(Math.max(0, (isEmpty ? first : last) - this.#retained)))
      .catch((error: Error) => handlers.lost(error.message))
    return { stream: this.#stream, continues: false }
  }

  /**
   * RabbitMQ does not report where a stream ends, so this reads its newest chunk. `found` resolves when that has
   * arrived, or for an empty stream with its first message.
   */
  async #findEnd(
    connection: ChannelModel,
    handlers: LinkHandlers,
  ): Promise<{ isEmpty: boolean; found: Promise<Offsets> }> {
    const channel = await connection.createChannel()
    await channel.prefetch(maxChunk)
    const offsets = { first: Infinity, last: 0 }
    const { promise: begun, resolve: came } = Promise.withResolvers<void>()
    const onMessage = (message: ConsumeMessage | null): void => {
      if (!message) return this.#renewed(handlers)
      offsets.last = offsetOf(message)
      offsets.first = Math.min(offsets.first, offsets.last)
      came()
    }
    const readNewest = () =>
      channel.consume(this.#name, onMessage, { arguments: { 'x-stream-offset': 'last' } })
    const { consumerTag } = await readNewest()
    const isEmpty = await staysQuiet(channel, begun)
    // RabbitMQ may start a consumer after the first chunk if that is written at the same moment. A second one gets it.
    if (isEmpty) await readNewest()
    const found = begun.then(async () => {
      // A chunk is sent as a whole, so all of it arrives before this answer.
      await channel.cancel(consumerTag)
      channel.close().catch(() => undefined)
      return offsets
    })
    // The caller may have given up by then.
    found.catch(() => undefined)
    return { isEmpty, found }
  }

  /** The offset of the oldest message of a stream that is not empty. */
  async #findOldest(connection: ChannelModel): Promise<number> {
    const channel = await connection.createChannel()
    await channel.prefetch(1)
    const offset = await new Promise<number>((resolve, reject) => {
      const from = { arguments: { 'x-stream-offset': 'first' } }
      channel.consume(this.#name, (message) => message && resolve(offsetOf(message)), from).catch(reject)
    })
    channel.close().catch(() => undefined)
    return offset
  }

  async #consume(
    connection: ChannelModel,
    channel: Channel,
    from: number,
    handlers: LinkHandlers,
    take: Take,
  ): Promise<void> {
    // Offsets also jump where other consumers have stored their own offsets in the stream.
    const jumps = new JumpCheck(handlers, () => this.#findOldest(connection))
    let previous = this.#last
    /** How many offsets may be skipped without querying the broker. */
    let slack = 0
    await channel.consume(
      this.#name,
      (message) => {
        if (handlers.over.aborted) return
        if (!message || offsetOf(message) < (previous ?? 0)) return this.#renewed(handlers)
        const offset = offsetOf(message)
        const isJump = previous !== null && offset > previous + 1 + slack
        // RabbitMQ may use the first offset of a segment itself. An open reader loses only whole segments.
        slack = 1
        if (offset === previous) return
        const next = (previous ?? 0) + 1
        previous = offset
        jumps.take(isJump ? next : null, () => {
          if (handlers.over.aborted) return
          this.#last = offset
          // Offsets start at 0, and sequence numbers at 1.
          take(message, offset + 1)
          if (offset + 1 >= (this.#stream?.end ?? 0)) handlers.caughtUp()
        })
      },
      { arguments: { 'x-stream-offset': from } },
    )
  }

  /**
   * Handles a deleted or recreated stream. Its offsets are reused, so it gets a new tag and readers see a
   * gap.
   */
  #renewed(handlers: LinkHandlers): void {
    if (handlers.over.aborted) return
    this.#renewals++
    handlers.lost('the message bus has removed the stream')
  }
}

/**
 * Whether a consumer on `channel` receives nothing although the broker responds. A timeout alone would not do: if the
 * broker, the network or the process stalled, everything in the stream would be mistaken for new messages.
 */
async function staysQuiet(channel: Channel, begun: Promise<void>): Promise<boolean> {
  const round = async (): Promise<true> => {
    await wait(quietRoundMs, undefined, { ref: false })
    // This changes nothing; only its response is needed.
    await channel.prefetch(maxChunk)
    return true
  }
  for (let n = 0; n < quietRounds; n++) if (!(await Promise.race([begun, round()]))) return false
  return true
}

function offsetOf({ properties }: { properties: { headers?: Record<string, unknown> | undefined } }): number {
  return Number(properties.headers?.['x-stream-offset'])
}

/**
 * RabbitMQ does not say when a stream was created. A recreated stream should get a new name, or nodes that were absent
 * at the time mistake it for the old one.
 */
function identify({ connection }: ChannelModel, virtualHost: string, name: string, renewals: number): string {
  const cluster = connection.serverProperties['cluster_name'] ?? ''
  const whole = [cluster, virtualHost, name, ...(renewals > 0 ? [renewals] : [])]
  return createHash('sha256').update(whole.join('\n')).digest('hex').slice(0, 12)
}
