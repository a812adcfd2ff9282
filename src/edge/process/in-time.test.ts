import assert from 'node:assert/strict'
import { test } from 'node:test'
import { inTime } from './in-time.ts'

test('work that never ends is given up with the error that its caller chooses', async () => {
  const late = inTime(new Promise(() => undefined), 5, (reason) => new RangeError(`-bus: ${reason}`))
  await assert.rejects(late, new RangeError('-bus: no answer within 0.005 s'))
})

test('work that ends gives its own result or error', async () => {
  assert.equal(await inTime(Promise.resolve(7), 60_000), 7)
  await assert.rejects(inTime(Promise.reject(new Error('refused')), 60_000), /refused/)
})
