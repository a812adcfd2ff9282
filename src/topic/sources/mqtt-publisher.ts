import { NotPublished, type SourceOptions } from '../source.ts'
import { type Level, MqttConnection } from './mqtt-connection.ts'
import { PublishingConnection, PublishingQueue } from './publishing.ts'
import type { Endpoint, SourceUrl } from '../../edge/network/bus-url.ts'

/** MQTT 5's reason codes from this one on are failures. */
const firstFailure = 0x80
/** The failures that a retry does not mend. */
const refusals: Readonly<Record<number, string>> = {
  0x87: 'the message bus does not let us publish there',
  0x90: 'MQTT has no such topics',
  0x95: 'the message is too large for the message bus',
  0x99: 'the message bus does not take such a body',
}

/** Publishes at QoS 1, in MQTT 5 if the broker speaks it: in 3.1.1 it acknowledges even what it discards. */
export class MqttPublisher {
  readonly #connection: PublishingConnection<MqttConnection>
  readonly #queue: PublishingQueue

  constructor(endpoint: Endpoint, url: SourceUrl, options: SourceOptions) {
    this.#queue = new PublishingQueue(options.confirmMs)
    this.#connection = new PublishingConnection(async (ended) => {
      const open = (level: Level): Promise<MqttConnection> =>
        MqttConnection.open(endpoint, url, { ...options, level }, { published: () => undefined, ended })
      // An older broker answers with an error, or just closes the connection.
      const connection = await open(5).catch(() => open(4))
      this.#queue.maxUnconfirmed = connection.receiveMaximum
      return connection
    })
  }

  async publish(topic: string, body: Buffer): Promise<void> {
    if (topic === '' || /[+#\0]/.test(topic)) throw new NotPublished('MQTT has no such topics', false)
    // Some $ topics control the broker, and a wildcard subscription does not receive them.
    if (topic.startsWith('$')) throw new NotPublished('the message bus has such topics for itself', false)
    await this.#queue.add(topic, body.length, async (isAlone) => {
      const code = isAlone
        ? await this.#sendAlone(topic, body)
        : await (await this.#connection.get()).publish(topic, body)
      if (code < firstFailure) return
      const refusal = refusals[code]
      throw new NotPublished(
        refusal ?? `the message bus refuses the message (code ${code} of MQTT)`,
        !refusal,
      )
    })
  }

  close(): void {
    this.#connection.close()
  }

  /** A connection can end by chance. If it ends twice while the broker lets us in, the message is the cause. */
  async #sendAlone(topic: string, body: Buffer): Promise<number> {
    for (let tries = 0; ; tries++) {
      const connection = await this.#connection.get()
      if (tries === 2)
        throw new NotPublished('the message bus does not take this topic, or a message of this size', false)
      const code = await connection.publish(topic, body).catch(() => null)
      if (code !== null) return code
    }
  }
}
