import type { Source, SourceOptions } from '../source.ts'
import { ReconnectingSource, type Link, type LinkHandlers } from './reconnecting-source.ts'
import { isOwn, RedisClient, RedisError } from './redis-client.ts'
import { RedisPublisher } from './redis-publisher.ts'
import { StreamReader } from './redis-stream.ts'
import type { SourceUrl } from '../../edge/network/bus-url.ts'

/** `redis:` and `rediss:`, which Valkey speaks as well: reads channels by a pattern, or a stream. */
export function openRedis(url: SourceUrl, options: SourceOptions): Source {
  const key = url.parameters.get('stream')
  const pattern = url.parameters.get('channel') ?? '*'
  const reader = key === undefined ? null : new StreamReader(key, url.path ?? '0', options)
  return new ReconnectingSource(url, options, async (endpoint, handlers) => {
    const client = await RedisClient.open(endpoint, url, options, {
      message(topic, body) {
        if (!isOwn(topic.toString('latin1'))) handlers.message({ topic, body, id: null, sequence: null })
      },
      ended: handlers.lost,
    })
    const publisher = new RedisPublisher(endpoint, url, options)
    try {
      const reading = reader
        ? await reader.read(client, handlers)
        : await readChannels(client, pattern, handlers)
      return {
        ...reading,
        publish: (topic, body) => publisher.publish(topic, body),
        async close() {
          client.close()
          publisher.close()
        },
      }
    } catch (error) {
      client.close()
      if (!(error instanceof RedisError)) throw error
      const moved = /^MOVED \d+ (\S+)/.exec(error.message)?.[1]
      throw new Error(
        moved === undefined
          ? `the message bus does not let us read there: ${error.message}`
          : `the message bus has the stream at ${moved}: the URL has to list every node of a cluster`,
        { cause: error },
      )
    }
  })
}

async function readChannels(
  client: RedisClient,
  pattern: string,
  handlers: LinkHandlers,
): Promise<Omit<Link, 'publish' | 'close'>> {
  const subscribe = () => client.ask('PSUBSCRIBE', pattern)
  await subscribe()
  return {
    stream: null,
    continues: false,
    // Unsubscribe, because Redis disconnects slow subscribers.
    pause: () => void client.ask('PUNSUBSCRIBE', pattern).catch(() => undefined),
    resume() {
      handlers.gap()
      subscribe().catch((error: Error) => handlers.lost(error.message))
    },
  }
}
