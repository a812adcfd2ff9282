import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type WebSocket, WebSocketServer } from 'ws'
import { tarpitDelayMs } from '../src/topic/tarpit.ts'

// A minimal websocket server, which accepts everybody and broadcasts every message to those at the same path. It prints its port, or
// listens on the given Unix socket. Requests for /refused are delayed as at the topic door, and then refused. At /ws/presence it
// answers any message with a welcome.

let refused = 0

const frame = (id: number, text: string): string =>
  JSON.stringify({
    type: 'message',
    data: {
      id,
      time: '12:00:00',
      date: '2000-01-01',
      from: 1000,
      fromname: 'Member 1000',
      color: '3',
      message: text,
    },
  })

const server = createServer()
const sockets = new WebSocketServer({
  server,
  clientTracking: false,
  perMessageDeflate: false,
  verifyClient({ req }, decide) {
    if (req.url !== '/refused') return decide(true)
    setTimeout(() => {
      refused--
      decide(false, 503)
    }, tarpitDelayMs(refused++))
  },
})
const rooms = new Map<string | undefined, { lastId: number; members: Set<WebSocket> }>()

sockets.on('connection', (socket, { url }) => {
  socket.on('error', () => undefined)
  if (url === '/ws/presence') return void socket.on('message', () => socket.send('{"type":"welcome"}'))
  const room = rooms.get(url) ?? { lastId: 100_000, members: new Set() }
  rooms.set(url, room)
  room.members.add(socket)
  socket.on('close', () => room.members.delete(socket))
  socket.on('message', (data: Buffer) => {
    const { message } = JSON.parse(data.toString()) as { message: string }
    const bytes = Buffer.from(frame(++room.lastId, message))
    for (const one of room.members) one.send(bytes, { binary: false })
  })
})

const [path] = process.argv.slice(2)
server.listen(path === undefined ? { port: 0, host: '127.0.0.1', backlog: 4096 } : { path, backlog: 4096 })
await once(server, 'listening')
console.log(path ?? (server.address() as AddressInfo).port)
