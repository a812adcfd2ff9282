import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { appendMessage, cut, initMessage, parseServerMessage } from '../../test/support/document-client.ts'
import { readServerFrames } from '../../test/support/raw-connection.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import type { Socket } from '../edge/sockets/socket.ts'
import { Budget } from './budget.ts'
import { DocumentClient } from './client.ts'

const megabyte = 2 ** 20

/** Creates a client and records its effects. */
function play() {
  const told: string[] = []
  const seen = { paused: false, ended: false, joined: 0 }
  const budget = new Budget(Infinity)
  const socket: Socket = {
    id: 0,
    remote: '',
    request: '',
    protocol: '',
    unsentBytes: 0,
    write(frames) {
      for (const { payload } of readServerFrames(Buffer.concat(frames)).frames) {
        const heard = parseServerMessage(payload)
        told.push(heard.type === 'error' ? heard.text : heard.type)
      }
    },
    allowBacklog: () => undefined,
    drained: () => Promise.resolve(),
    pause: () => (seen.paused = true),
    resume: () => (seen.paused = false),
    end: () => (seen.ended = true),
    destroy: () => undefined,
  }
  const client = new DocumentClient(socket, {
    maxMessage: 16 * megabyte,
    budget,
    metrics: { rejected: () => undefined } as unknown as Metrics,
    clock: () => Date.now(),
    join: () => seen.joined++,
  })
  const everyone = { read: true, write: true, admin: false }
  const grant = (whole: () => void): void =>
    client.grant({ type: 'access', document: 'd', user: null, permissions: everyone, leftMs: null }, whole)
  return { client, told, seen, budget, grant }
}

test('a new client is authenticated before more than the start of its init message is read', (t) => {
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'] })
  t.after(() => mock.timers.reset())
  const { client, seen, budget, grant } = play()
  const frames = cut(initMessage('a name', { data: Buffer.alloc(megabyte) }), 20)
  let read = 0
  while (!seen.paused) client.frame(frames[read++] ?? Buffer.alloc(0))
  assert.deepEqual([read, seen.joined, client.init.id.toString()], [2, 1, 'a name'])
  assert.equal(budget.bytes, 1024)
  let isWhole = false
  grant(() => (isWhole = true))
  assert.deepEqual([seen.paused, isWhole], [false, false])
  for (const frame of frames.slice(read)) client.frame(frame)
  assert.ok(isWhole)
  assert.equal(client.init.data.length, megabyte)
  client.close()
  assert.equal(budget.bytes, 0)
})

test('a client that sends no init message, or half of one, for 30 seconds gets an error', (t) => {
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'] })
  t.after(() => mock.timers.reset())
  const [silent, half] = [play(), play()]
  half.client.frame(Buffer.from('01010003', 'hex'))
  mock.timers.tick(29_999)
  assert.deepEqual([silent.told, half.told], [[], []])
  mock.timers.tick(1)
  for (const { told, seen } of [silent, half]) {
    assert.match(told.join(), /no init message/)
    assert.ok(seen.ended)
  }
})

test('a message may take a minute, plus a minute per MiB; reading pauses above the rate limit', (t) => {
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'] })
  t.after(() => mock.timers.reset())
  const { client, seen, told, budget, grant } = play()
  client.frame(initMessage('d'))
  grant(() => undefined)
  client.live()
  const message = appendMessage(0, Buffer.alloc(8 * megabyte))
  const frames = cut(message, megabyte)
  client.part(frames[0]!.subarray(0, 1000))
  client.frame(frames[0]!.subarray(1000))
  mock.timers.tick(60_000)
  assert.ok(!seen.ended)
  for (const frame of frames.slice(1, 6)) client.frame(frame)
  assert.ok(seen.paused)
  mock.timers.tick(1100)
  assert.ok(!seen.paused)
  mock.timers.tick(60_000)
  assert.ok(!seen.ended)
  client.frame(frames[6]!.subarray(0, 1000))
  mock.timers.tick(60_000)
  assert.deepEqual([seen.ended, told], [true, ['a message was not complete in time']])
  assert.equal(budget.bytes, 0)
})

test('queued messages are counted at their real cost', (t) => {
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'] })
  t.after(() => mock.timers.reset())
  const { client, seen, told, budget } = play()
  client.frame(initMessage('d'))
  const segment = Buffer.alloc(64 * 1024, appendMessage(0, 'x'))
  let count = 0
  while (!seen.ended && count < 10_000) {
    client.frame(segment.subarray(0, 15))
    count++
  }
  assert.ok(count > 1000 && count < 2500, `${count} messages`)
  assert.deepEqual(told, ['too much came before the document was open'])
  assert.equal(budget.bytes, 0)
})
