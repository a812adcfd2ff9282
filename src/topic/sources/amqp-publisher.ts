import { randomUUID } from 'node:crypto'
import type { ChannelModel, ConfirmChannel } from 'amqplib'
import { tryJson } from '../../edge/text/json.ts'
import { NotPublished } from '../source.ts'
import { PublishingConnection, PublishingQueue } from './publishing.ts'

/** Why the broker closes a channel for a publication, by its reply code. */
const refusals: Readonly<Record<number, string>> = {
  403: 'the message bus does not let us publish there',
  404: 'the message bus has no such exchange',
  406: 'the message is too large for the message bus',
}

/** `refusal` says why the broker has closed the channel. Publish callbacks are not given the reason. */
type Outlet = { channel: ConfirmChannel; refusal: string | undefined; close: () => void }

/** Publishes on a confirm channel. */
export class AmqpPublisher {
  readonly #exchange: string
  readonly #connection: PublishingConnection<ChannelModel>
  readonly #outlet: PublishingConnection<Outlet>
  readonly #queue: PublishingQueue

  constructor(open: () => Promise<ChannelModel>, exchange: string, confirmMs: number) {
    this.#exchange = exchange
    this.#queue = new PublishingQueue(confirmMs)
    this.#connection = new PublishingConnection(async (ended) =>
      (await open()).on('error', () => undefined).on('close', ended),
    )
    this.#outlet = new PublishingConnection(async (ended) => {
      const channel = await (await this.#connection.get()).createConfirmChannel()
      const outlet: Outlet = { channel, refusal: undefined, close: () => this.#connection.close() }
      channel.on('error', ({ code = 0 }: Error & { code?: number }) => (outlet.refusal = refusals[code]))
      channel.on('close', ended)
      return outlet
    })
  }

  /** Resolves when the broker has accepted the message. */
  async publish(topic: string, body: Buffer): Promise<void> {
    if (Buffer.byteLength(topic) > 255)
      throw new NotPublished('the topic is too long: AMQP takes 255 bytes', false)
    const properties = { contentType: contentTypeOf(body), messageId: randomUUID(), persistent: true }
    await this.#queue.add(topic, body.length, async (isAlone) => {
      const outlet = await this.#outlet.get()
      await new Promise<void>((resolve, reject) =>
        outlet.channel.publish(this.#exchange, topic, body, properties, (error: unknown) => {
          if (!error) resolve()
          else reject(isAlone && outlet.refusal ? new NotPublished(outlet.refusal, false) : error)
        }),
      )
    })
  }

  close(): void {
    this.#connection.close()
  }
}

/** With `-topic-body text`, a body need not be JSON. */
function contentTypeOf(body: Buffer): string {
  return tryJson(body.toString()) === undefined ? 'text/plain' : 'application/json'
}
