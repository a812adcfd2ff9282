import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random } from '../../test/support/random.ts'
import type { Paper, Terms } from './method.ts'
import { methods } from './methods.ts'

const half = { base: 'decided', need: [1, 2], atLeast: false, tie: 'chair' } as const
const terms: Terms = { answers: 3, seats: 1, majority: half, roles: ['yes', 'no', 'abstain'] }
const basis = { electors: 40n, entitled: 50n }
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
  borda: 7,
  meek: 16,
}

function decideBy(method, papers) {
  const heads = { ...method.count(terms, papers), ...basis }
  return method.decide(terms, { heads, shares: heads })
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
    const decide = (papers) => decideBy(method, papers)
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

test('one heavy paper outvotes two light ones, and sums stay exact however large', () => {
  const { motion } = methods
  const papers = [3n, 1n, 1n].map((weight, n) => ({ paper: Math.min(n, 1), weight }))
  const { carried, yes, no } = decideBy(motion, papers)
  assert.deepEqual([carried, yes, no], [true, 3, 2])
  const close = [2n ** 53n + 1n, 2n ** 53n].map((weight, paper) => ({ paper, weight }))
  assert.equal(decideBy(motion, close).carried, true)
})
