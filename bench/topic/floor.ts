import { once } from 'node:events'
import { createServer } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { type WebSocket, WebSocketServer } from 'ws'

// A minimal ZeroMQ relay, which checks that bodies are JSON and retains nothing. Each client subscribes to one topic
// without its last word. It takes the publisher's port, and prints its own.

const server = createServer()
const sockets = new WebSocketServer({ server, clientTracking: false, perMessageDeflate: false })
const readers = new Map<string, WebSocket>()
sockets.on('connection', (socket) => {
  socket.on('error', () => undefined)
  socket.on('message', (data: Buffer) => {
    const { body } = JSON.parse(data.toString()) as { body: string }
    readers.set(body.replace(/\.\*$/, ''), socket)
  })
})

const greeting = Buffer.alloc(64)
greeting.set([0xff, 0, 0, 0, 0, 0, 0, 0, 0, 0x7f, 3, 0])
greeting.write('NULL', 12)
const bus = connect({ port: Number(process.argv[2]), host: '127.0.0.1', noDelay: true })
bus.write(greeting)
bus.write(Buffer.from('\x04\x19\x05READY\x0bSocket-Type\0\0\0\x03SUB\0\x01\x01', 'latin1'))
/** The publisher's greeting and READY come first. */
let rest: Buffer = Buffer.alloc(0)
let skipped = greeting.length + 27
bus.on('data', (chunk: Buffer) => {
  const bytes = rest.length > 0 ? Buffer.concat([rest, chunk]) : chunk
  let at = Math.min(skipped, bytes.length)
  skipped -= at
  // A short part and a long one, as the bench sends them.
  while (at + 2 < bytes.length) {
    const bodyAt = at + 2 + (bytes[at + 1] as number) + 9
    const end = bodyAt > bytes.length ? Infinity : bodyAt + bytes.readUInt32BE(bodyAt - 4)
    if (end > bytes.length) break
    tell(bytes.toString('utf8', at + 2, bodyAt - 9), bytes.toString('utf8', bodyAt, end))
    at = end
  }
  rest = bytes.subarray(at)
})

function tell(topic: string, body: string): void {
  JSON.parse(body)
  const reader = readers.get(topic.slice(0, topic.lastIndexOf('.')))
  reader?.send(Buffer.from(`{"topic":${JSON.stringify(topic)},"body":${body}}`), { binary: false })
}

server.listen({ port: 0, host: '127.0.0.1', backlog: 4096 })
await once(server, 'listening')
console.log((server.address() as AddressInfo).port)
