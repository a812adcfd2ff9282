import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Contention } from './contention.ts'
import { until } from '../../test/support/until.ts'

const locked = (): Error =>
  Object.assign(new Error('canceling statement due to lock timeout'), { code: '55P03' })

/** A lock held by somebody else, and transactions that need it. */
function lock() {
  let held = true
  let trying = 0
  let max = 0
  let attempts = 0
  return {
    release: () => (held = false),
    attempts: (): number => attempts,
    /** The maximum number of concurrent attempts since the last call. */
    maxAtOnce: (): number => {
      const found = max
      max = 0
      return found
    },
    transaction: async (): Promise<string> => {
      attempts++
      max = Math.max(max, ++trying)
      await new Promise((resolve) => setTimeout(resolve, 5))
      trying--
      if (held) throw locked()
      return 'done'
    },
  }
}

test('transactions that hit a lock retry one at a time until it is free', async () => {
  const contention = new Contention(60_000, () => performance.now())
  const { release, attempts, maxAtOnce, transaction } = lock()
  const rooms = Array.from({ length: 5 }, () => contention.retrier())
  const done = Promise.all(rooms.map((retry) => retry(transaction)))
  await new Promise(setImmediate)
  assert.equal(maxAtOnce(), 5, 'the first time each of them tries at once')
  await until('they try again', () => attempts() > 5)
  maxAtOnce()
  const before = attempts()
  await until('they try some more', () => attempts() > before + 2)
  assert.equal(maxAtOnce(), 1)
  release()
  assert.deepEqual(
    await done,
    Array.from({ length: 5 }, () => 'done'),
  )
  maxAtOnce()
  await Promise.all(rooms.map((retry) => retry(transaction)))
  assert.equal(maxAtOnce(), 5, 'who is through is free again')
})

test('a transaction is given up when the time limit is reached', async () => {
  let now = 0
  const contention = new Contention(1000, () => now)
  const retry = contention.retrier()
  let tries = 0
  const transaction = async (): Promise<void> => {
    tries++
    now += 400
    throw locked()
  }
  await assert.rejects(retry(transaction), { code: '55P03' })
  assert.equal(tries, 3)
})

test('a transaction that failed for another reason is not retried', async () => {
  const retry = new Contention(1000, () => 0).retrier()
  let tries = 0
  const transaction = async (): Promise<void> => {
    tries++
    throw Object.assign(new Error('x'), { code: '23505' })
  }
  await assert.rejects(retry(transaction), { code: '23505' })
  assert.equal(tries, 1)
})
