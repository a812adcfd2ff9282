import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LateLines } from './late-lines.ts'

test('a line that was never excluded is not tracked: it arrives with a page or live', () => {
  const late = new LateLines()
  assert.equal(late.appeared(5, 'five', 0), false)
  assert.deepEqual(late.completed(10), [])
})

test('an excluded line is sent once: with its page if it appears during the read, otherwise on its own', () => {
  const late = new LateLines()
  assert.deepEqual(late.hide([5, 8], 2), [5, 8])
  assert.equal(late.appeared(5, 'five', 2), false)
  assert.deepEqual(late.completed(8), ['five'])
  assert.equal(late.appeared(5, 'five', 8), false)
  assert.equal(late.appeared(8, 'eight', 8), true)
  assert.equal(late.appeared(8, 'eight', 8), false)
})

test('a line beyond the end of a page is left for the next page to read', () => {
  const late = new LateLines()
  late.hide([5, 8], 2)
  late.appeared(8, 'eight', 2)
  // The page ends before the line. The next page starts there and finds it in the log.
  assert.deepEqual(late.completed(6), [])
  assert.deepEqual(late.hide([], 6), [])
  assert.equal(late.appeared(5, 'five', 6), true)
})

test('an id excluded from an earlier page is excluded from the next one only if it is in that range', () => {
  const late = new LateLines()
  late.hide([3, 9], 2)
  late.completed(9)
  assert.deepEqual(late.hide([12], 9), [12])
  assert.equal(late.appeared(3, 'three', 9), true)
})
