import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Server } from 'socket.io'

// A socket.io server that checks nothing: a client names its user and joins that room, and HTTP posts are emitted to it.

const server = createServer((request, response) => {
  const parts: Buffer[] = []
  request.on('data', (part: Buffer) => parts.push(part))
  request.on('end', () => {
    const { user, event } = JSON.parse(Buffer.concat(parts).toString()) as { user: string; event: unknown[] }
    io.to(user).emit('event', event)
    response.end('{}')
  })
})
const io = new Server(server, { transports: ['websocket'] })
io.on('connection', (socket) => void socket.join(String(socket.handshake.auth['token'])))
server.listen({ port: 0, host: '127.0.0.1', backlog: 4096 }, () =>
  console.log((server.address() as AddressInfo).port),
)
