import assert from 'node:assert/strict'
import { test } from 'node:test'
import { inSteps } from './in-steps.ts'
import { rankedMethods } from './ranked-methods.ts'
import { countPiles } from './ranks.ts'

const piles = [
  { ranks: [1, 2, 3], times: 5 },
  { ranks: [2, 1, 3], times: 4 },
  { ranks: [3, 2, 1], times: 2 },
]

test('counts inside plain work pause, side by side, and give what they give at once', async () => {
  const workOf = (seats: number) => () =>
    Object.values(rankedMethods).map((method) => countPiles(method, { answers: 3, seats }, piles))
  const pauses: number[] = []
  const counted = [1, 2].map((seats) => inSteps(workOf(seats), async () => pauses.push(seats)))
  assert.deepEqual([await counted[0], await counted[1]], [workOf(1)(), workOf(2)()])
  assert.ok(pauses.indexOf(2) < pauses.lastIndexOf(1) && pauses.length > 12, pauses.join())
})

test('work without a count does not wait, and its errors are its own', () => {
  const never = () => assert.fail('it paused')
  assert.equal(
    inSteps(() => 7, never),
    7,
  )
  assert.throws(() => inSteps(() => JSON.parse('{'), never), SyntaxError)
})
