import assert from 'node:assert/strict'
import { test } from 'node:test'
import { tarpitDelayMs } from './tarpit.ts'

test('who is refused waits for five seconds, and longer in a crowd, but not until their browser gives up', () => {
  assert.deepEqual([0, 200, 400, 100_000].map(tarpitDelayMs), [5000, 5000, 10_000, 20_000])
})
