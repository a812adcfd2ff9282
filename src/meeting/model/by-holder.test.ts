import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random, seed } from '../../../test/support/random.ts'
import { ByHolder } from './by-holder.ts'

test("after any changes, a holder's entries are those that a scan finds", () => {
  const random = new Random(seed)
  const casters = new ByHolder((holder: number) => holder, [[1, 2]])
  for (let step = 0; step < 2000; step++) {
    if (random.chance(0.01)) casters.clear()
    else if (random.chance(0.3)) casters.delete(random.below(12))
    else casters.set(random.below(12), random.below(4))
    for (const holder of [0, 1, 2, 3]) {
      const scanned = Array.from(casters).flatMap(([member, by]) => (by === holder ? [member] : []))
      assert.deepEqual(casters.heldBy(holder), scanned)
    }
  }
})
