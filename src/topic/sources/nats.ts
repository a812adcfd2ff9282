import type { Socket } from 'node:net'
import { setImmediate as turn } from 'node:timers/promises'
import type { NatsConnection } from '@nats-io/transport-node'
import { describeError } from '../../db/pool.ts'
import { dialNats, flushed } from '../../edge/network/nats.ts'
import type { Source, SourceOptions } from '../source.ts'
import { coalesceReads } from './coalesce-reads.ts'
import { ReconnectingSource } from './reconnecting-source.ts'
import { StreamReader } from './nats-stream.ts'
import { NatsPublisher } from './nats-publisher.ts'
import { onViolation, readSubject, reasonOf } from './nats-subject.ts'
import type { SourceUrl } from '../../edge/network/bus-url.ts'

/** Where the library keeps a connection's socket. */
type Internals = { protocol: { transport: { socket: Socket } } }

/** `nats:`, or `tls:` to require TLS: reads a plain subject or a JetStream stream. */
export function openNats(url: SourceUrl, options: SourceOptions): Source {
  const { ca, certificate, key, credentials, pingMs } = options
  const subject = url.parameters.get('subject')
  const stream = url.parameters.get('stream')
  const domain = url.parameters.get('domain')
  const jetStream = domain === undefined ? {} : { domain }
  const reader = stream === undefined ? null : new StreamReader(stream, subject, options.retained, jetStream)
  const isSecure = url.scheme === 'tls' || ca !== null || certificate !== null
  const tls = {
    ...(ca !== null && { ca }),
    ...(certificate !== null && { cert: certificate }),
    ...(key !== null && { key }),
  }
  return new ReconnectingSource(url, options, async ({ host, port }, handlers) => {
    const { user, password } = url
    const dial = (): Promise<NatsConnection> =>
      dialNats({ host, port, user, password, credentials, tls: isSecure ? tls : null, pingMs })
    const connection = await dial()
    coalesceReads((connection as unknown as Internals).protocol.transport.socket)
    void connection
      .closed()
      .then((error) => handlers.lost(error ? describeError(error) : 'the connection has ended'))
    let violation: Error | null = null
    onViolation(connection, (error) => {
      // A consumer that we may not delete expires.
      if (error.subject.includes('.CONSUMER.DELETE.')) return
      violation ??= error
      handlers.lost(reasonOf(error))
    })
    try {
      const reading = reader
        ? await reader.read(connection, handlers)
        : await readSubject(connection, subject, handlers)
      // The server reports what it does not permit before it answers a ping.
      await flushed(connection)
      await turn()
      const publisher = new NatsPublisher(dial, reader && jetStream)
      return {
        ...reading,
        publish: (topic, body) => publisher.publish(topic, body),
        close() {
          publisher.close()
          return connection.close()
        },
      }
    } catch (error) {
      await turn()
      void connection.close()
      throw new Error(reasonOf(violation ?? error), { cause: error })
    }
  })
}
