import assert from 'node:assert/strict'
import { test } from 'node:test'
import { costOf, Quota } from './quota.ts'

test('reserved bytes are settled as stored, released, or in doubt until the next recount', async () => {
  const quota = new Quota(1000)
  await quota.recount(() => Promise.resolve(300))
  assert.equal(quota.left, 700)
  assert.equal(quota.take(600), true)
  // Both are in flight, and together they would exceed the quota.
  assert.equal(quota.take(101), false)
  assert.equal(quota.take(100), true)
  assert.equal(quota.left, 0)
  quota.settle(100, 'notStored')
  quota.settle(600, 'stored')
  assert.equal(quota.left, 100)
  assert.equal(quota.take(50), true)
  quota.settle(50, 'unknown')
  assert.deepEqual([quota.left, quota.doubtful], [50, true])
  await quota.recount(() => Promise.resolve(900))
  assert.deepEqual([quota.left, quota.doubtful], [100, false])
  quota.gone(400)
  assert.equal(quota.left, 500)
  assert.equal(quota.take(-100), true)
  quota.settle(-100, 'stored')
  assert.equal(quota.left, 600)
})

test('writes during a recount are never undercounted', async () => {
  const quota = new Quota(1000)
  quota.take(200)
  let tell = (_sum: number): void => undefined
  const counted = quota.recount(() => new Promise((resolve) => (tell = resolve)))
  quota.take(300)
  quota.settle(200, 'stored')
  quota.settle(300, 'stored')
  tell(200)
  await counted
  // The first write is included in the sum, but the quota cannot know that.
  assert.deepEqual([quota.left, quota.doubtful], [300, true])
  await quota.recount(() => Promise.resolve(500))
  assert.deepEqual([quota.left, quota.doubtful], [500, false])
})

test('usage above the limit, as after the limit was lowered, leaves no quota', async () => {
  const quota = new Quota(1000)
  await quota.recount(() => Promise.resolve(5000))
  assert.equal(quota.left, 0)
  assert.equal(quota.take(1), false)
  assert.equal(quota.take(-10), true)
})

test('a document costs 1 KiB, and its content costs its length plus 128 bytes', () =>
  assert.deepEqual([0, 1, 1000].map(costOf), [1024, 1153, 2152]))
