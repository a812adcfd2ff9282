import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Client, open, settled } from '../../test/support/topic-hub.ts'
import { until } from '../../test/support/until.ts'
import type { Pattern } from './pattern.ts'

const bodies = (client: Client): number[] => client.heard().map(({ body }) => body)

test('a reader that resumes at a cursor where another reader had missed nothing gets the messages since then', async () => {
  const { hub, source } = open()
  const first = new Client(hub)
  await first.subscribe(['#'])
  source.say('a', '1')
  await settled()
  const cursor = first.heard()[0]?.cursor ?? ''
  const second = new Client(hub)
  await second.subscribe(['#'], cursor)
  await settled()
  source.say('a', '2')
  await settled()
  const third = new Client(hub)
  await third.subscribe(['#'], cursor)
  await settled()
  source.say('a', '3')
  await settled()
  assert.deepEqual(bodies(second), [2, 3])
  assert.deepEqual(bodies(third), [2, 3])
})

test('a reader of a stream continues in the recreated stream, and gets no message of the old one there', async () => {
  const { hub, source } = open({ tag: 'old', end: 0 })
  const bring = (...numbers: number[]): void =>
    source.bring(
      numbers.map((number, at) => ({
        topic: 'a',
        body: Buffer.from(String(number)),
        id: null,
        sequence: at + 1,
      })),
    )
  bring(1, 2)
  const before = new Client(hub)
  await before.subscribe(['#'], 's.old.0')
  await settled()
  source.heard?.up({ tag: 'new', end: 0 })
  bring(3, 4)
  const after = new Client(hub)
  await after.subscribe(['#'], 's.new.0')
  await settled()
  const heard = before.heard().map(({ type, body, data }) => (type === 'message' ? body : data))
  assert.deepEqual(heard, [1, 2, { state: 'up', gap: true }, 3, 4])
  assert.deepEqual(bodies(after), [3, 4])
})

test('a reader’s existing patterns are not compared with each message that is replayed to it', async () => {
  const { hub, source } = open()
  const client = new Client(hub)
  const count = 99
  let looks = 0
  const patterns = Array.from({ length: count }, (_, n): Pattern => {
    const text = `quiet${n}`
    return {
      end: 'exact',
      get text() {
        looks++
        return text
      },
    }
  })
  const { cursor } = hub
  hub.subscribe(client.reader, patterns, null, () => undefined)
  for (let body = 0; body < 1000; body++) source.say(`a${body % 20}`, String(body))
  await settled()
  looks = 0
  await client.subscribe(['#'], cursor)
  await until('all is told', () => client.reader.recovery === null)
  assert.equal(client.heard().length, 1000)
  assert.ok(looks < 100 * count, `${looks} looks`)
})
