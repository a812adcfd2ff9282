import type { Socket } from 'node:net'
import { type ChannelModel, connect, type ConsumeMessage, credentials } from 'amqplib'
import { describeError } from '../../db/pool.ts'
import type { Source, SourceMessage, SourceOptions } from '../source.ts'
import { Acknowledger, prefetch } from './amqp-acknowledger.ts'
import { AmqpPublisher } from './amqp-publisher.ts'
import { readQueue, type Take } from './amqp-queue.ts'
import { StreamReader } from './amqp-stream.ts'
import { coalesceReads } from './coalesce-reads.ts'
import { fedmsgEnvelope } from './fedmsg.ts'
import { ReconnectingSource, type Link, type LinkHandlers } from './reconnecting-source.ts'
import type { Endpoint, SourceUrl } from '../../edge/network/bus-url.ts'

/** Larger than the frames that brokers use, but small enough to be harmless. */
const maxFrameSize = 1024 * 1024
/** The inactivity timeout while connecting. */
const silentMs = 10_000

/**
 * `amqp:` and `amqps:`: reads an exchange through its own queue, or reads a RabbitMQ stream, and declares nothing but
 * that queue. With a certificate and no password it authenticates by certificate (EXTERNAL), as Fedora's broker
 * requires.
 */
export function openAmqp(url: SourceUrl, options: SourceOptions): Source {
  const exchange = url.parameters.get('exchange') ?? 'amq.topic'
  const stream = url.parameters.get('stream')
  const reader = stream === undefined ? null : new StreamReader(stream, url.path ?? '/', options.retained)
  const toMessage = messageMaker()
  const read = async (
    endpoint: Endpoint,
    connection: ChannelModel,
    handlers: LinkHandlers,
  ): Promise<Link> => {
    const channel = await connection.createChannel()
    channel.on('error', ({ message }) => handlers.lost(message))
    // The connection is useless without this channel.
    channel.on('close', () => void connection.close().catch(() => undefined))
    await channel.prefetch(prefetch)
    const publisher = new AmqpPublisher(() => open(endpoint, url, options), exchange, options.confirmMs)
    const acknowledger = new Acknowledger(channel)
    const take: Take = (message, sequence) => {
      acknowledger.received(message)
      handlers.message(toMessage(message, sequence))
    }
    return {
      ...(reader
        ? await reader.read(connection, channel, handlers, take)
        : await readQueue(channel, url, handlers, take)),
      taken: () => acknowledger.taken(),
      publish: (topic, body) => publisher.publish(topic, body),
      close() {
        publisher.close()
        return connection.close()
      },
    }
  }
  return new ReconnectingSource(url, options, async (endpoint, handlers) => {
    const connection = await open(endpoint, url, options)
    coalesceReads((connection.connection as unknown as { stream: Socket }).stream)
    connection.on('error', ({ message }) => handlers.lost(message))
    connection.on('close', () => handlers.lost('the connection has ended'))
    try {
      return await read(endpoint, connection, handlers)
    } catch (error) {
      void connection.close().catch(() => undefined)
      throw new Error(reasonOf(error, 'us'), { cause: error })
    }
  })
}

async function open(
  { host, port }: Endpoint,
  { scheme, user, password, path }: SourceUrl,
  { ca, certificate, key, pingMs }: SourceOptions,
): Promise<ChannelModel> {
  const isExternal = certificate !== null && !password
  const how = isExternal ? credentials.external() : credentials.plain(user ?? 'guest', password ?? 'guest')
  try {
    return await connect(
      {
        protocol: scheme,
        hostname: host,
        port,
        vhost: encodeURIComponent(path ?? '/'),
        heartbeat: Math.max(1, Math.round(pingMs / 1000)),
        maxFrameSize,
      },
      {
        credentials: how,
        timeout: silentMs,
        noDelay: true,
        clientProperties: { connection_name: 'plenum' },
        ...(ca !== null && { ca }),
        ...(certificate !== null && { cert: certificate }),
        ...(key !== null && { key }),
      },
    )
  } catch (error) {
    throw new Error(reasonOf(error, isExternal ? 'the certificate' : 'the user or the password'), {
      cause: error,
    })
  }
}

function messageMaker(): (message: ConsumeMessage, sequence: number | null) => SourceMessage {
  let enveloped = 0
  return ({ fields: { routingKey: topic }, properties, content }, sequence) => {
    const isFedoras = properties.headers?.['fedora_messaging_schema'] !== undefined
    const body = isFedoras ? fedmsgEnvelope(topic, content, properties, ++enveloped) : content
    const id: unknown = properties.messageId
    return { topic, body, id: typeof id === 'string' && id !== '' ? id : null, sequence }
  }
}

/** Rewords the broker's cryptic errors. `credentials` describes what we authenticated with. */
function reasonOf(error: unknown, credentials: string): string {
  const text = describeError(error)
  if (/ACCESS.REFUSED/.test(text)) return `the message bus refuses ${credentials}`
  // This is the broker's response to an unknown or forbidden virtual host.
  if (text.includes('ConnectionClose')) return 'the message bus has no such virtual host, or not for us'
  const missing = /NOT_FOUND - (no [^"]*)/.exec(text)?.[1]
  if (missing !== undefined) return `the message bus has ${missing}`
  return /with message "(.*)"/.exec(text)?.[1] ?? text
}
