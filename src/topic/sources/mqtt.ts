import type { Source, SourceOptions } from '../source.ts'
import { MqttConnection } from './mqtt-connection.ts'
import { kind, readPublish } from './mqtt-packets.ts'
import { MqttPublisher } from './mqtt-publisher.ts'
import { ReconnectingSource } from './reconnecting-source.ts'
import type { SourceUrl } from '../../edge/network/bus-url.ts'

/**
 * `mqtt:` and `mqtts:`: subscribes to a filter at QoS 0 and publishes at QoS 1. Topics keep their `/`. If we
 * are too slow, the broker drops messages silently.
 */
export function openMqtt(url: SourceUrl, options: SourceOptions): Source {
  const filter = url.parameters.get('filter') ?? '#'
  return new ReconnectingSource(url, options, async (endpoint, handlers) => {
    const connection = await MqttConnection.open(
      endpoint,
      url,
      { ...options, level: 4 },
      {
        published({ flags, body }, connection) {
          // Ignore retained messages, which the broker repeats on every subscription.
          if (flags & 0x01) return
          if (!body) return handlers.dropped('large')
          const { topic, payload, id } = readPublish(flags, body)
          if (id) connection.acknowledge(id)
          handlers.message({ topic, body: payload, id: null, sequence: null })
        },
        ended: handlers.lost,
      },
    )
    const subscribe = async (): Promise<void> => {
      const { body } = await connection.ask(kind.subscribe, filter, Buffer.from([0]))
      if (body?.[2] === 0x80) throw new Error('the message bus does not let us read there')
    }
    await subscribe().catch((error: unknown) => {
      connection.close()
      throw error
    })
    const publisher = new MqttPublisher(endpoint, url, options)
    return {
      stream: null,
      continues: false,
      // Unsubscribe, because the broker would silently drop what we do not read.
      pause: () => void connection.ask(kind.unsubscribe, filter).catch(() => undefined),
      resume() {
        handlers.gap()
        subscribe().catch((error: Error) => handlers.lost(error.message))
      },
      publish: (topic, body) => publisher.publish(topic, body),
      async close() {
        connection.close()
        publisher.close()
      },
    }
  })
}
