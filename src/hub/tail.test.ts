import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Tail } from './tail.ts'

test('the tail returns the lines since its start, from any line on', () => {
  const tail = new Tail<string>(() => 0)
  tail.restart(100)
  for (const id of [103, 104, 109]) tail.append(id, `l${id}`)
  assert.deepEqual(tail.since(100), ['l103', 'l104', 'l109'])
  assert.deepEqual(tail.since(103), ['l104', 'l109'])
  assert.deepEqual(tail.since(105), ['l109'])
  assert.deepEqual(tail.since(109), [])
  assert.deepEqual(tail.since(2 ** 53), [])
  assert.deepEqual(
    [99, 100, 101, 2 ** 53].map((after) => tail.covers(after)),
    [false, true, true, true],
  )
  tail.restart(120)
  assert.equal(tail.covers(119), false)
  assert.deepEqual(tail.since(100), [])
})

test('the tail keeps a limited amount, and reports from which line on it is complete', () => {
  const tail = new Tail<string>(() => 0)
  const long = '.'.repeat(10_000)
  for (let id = 1; id <= 1000; id++) tail.append(id, long)
  assert.equal(tail.covers(0), false)
  let from = 999
  while (tail.covers(from - 1)) from--
  const kept = tail.since(from)
  assert.equal(kept.length, 1000 - from)
  assert.ok(kept.length >= 20 && kept.length <= 60, `${kept.length} lines are kept`)
})

test('the number of lines is bounded too: a short line costs more than its length', () => {
  const tail = new Tail<string>(() => 0)
  for (let id = 1; id <= 30_000; id++) tail.append(id, '.')
  let from = 29_999
  while (tail.covers(from - 1)) from--
  assert.ok(from > 18_000 && from < 29_000, `from ${from} on`)
  assert.equal(tail.since(from).length, 30_000 - from)
  assert.equal(tail.newest, 30_000)
})

test('a line longer than the whole tail leaves only its end position', () => {
  const tail = new Tail<string>(() => 0)
  tail.append(6, '.'.repeat(600 * 1024))
  assert.equal(tail.covers(5), false)
  assert.equal(tail.covers(6), true)
  tail.append(7, 'seven')
  assert.deepEqual(tail.since(6), ['seven'])
})

test('lines are served from memory for only a few seconds', () => {
  let now = 0
  const tail = new Tail<string>(() => now)
  tail.append(1, 'one')
  now = 3000
  tail.append(2, 'two')
  assert.equal(tail.covers(0), true)
  now = 6000
  assert.deepEqual([tail.covers(0), tail.covers(1), tail.since(1)], [false, true, ['two']])
  now = 9000
  assert.deepEqual([tail.covers(1), tail.covers(2), tail.since(0)], [false, true, []])
})
