import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random } from '../../test/support/random.ts'
import type { Paper, Terms } from './method.ts'
import { methods } from './methods.ts'

const half = { base: 'decided', need: [1, 2], atLeast: false, tie: 'chair' } as const
const terms: Terms = { answers: 3, seats: 1, majority: half, roles: ['yes', 'no', 'abstain'] }
const basis = { electors: 40, entitled: 50 }
const numbers = [-1, 0, 1, 2, 3]
const inputs: Paper[] = [
  null,
  ...numbers,
  ...numbers.flatMap((a) => numbers.flatMap((b) => numbers.map((c) => [a, b, c]))),
]
const possible = {
  motion: 4,
  choice: 4,
  single: 4,
  limited: 4,
  approval: 8,
  each: 27,
  scottish: 16,
  schulze: 26,
  meek: 16,
}

for (const [name, method] of Object.entries(methods)) {
  const valid = inputs.filter((input) => 'paper' in method.read(terms, input))

  test(`${name} reads exactly the papers that can be cast`, () => {
    assert.equal(valid.length, possible[name])
    for (const input of [undefined, '1', 0.5, {}, [], [1, 0], [1, 0, 0, 0], ['1', 0, 0], [0.5, 0, 0]])
      assert.deepEqual(method.read(terms, input), { fault: 'form' })
  })

  test(`${name} decides alike on a paper with a weight and on so many single papers`, () => {
    const random = new Random(1)
    const decide = (papers) => method.decide(terms, method.count(terms, papers), basis)
    const carried = new Set<unknown>()
    for (let round = 0; round < 100; round++) {
      const papers = Array.from({ length: random.below(6) }, () => ({
        paper: random.pick(valid),
        weight: BigInt(1 + random.below(5)),
      }))
      const single = papers.flatMap(({ paper, weight }) =>
        Array.from({ length: Number(weight) }, () => ({ paper, weight: 1n })),
      )
      assert.deepEqual(decide(papers), decide(single.reverse()))
      carried.add(decide(papers).carried)
    }
    assert.ok(carried.has(true) && carried.has(false))
  })
}

test('one heavy paper outvotes two light ones, and more votes than stay exact are refused', () => {
  const { motion } = methods
  const papers = [3n, 1n, 1n].map((weight, n) => ({ paper: Math.min(n, 1), weight }))
  const { carried, yes, no } = motion.decide(terms, motion.count(terms, papers), basis)
  assert.deepEqual([carried, yes, no], [true, 3, 2])
  assert.throws(() => motion.count(terms, [{ paper: 0, weight: 2n ** 53n }]), /at most 1000000000000 votes/)
})
