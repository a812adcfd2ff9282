import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { UpgradePacer } from './upgrade-pacer.ts'

test('the first upgrade is immediate, a crowd goes in ordered batches, and after a lull the next is immediate', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const pacer = new UpgradePacer()
  const gone: number[] = []
  const come = async (n: number): Promise<void> => {
    void pacer.wait().then(() => gone.push(n))
    await nextTurn()
  }
  for (let n = 0; n < 50; n++) await come(n)
  for (const expected of [1, 33, 50]) {
    assert.equal(gone.length, expected)
    t.mock.timers.tick(2)
    await nextTurn()
  }
  await come(50)
  assert.deepEqual(
    gone,
    Array.from({ length: 51 }, (_, n) => n),
  )
})
