import { createHash } from 'node:crypto'
import type { Channel, ChannelModel } from 'amqplib'
import type { SourceStream } from '../source.ts'
import type { Reading, Take } from './amqp-queue.ts'
import type { LinkHandlers } from './reconnecting-source.ts'

/** Reads a RabbitMQ stream, resuming at the last offset after each reconnect. */
export class StreamReader {
  readonly #name: string
  readonly #virtualHost: string
  readonly #retained: number
  #stream: SourceStream | null = null
  /** The offset of the last message that came; null before the first. */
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
    const stream = identify(connection, this.#virtualHost, this.#name, this.#renewals)
    if (stream.tag !== this.#stream?.tag) this.#last = null
    this.#stream = stream
    const continues = this.#last !== null
    const consume = (from: number) => this.#consume(channel, from, handlers, take)
    // Request the last message again: if it arrives, nothing after it was evicted.
    if (this.#last !== null) await consume(this.#last)
    else
      await this.#findEnd(connection, handlers, (end) => {
        consume(Math.max(0, end - this.#retained)).catch((error: Error) => handlers.lost(error.message))
      })
    return { stream, continues }
  }

  /**
   * Calls `found` with an offset near the stream's end once it has a message. RabbitMQ does not report the
   * length.
   */
  async #findEnd(
    connection: ChannelModel,
    handlers: LinkHandlers,
    found: (offset: number) => void,
  ): Promise<void> {
    const channel = await connection.createChannel()
    await channel.prefetch(1)
    let isFound = false
    await channel.consume(
      this.#name,
      (message) => {
        if (isFound) return
        if (!message) return this.#renewed(handlers)
        isFound = true
        found(offsetOf(message))
        channel.close().catch(() => undefined)
      },
      { arguments: { 'x-stream-offset': 'last' } },
    )
  }

  async #consume(channel: Channel, from: number, handlers: LinkHandlers, take: Take): Promise<void> {
    let isFirst = true
    await channel.consume(
      this.#name,
      (message) => {
        if (handlers.over.aborted) return
        if (!message || offsetOf(message) < (this.#last ?? 0)) return this.#renewed(handlers)
        const offset = offsetOf(message)
        const isRepeated = isFirst && offset === this.#last
        if (isFirst && this.#last !== null && offset !== this.#last && offset !== this.#last + 1)
          handlers.gap()
        isFirst = false
        this.#last = offset
        // Offsets start at 0, and sequence numbers at 1.
        if (!isRepeated) take(message, offset + 1)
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

function offsetOf({ properties }: { properties: { headers?: Record<string, unknown> | undefined } }): number {
  return Number(properties.headers?.['x-stream-offset'])
}

/**
 * RabbitMQ does not say when a stream was created. A recreated stream should get a new name, or nodes that were absent
 * at the time take it for the old one.
 */
function identify(
  { connection }: ChannelModel,
  virtualHost: string,
  name: string,
  renewals: number,
): SourceStream {
  const cluster = connection.serverProperties['cluster_name'] ?? ''
  const whole = [cluster, virtualHost, name, ...(renewals > 0 ? [renewals] : [])]
  return { tag: createHash('sha256').update(whole.join('\n')).digest('hex').slice(0, 12) }
}
