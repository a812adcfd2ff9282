import RedisParser from 'redis-parser'
import type { SourceOptions } from '../source.ts'
import { openBrokerSocket } from './broker-socket.ts'
import type { Endpoint, SourceUrl } from '../../edge/network/bus-url.ts'

/** A Redis reply, with strings as buffers. */
export type Reply = Buffer | number | null | readonly Reply[]

export type RedisHandlers = Readonly<{
  /** A message of a subscription. */
  message(topic: Buffer, body: Buffer): void
  ended(reason: string): void
}>

/** An error that Redis has answered with. */
export class RedisError extends Error {}

/** Whether a channel is reserved for keyspace notifications or Sentinel. */
export const isOwn = (channel: string): boolean => /^__(?:key|sentinel__:)/.test(channel)

function errorOf({ message }: Error): Error {
  return /^(?:WRONGPASS|NOAUTH|ERR invalid password)/.test(message)
    ? new Error('the message bus refuses the user or the password')
    : new RedisError(message)
}

/** One authenticated connection to Redis or Valkey. */
export class RedisClient {
  readonly #questions: { resolve: (reply: Reply) => void; reject: (error: Error) => void }[] = []
  #write: (data: Buffer) => void = () => undefined
  #destroy = (): void => undefined
  #end: string | null = null

  /** @throws Error with a readable message, without the password */
  static async open(
    endpoint: Endpoint,
    url: SourceUrl,
    options: SourceOptions,
    handlers: RedisHandlers,
  ): Promise<RedisClient> {
    const client = new RedisClient()
    const parser = new RedisParser({
      returnBuffers: true,
      returnReply: (reply) => client.#take(reply as Reply, handlers),
      returnError: (error) => client.#questions.shift()?.reject(errorOf(error)),
      returnFatalError: (error) => {
        throw error
      },
    })
    const socket = await openBrokerSocket(endpoint, url.scheme === 'rediss', options, {
      data: (chunk) => parser.execute(chunk),
      ended(reason) {
        client.#end = reason
        for (const { reject } of client.#questions.splice(0)) reject(new Error(reason))
        handlers.ended(reason)
      },
      // No ping is needed while an answer is outstanding.
      ping: () => void (client.#questions.length > 0 || client.ask('PING').catch(() => undefined)),
    })
    client.#write = (data) => {
      if (socket.writable) socket.write(data)
    }
    client.#destroy = () => socket.destroy()
    try {
      await client.#signIn(url)
    } catch (error) {
      client.close()
      throw error
    }
    return client
  }

  /** Sends a command. Rejects with Redis's error, or if the connection ends. */
  async ask(...parts: (string | Buffer)[]): Promise<Reply> {
    if (this.#end !== null) throw new Error(this.#end)
    const data = [Buffer.from(`*${parts.length}\r\n`)]
    for (const part of parts) {
      const bytes = Buffer.from(part)
      data.push(Buffer.from(`$${bytes.length}\r\n`), bytes, Buffer.from('\r\n'))
    }
    return new Promise((resolve, reject) => {
      this.#questions.push({ resolve, reject })
      this.#write(Buffer.concat(data))
    })
  }

  close(): void {
    this.#destroy()
  }

  async #signIn({ user, password, path, parameters }: SourceUrl): Promise<void> {
    if (password !== null) await this.ask('AUTH', ...(user === null ? [] : [user]), password)
    // A name alone is the password, as for redis-cli. A server that wants none answers with an error, and lets us in.
    else if (user !== null)
      await this.ask('AUTH', user).catch((error: unknown) => {
        if (!(error instanceof RedisError)) throw error
      })
    // Channels belong to no database, and a user who has only them may not select one.
    if (parameters.has('stream') && path !== null && path !== '0') await this.ask('SELECT', path)
  }

  #take(reply: Reply, handlers: RedisHandlers): void {
    const [what, , topic, body] = Array.isArray(reply) ? (reply as readonly Reply[]) : []
    if (
      Buffer.isBuffer(what) &&
      Buffer.isBuffer(topic) &&
      Buffer.isBuffer(body) &&
      what.toString() === 'pmessage'
    )
      handlers.message(topic, body)
    else this.#questions.shift()?.resolve(reply)
  }
}
