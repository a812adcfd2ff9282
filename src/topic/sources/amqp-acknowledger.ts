import type { Channel, ConsumeMessage } from 'amqplib'

/** Limit of unacknowledged messages. They are buffered in this process, whatever their size. */
export const prefetch = 250
/** RabbitMQ closes a channel whose messages stay unacknowledged for long, so a quiet topic cannot wait for a full batch. */
const maxDelayMs = 100

/** Acknowledges a channel's messages in batches: an acknowledgement costs more than reading several messages. */
export class Acknowledger {
  readonly #channel: Channel
  #lastReceived: ConsumeMessage | null = null
  #lastTaken: ConsumeMessage | null = null
  /** The newest acknowledged delivery tag. The broker numbers a channel's deliveries from 1. */
  #acknowledged = 0
  #timer: NodeJS.Timeout | undefined

  constructor(channel: Channel) {
    this.#channel = channel
  }

  received(message: ConsumeMessage): void {
    this.#lastReceived = message
  }

  /** The hub has every message received so far. */
  taken(): void {
    this.#lastTaken = this.#lastReceived
    const owed = (this.#lastTaken?.fields.deliveryTag ?? 0) - this.#acknowledged
    if (owed >= prefetch / 2) this.#acknowledge()
    else if (owed > 0) this.#timer ??= setTimeout(() => this.#acknowledge(), maxDelayMs).unref()
  }

  #acknowledge(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    if (!this.#lastTaken) return
    this.#acknowledged = this.#lastTaken.fields.deliveryTag
    try {
      this.#channel.ack(this.#lastTaken, true)
    } catch {
      // The channel is closed, and the queue with it.
    }
  }
}
