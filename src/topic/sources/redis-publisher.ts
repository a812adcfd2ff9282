import { NotPublished, type SourceOptions } from '../source.ts'
import { PublishingConnection } from './publishing.ts'
import { isOwn, RedisClient, RedisError } from './redis-client.ts'
import type { Endpoint, SourceUrl } from '../../edge/network/bus-url.ts'

const noPrimary = 'the message bus has no primary at the addresses in its URL'

/** Publishes to a channel or a stream, at the primary: a replica accepts PUBLISH, but tells only its own subscribers. */
export class RedisPublisher {
  readonly #url: SourceUrl
  readonly #connection: PublishingConnection<RedisClient>
  /** Makes the next publication look for the primary again. */
  #forget = (): void => undefined

  /** `first` is the endpoint that is being read, which is tried first. */
  constructor(first: Endpoint, url: SourceUrl, options: SourceOptions) {
    this.#url = url
    this.#connection = new PublishingConnection(async (ended) => {
      let failure: unknown = null
      for (const endpoint of new Set([first, ...url.endpoints])) {
        let isChosen = false
        const handlers = {
          message: () => undefined,
          ended: () => {
            if (isChosen) ended()
          },
        }
        try {
          const client = await RedisClient.open(endpoint, url, options, handlers)
          isChosen = await reachesAll(client)
          if (isChosen) {
            this.#forget = ended
            return client
          }
          client.close()
          failure = new NotPublished(noPrimary, true)
        } catch (error) {
          failure ??= error
        }
      }
      throw failure
    })
  }

  async publish(topic: string, body: Buffer): Promise<void> {
    const { parameters } = this.#url
    const [key, maxLength] = [parameters.get('stream'), parameters.get('maxlen')]
    if (key === undefined && isOwn(topic))
      throw new NotPublished('the message bus has such topics for itself', false)
    const client = await this.#primary()
    const trim = maxLength === undefined ? [] : ['MAXLEN', '~', maxLength]
    const command =
      key === undefined ? ['PUBLISH', topic, body] : ['XADD', key, ...trim, '*', 'topic', topic, 'body', body]
    await client.ask(...command).catch((error: Error) => {
      if (!error.message.startsWith('NOPERM')) throw error
      throw new NotPublished('the message bus does not let us publish there', false)
    })
    // A failover holds a PUBLISH back, and then lets the former primary run it.
    if (key === undefined && !(await reachesAll(client))) throw new Error('its primary has changed')
  }

  close(): void {
    this.#connection.close()
  }

  async #primary(): Promise<RedisClient> {
    const client = await this.#connection.get()
    const forget = this.#forget
    // A connection that has ended was closed by an earlier publication that found the same.
    if (await reachesAll(client).catch(() => false)) return client
    forget()
    client.close()
    return await this.#connection.get()
  }
}

/** Whether what is published here reaches the other servers. HELLO, unlike ROLE, needs no permission. */
async function reachesAll(client: RedisClient): Promise<boolean> {
  try {
    const reply = await client.ask('HELLO', '2')
    const words = Array.isArray(reply) ? reply.map(String) : []
    const valueOf = (name: string): string | undefined => words[words.indexOf(name) + 1]
    // In a cluster, every node passes publications on.
    return valueOf('role') !== 'replica' || valueOf('mode') === 'cluster'
  } catch (error) {
    // Redis 5 and some proxies have no HELLO.
    if (error instanceof RedisError) return true
    throw error
  }
}
