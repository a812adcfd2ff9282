import type { Socket } from 'node:net'
import { describeError } from '../../db/pool.ts'
import { dialNats } from '../../edge/nats.ts'
import type { Source, SourceOptions } from '../source.ts'
import { coalesceReads } from './coalesce-reads.ts'
import { ReconnectingSource } from './reconnecting-source.ts'
import { StreamReader } from './nats-stream.ts'
import { readSubject } from './nats-subject.ts'
import type { SourceUrl } from '../../edge/bus-url.ts'

/** Where the library keeps a connection's socket. */
type Internals = { protocol: { transport: { socket: Socket } } }

/** `nats:`, or `tls:` to require TLS: reads a plain subject or a JetStream stream. */
export function openNats(url: SourceUrl, options: SourceOptions): Source {
  const { ca, certificate, key, credentials, pingMs } = options
  const subject = url.parameters.get('subject')
  const stream = url.parameters.get('stream')
  const reader = stream === undefined ? null : new StreamReader(stream, subject, options.retained)
  const isSecure = url.scheme === 'tls' || ca !== null || certificate !== null
  const tls = {
    ...(ca !== null && { ca }),
    ...(certificate !== null && { cert: certificate }),
    ...(key !== null && { key }),
  }
  return new ReconnectingSource(url, options, async ({ host, port }, handlers) => {
    const { user, password } = url
    const connection = await dialNats({
      host,
      port,
      user,
      password,
      credentials,
      tls: isSecure ? tls : null,
      pingMs,
    })
    coalesceReads((connection as unknown as Internals).protocol.transport.socket)
    void connection
      .closed()
      .then((error) => handlers.lost(error ? describeError(error) : 'the connection has ended'))
    try {
      const reading = reader
        ? await reader.read(connection, handlers)
        : await readSubject(connection, subject, handlers)
      return { ...reading, close: () => connection.close() }
    } catch (error) {
      void connection.close()
      throw error
    }
  })
}
