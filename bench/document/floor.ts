import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { type WebSocket, WebSocketServer } from 'ws'

// A minimal document server: it keeps documents in memory, accepts one append per offset, and broadcasts it. It
// supports only version 3 without fragmentation, and prints its port.

type Document = { parts: Buffer[]; length: number; members: Set<WebSocket> }

const documents = new Map<string, Document>()
const dataAt = { init: 25, append: 14 }
const server = createServer()
const sockets = new WebSocketServer({ server, clientTracking: false, perMessageDeflate: false })

function append(offset: number, data: Buffer): Buffer {
  const head = Buffer.alloc(dataAt.append)
  head[0] = 0x05
  head.writeBigUInt64BE(BigInt(offset), 6)
  return Buffer.concat([head, data])
}

function answer(result: number, length: number): Buffer {
  const message = Buffer.alloc(12)
  message[0] = 0x81
  message[3] = result
  message.writeBigUInt64BE(BigInt(length), 4)
  return message
}

function join(socket: WebSocket, message: Buffer): Document {
  const id = message.toString('latin1', dataAt.init, dataAt.init + message.readUInt32BE(21))
  const document = documents.get(id) ?? { parts: [], length: 0, members: new Set() }
  documents.set(id, document)
  document.members.add(socket)
  socket.send(append(0, Buffer.concat(document.parts)))
  return document
}

sockets.on('connection', (socket) => {
  let document: Document | null = null
  socket.on('error', () => undefined)
  socket.on('close', () => document?.members.delete(socket))
  socket.on('message', (message: Buffer) => {
    if (!document) {
      document = join(socket, message)
      return
    }
    if (message[0] !== 0x05) return
    const offset = Number(message.readBigUInt64BE(6))
    if (offset !== document.length) {
      socket.send(answer(0, document.length))
      return
    }
    const data = message.subarray(dataAt.append)
    document.parts.push(data)
    document.length += data.length
    socket.send(answer(1, document.length))
    const frame = append(offset, data)
    for (const one of document.members) if (one !== socket) one.send(frame)
  })
})

server.listen({ port: 0, host: '127.0.0.1', backlog: 4096 })
await once(server, 'listening')
console.log((server.address() as AddressInfo).port)
