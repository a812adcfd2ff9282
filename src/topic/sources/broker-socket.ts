import { connect, isIP, type Socket } from 'node:net'
import { connect as connectSecurely } from 'node:tls'
import type { SourceOptions } from '../source.ts'
import type { Endpoint } from '../../edge/network/bus-url.ts'
import { coalesceReads } from './coalesce-reads.ts'

export type SocketHandlers = Readonly<{
  /** Throws on malformed data, which closes the connection. */
  data(chunk: Buffer): void
  /** Called once, with a readable reason. */
  ended(reason: string): void
  /** Sends the protocol's ping. */
  ping(): void
}>

/**
 * Connects to a broker whose protocol is implemented here. It counts as gone after three times `pingMs` of silence.
 * @throws Error from the socket, with Node's message
 */
export async function openBrokerSocket(
  { host, port }: Endpoint,
  isSecure: boolean,
  { ca, certificate, key, pingMs }: SourceOptions,
  { data, ended, ping }: SocketHandlers,
): Promise<Socket> {
  const tls = {
    ...(isIP(host) === 0 && { servername: host }),
    ...(ca !== null && { ca }),
    ...(certificate !== null && { cert: certificate }),
    ...(key !== null && { key }),
  }
  const socket = isSecure ? connectSecurely({ host, port, ...tls }) : connect({ host, port })
  await new Promise<void>((resolve, reject) => {
    socket.once(isSecure ? 'secureConnect' : 'connect', resolve)
    socket.once('error', reject)
  })
  let reason = 'the connection has ended'
  let heardAt = performance.now()
  const timer = setInterval(() => {
    if (performance.now() - heardAt < 2.5 * pingMs) return ping()
    reason = 'the message bus gives no sign of life'
    socket.destroy()
  }, pingMs)
  socket.setNoDelay(true)
  socket.on('data', (chunk: Buffer) => {
    heardAt = performance.now()
    try {
      data(chunk)
    } catch (error) {
      socket.destroy(error instanceof Error ? error : new Error('the message bus cannot be understood'))
    }
  })
  coalesceReads(socket)
  socket.on('error', (error) => (reason = error.message))
  socket.on('end', () => socket.destroy())
  socket.on('close', () => {
    clearInterval(timer)
    ended(reason)
  })
  return socket
}
