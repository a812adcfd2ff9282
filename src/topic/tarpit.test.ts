import assert from 'node:assert/strict'
import { test } from 'node:test'
import { onBeat, tarpitDelayMs } from './tarpit.ts'

test('a refused client waits five seconds, longer in a crowd, but not until its browser gives up', () => {
  assert.deepEqual([0, 200, 400, 100_000].map(tarpitDelayMs), [5000, 5000, 10_000, 20_000])
})

test('a crowd is answered together, and no client in less than five seconds', () => {
  assert.deepEqual(
    [100, 1900, 2100].map((now) => now + onBeat(20_000, now)),
    [20_000, 20_000, 22_000],
  )
  assert.equal(onBeat(5000, 100), 5000)
})
