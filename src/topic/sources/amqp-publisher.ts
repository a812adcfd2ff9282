import { randomUUID } from 'node:crypto'
import type { ChannelModel, ConfirmChannel } from 'amqplib'
import { NotPublished } from '../source.ts'

/** Publishes on a dedicated confirm channel, opened on first use. */
export class AmqpPublisher {
  readonly #connection: ChannelModel
  readonly #exchange: string
  #channel: Promise<ConfirmChannel> | null = null
  /** Why the broker last closed the channel. Publish callbacks are not given the reason. */
  #refusal: string | null = null

  constructor(connection: ChannelModel, exchange: string) {
    this.#connection = connection
    this.#exchange = exchange
  }

  /** Resolves when the broker has accepted the message. */
  async publish(topic: string, body: Buffer): Promise<void> {
    if (Buffer.byteLength(topic) > 255)
      throw new NotPublished('the topic is too long: AMQP takes 255 bytes', false)
    const channel = await (this.#channel ??= this.#open())
    const properties = { contentType: 'application/json', messageId: randomUUID(), persistent: true }
    await new Promise<void>((resolve, reject) =>
      channel.publish(this.#exchange, topic, body, properties, (error: unknown) => {
        if (!error) resolve()
        else reject(this.#refusal === null ? error : new NotPublished(this.#refusal, false))
      }),
    )
  }

  async #open(): Promise<ConfirmChannel> {
    this.#refusal = null
    const channel = await this.#connection.createConfirmChannel()
    channel.on('error', ({ code }: Error & { code?: number }) => {
      if (code === 403) this.#refusal = 'the message bus does not let us publish there'
      if (code === 404) this.#refusal = 'the message bus has no such exchange'
    })
    channel.on('close', () => (this.#channel = null))
    return channel
  }
}
