import { createServer } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'
import { WebSocketServer } from 'ws'
import { tryWrite } from '../../src/edge/sockets/try-write.ts'

// The least that the runtime needs for a broadcast: each post, of 126 to 65,535 bytes, is framed once and written to
// every connection's descriptor.

const readers = new Set<Socket>()
const server = createServer((request, response) => {
  const parts: Buffer[] = [Buffer.from([0x81, 126, 0, 0])]
  request.on('data', (part: Buffer) => parts.push(part))
  request.on('end', () => {
    const frame = Buffer.concat(parts)
    frame.writeUInt16BE(frame.length - 4, 2)
    response.end()
    for (const reader of readers) {
      const rest = tryWrite(reader, frame)
      if (rest) reader.write(rest)
    }
  })
})
new WebSocketServer({ server, clientTracking: false }).on('connection', (client, { socket }) => {
  readers.add(socket)
  client.on('error', () => undefined).on('close', () => readers.delete(socket))
})
server.listen({ port: 0, host: '127.0.0.1', backlog: 4096 }, () =>
  console.log((server.address() as AddressInfo).port),
)
