import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { test } from 'node:test'
import { scheduleWrite, writeTogether } from './write-scheduler.ts'

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

test('writers take turns, and only a bounded amount is written per turn of the event loop', async () => {
  const order: string[] = []
  const writer = (name: string, parts: number, bytes: number) => {
    let left = parts
    return {
      writeChunk() {
        order.push(name)
        return { bytes, again: --left > 0 }
      },
    }
  }
  scheduleWrite(writer('a', 3, 600_000))
  scheduleWrite(writer('b', 1, 10))
  scheduleWrite(writer('c', 2, 600_000))
  assert.deepEqual(order, [])
  await turn()
  assert.equal(order.join(''), 'abc')
  await turn()
  assert.equal(order.join(''), 'abcac')
  await turn()
  assert.equal(order.join(''), 'abcaca')
  await turn()
  scheduleWrite(writer('d', 1, 1))
  await turn()
  assert.equal(order.join(''), 'abcacad')
})

async function openPair(): Promise<{ ours: Socket; theirs: Socket }> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const theirs = connect((server.address() as AddressInfo).port, '127.0.0.1')
  const [ours] = (await once(server, 'connection')) as [Socket]
  server.close()
  return { ours, theirs }
}

test('bytes keep their order when the kernel accepts only some of them, or the stream buffers some', async () => {
  const { ours, theirs } = await openPair()
  const written: Buffer[] = []
  const write = (...lengths: number[]): void => {
    const pieces = lengths.map((length) => randomBytes(length))
    written.push(...pieces)
    writeTogether(ours, pieces)
  }
  ours.cork()
  write(3, 4)
  write(5)
  ours.uncork()
  while (ours.writableLength === 0) write(100_003)
  const read = buffer(theirs)
  for (let n = 0; n < 50; n++, await turn()) write(100_003)
  ours.end()
  assert.ok((await read).equals(Buffer.concat(written)))
})

test('a write to a connection that the peer has reset raises an error on that connection', async () => {
  const { ours, theirs } = await openPair()
  await turn()
  theirs.resetAndDestroy()
  const failed = once(ours, 'error')
  writeTogether(ours, [Buffer.from('late')])
  await failed
  writeTogether(ours, [Buffer.from('later')])
  assert.equal(ours.destroyed, true)
})
