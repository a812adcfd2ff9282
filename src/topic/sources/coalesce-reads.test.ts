import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { test, type TestContext } from 'node:test'
import { coalesceReads } from './coalesce-reads.ts'

/** Opens a connection with a frozen clock, so that every read immediately follows the previous one. */
async function open(t: TestContext) {
  const server = createServer({ noDelay: true }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1')
  const [broker] = (await once(server, 'connection')) as [Socket]
  t.after(() => [socket.destroy(), broker.destroy(), server.close()])
  t.mock.timers.enable({ apis: ['setTimeout'] })
  t.mock.method(performance, 'now', () => 0)
  const reads: string[] = []
  socket.on('data', (chunk: Buffer) => reads.push(chunk.toString()))
  coalesceReads(socket)
  const sendAndRead = async (text: string): Promise<void> => {
    broker.write(text)
    await once(socket, 'data')
  }
  return { socket, broker, reads, sendAndRead }
}

test('a busy connection is read after a pause, with all the data that arrived meanwhile', async (t) => {
  const { socket, broker, reads, sendAndRead } = await open(t)
  for (const text of 'abcd') await sendAndRead(text)
  for (const text of 'efg') {
    broker.write(text)
    for (let turn = 0; turn < 5; turn++) await new Promise(setImmediate)
  }
  assert.equal(reads.join(''), 'abcd')
  t.mock.timers.tick(10)
  await once(socket, 'data')
  assert.deepEqual(reads, ['a', 'b', 'c', 'd', 'efg'])
})

test('answers to requests never wait', async (t) => {
  const { socket, reads, sendAndRead } = await open(t)
  for (const text of 'abcdefg') {
    socket.write('?')
    await sendAndRead(text)
  }
  assert.equal(reads.length, 7)
})
