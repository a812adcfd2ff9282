import assert from 'node:assert/strict'
import { test } from 'node:test'
import { madeAt, summaryOf } from './summary.ts'

const envelope = {
  topic: 'org.example.dev.logger.log',
  msg: { log: 'Hello\n  world', tags: ['a', { b: null }], user: { name: 'ada' } },
  timestamp: 1393878837,
  msg_id: '2014-x',
}

test('an envelope yields its payload and its creation time', () => {
  assert.equal(summaryOf(envelope), 'log: Hello world, tags: [a, {b: null}], user: {name: ada}')
  assert.equal(madeAt(envelope), 1393878837000)
})

test('any other JSON is summarized as it is', () => {
  assert.deepEqual(['text', 4.5, null, true, [], {}, [1, 2], { a: 1, b: [] }].map(summaryOf), [
    'text',
    '4.5',
    'null',
    'true',
    '',
    '',
    '1, 2',
    'a: 1, b: []',
  ])
  assert.equal(madeAt({ timestamp: 5 }), null)
  assert.equal(madeAt({ ...envelope, timestamp: '2014' }), null)
  assert.equal(madeAt({ ...envelope, timestamp: 1e300 }), null)
})

test('a long message is truncated, and the rest of it is not read', () => {
  let looked = 0
  const body = Array.from({ length: 100_000 }, () => ({
    get x() {
      looked++
      return 'y'
    },
  }))
  const text = summaryOf(body)
  assert.ok(text.length <= 302 && text.endsWith(' …'))
  assert.ok(looked < 100)
  assert.ok(summaryOf('z'.repeat(1e6)).length <= 302)
})
