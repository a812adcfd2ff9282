import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LogThrottle } from './log-throttle.ts'

test('the first event is logged immediately, later ones at most once per interval, with the number skipped', () => {
  let now = 0
  const throttle = new LogThrottle(10, () => now)
  assert.equal(throttle.record(), 1)
  now = 9
  assert.equal(throttle.record(), null)
  assert.equal(throttle.record(5), null)
  now = 10
  assert.equal(throttle.record(), 7)
  now = 11
  assert.equal(throttle.record(), null)
})
