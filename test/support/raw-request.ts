import { connect } from 'node:net'
import type { Socket } from 'node:net'
import { scaledTimeout } from './timeouts.ts'

/**
 * Sends the bytes in one write. `ended` resolves to the whole response once the server has closed the
 * connection.
 */
export function rawConnection(
  port: number,
  bytes: readonly (Buffer | string)[],
): { socket: Socket; ended: Promise<string> } {
  const socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true })
  socket.write(Buffer.concat(bytes.map((part) => Buffer.from(part))))
  const ended = new Promise<string>((resolve) => {
    let received = ''
    socket.on('data', (data) => (received += data.toString('latin1')))
    socket.on('error', () => {})
    socket.setTimeout(scaledTimeout(10_000), () => socket.destroy())
    for (const event of ['end', 'close'])
      socket.on(event, () => {
        socket.destroy()
        resolve(received)
      })
  })
  return { socket, ended }
}
