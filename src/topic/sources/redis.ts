import { NotPublished, type Source, type SourceOptions } from '../source.ts'
import { ReconnectingSource, type Link, type LinkHandlers } from './reconnecting-source.ts'
import { RedisClient } from './redis-client.ts'
import { StreamReader } from './redis-stream.ts'
import type { SourceUrl } from '../../edge/bus-url.ts'

/** Whether a channel is reserved for keyspace notifications or Sentinel. */
const isOwn = (channel: string): boolean => /^__(?:key|sentinel__:)/.test(channel)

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
    // Publishing needs its own connection: one that is reading accepts no other commands.
    let publishing: Promise<RedisClient> | null = null
    const forget = (): void => void (publishing = null)
    const publish: Link['publish'] = async (topic, body) => {
      if (key === undefined && isOwn(topic))
        throw new NotPublished('the message bus has such topics for itself', false)
      publishing ??= RedisClient.open(endpoint, url, options, { message: () => undefined, ended: forget })
      const publisher = await publishing.catch((error: unknown) => {
        forget()
        throw error
      })
      const command =
        key === undefined ? ['PUBLISH', topic, body] : ['XADD', key, '*', 'topic', topic, 'body', body]
      await publisher.ask(...command).catch((error: Error) => {
        if (!error.message.startsWith('NOPERM')) throw error
        throw new NotPublished('the message bus does not let us publish there', false)
      })
    }
    try {
      const reading = reader
        ? await reader.read(client, handlers)
        : await readChannels(client, pattern, handlers)
      return {
        ...reading,
        publish,
        async close() {
          client.close()
          publishing?.then(
            (publisher) => publisher.close(),
            () => undefined,
          )
        },
      }
    } catch (error) {
      client.close()
      throw error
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
