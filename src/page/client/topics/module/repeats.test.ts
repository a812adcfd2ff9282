import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Repeats } from './repeats.ts'

type Heard = [node: string, at: number, body: string]

const newAmong = (repeats: Repeats, ...heard: Heard[]): string[] =>
  heard
    .filter(([node, at, body]) => repeats.isNew(`n.${node}.1-${at.toString(36)}.${body.padEnd(12, '_')}`))
    .map(([, , body]) => body)

test('a message that another node repeats comes once; one that was published twice comes twice', () => {
  const repeats = new Repeats()
  assert.deepEqual(
    newAmong(repeats, ['a', 0, 'old'], ['a', 9000, 'first'], ['a', 9000, 'beat'], ['a', 9100, 'beat']),
    ['old', 'first', 'beat', 'beat'],
  )
  repeats.expect()
  assert.deepEqual(newAmong(repeats, ['b', 9200, 'first'], ['b', 9200, 'beat'], ['b', 9300, 'beat']), [])
  assert.deepEqual(newAmong(repeats, ['b', 9900, 'beat'], ['b', 9900, 'old']), ['beat', 'old'])
})

test('a message like an earlier one that was not replayed is new, even right after a reconnect', () => {
  const repeats = new Repeats()
  newAmong(repeats, ['a', 0, 'open'], ['a', 3000, 'shut'])
  repeats.expect()
  assert.deepEqual(newAmong(repeats, ['b', 3000, 'shut'], ['b', 3500, 'open']), ['open'])
})

test("a publisher's id marks a repeat whatever the nodes' clocks say", () => {
  const repeats = new Repeats()
  assert.ok(repeats.isNew('n.a.1-0.2014-f1c4.x'))
  repeats.expect()
  assert.deepEqual([repeats.isNew('n.b.7-zzzz.2014-f1c4.x'), repeats.isNew('s.k3.17')], [false, true])
})

test('the overlap of a busy bus is found whole', () => {
  const repeats = new Repeats()
  const busy = (node: string) => Array.from({ length: 4000 }, (_, n): Heard => [node, n >> 1, `m${n}`])
  assert.equal(newAmong(repeats, ...busy('a')).length, 4000)
  repeats.expect()
  assert.deepEqual(newAmong(repeats, ...busy('b')), [])
})
