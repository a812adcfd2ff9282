import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { setImmediate as turn } from 'node:timers/promises'
import { WebSocket, WebSocketServer } from 'ws'
import { until } from '../../../test/support/until.ts'
import { Connection, LiveSocket } from './socket.ts'

const length = 10_001

function numbered(number: number): Buffer {
  const frame = Buffer.alloc(4 + length)
  frame.writeUInt16BE(0x827e)
  frame.writeUInt16BE(length, 2)
  frame.writeUInt32BE(number, 4)
  return frame
}

/** A connection that has had one frame, so that it could have kept its descriptor. */
async function openPair(t) {
  const server = new WebSocketServer({
    host: '127.0.0.1',
    port: 0,
    WebSocket: Connection,
    clientTracking: false,
  })
  await once(server, 'listening')
  const client = new WebSocket(`ws://127.0.0.1:${server.address().port}`)
  const [[raw]] = await Promise.all([once(server, 'connection'), once(client, 'open')])
  server.close()
  const onSlow = t.mock.fn()
  const deps = {
    clock: () => 0,
    keepalive: { add() {}, remove() {} },
    connectionLimits: { opened() {}, closed() {} },
    onSlow,
  }
  const socket = new LiveSocket(raw, { address: '', request: '' }, deps)
  t.after(() => client.terminate())
  const sent: number[] = []
  const heard: number[] = []
  client.on('message', (data: Buffer) => heard.push(data.readUInt32BE()))
  function send(): void {
    socket.write([numbered(sent.length)])
    sent.push(sent.length)
  }
  send()
  await once(client, 'message')
  return { socket, net: raw._socket, client, onSlow, sent, heard, send }
}

test('a reader that stops is cut as slow', async (t) => {
  const { client, onSlow, send } = await openPair(t)
  client.pause()
  for (let n = 0; n < 5000; n++, await turn()) send()
  assert.equal(onSlow.mock.callCount(), 1)
})

test('a pong during a backlog leaves all frames whole and in order', async (t) => {
  const { net, client, sent, heard, send } = await openPair(t)
  client.pause()
  for (; net.writableLength === 0; await turn()) send()
  client.ping()
  const pong = once(client, 'pong')
  client.resume()
  for (let n = 0; n < 50; n++, await turn()) send()
  await pong
  await until('all frames', () => heard.length === sent.length)
  assert.deepEqual(heard, sent)
})

test('no frame overtakes a pong that is queued', async (t) => {
  const { socket, net, client, send } = await openPair(t)
  net.cork()
  client.ping()
  await until('the pong is queued', () => net.writableLength > 0)
  send()
  assert.ok(socket.unsentBytes > length)
})

test('a connection that closes during a broadcast passes no frame to the next one', async (t) => {
  const closed = await openPair(t)
  // Without this the socket would hear of the close, and write no more.
  closed.net.removeAllListeners('close')
  closed.net.destroy()
  await once(closed.client, 'close')
  const next = await openPair(t)
  closed.send()
  next.send()
  next.socket.end(1000)
  await once(next.client, 'close')
  assert.deepEqual(next.heard, next.sent)
})
