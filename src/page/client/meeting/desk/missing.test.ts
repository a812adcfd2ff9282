import assert from 'node:assert/strict'
import { test } from 'node:test'
import { missingNow } from './missing.ts'

const told = (count: number, lost = 0) => ({
  ...{ poll: 7, count, lost },
  people: Array.from({ length: Math.min(count, 30) }, (_, id) => ({
    id,
    name: '',
    connection: 'here' as const,
  })),
})

test('a whole list stands only beside its own count', () => {
  assert.deepEqual(missingNow(told(10), 10), told(10))
  assert.deepEqual(
    [missingNow(told(10), 1), missingNow(told(9), 10), missingNow(told(30), 31)],
    [null, null, null],
  )
})

test('the sample of a crowd takes its numbers from the count, while more are missing than it names', () => {
  assert.deepEqual(missingNow(told(9000, 500), 400), told(400, 400))
  assert.equal(missingNow(told(9000), 30), null)
})
