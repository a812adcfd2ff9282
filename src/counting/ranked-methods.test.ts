import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fc } from '../../test/support/fast-check.ts'
import { atOnce, type RankedMethod, type RankedPaper, type RankedTerms } from './ranked.ts'
import { rankedMethods } from './ranked-methods.ts'

const all = [0, 1, 2, 3, 4]
const papersWith = (minLength: number) =>
  fc.array(
    fc.record({
      paper: fc.shuffledSubarray(all, { minLength }).map((order) => all.map((one) => order.indexOf(one) + 1)),
      weight: fc.bigInt(1n, 6n),
    }),
    { minLength: 1, maxLength: 10 },
  )
const seats = fc.integer({ min: 1, max: 4 })
const sorted = (some: readonly number[]) => some.toSorted((a, b) => a - b)

/** Everybody whom some fall of the lots elects, as one list for each fall. */
function everyResult(method: RankedMethod, terms: RankedTerms, cast: RankedPaper[]): number[][] {
  const { tie, elected } = atOnce(method.count(terms, cast))
  if (!tie) return [sorted(elected)]
  return tie.among.flatMap((one) =>
    everyResult(method, { ...terms, lots: [...(terms.lots ?? []), one] }, cast),
  )
}

for (const [name, method] of Object.entries(rankedMethods)) {
  const papers = papersWith(method.ranksAll ? all.length : 1)
  const count = (seats: number, cast: RankedPaper[], more = {}) =>
    atOnce(method.count({ candidates: 5, seats, ...more }, cast))

  test(`${name}: however the lots fall, each seat gets one candidate`, async () => {
    await fc.assert(
      fc.property(seats, papers, (seats, cast) => {
        for (const elected of everyResult(method, { candidates: 5, seats }, cast))
          assert.deepEqual([elected.length, new Set(elected).size], [seats, seats])
      }),
    )
  })

  test(`${name}: a paper of weight n counts like n papers, in any order`, async () => {
    await fc.assert(
      fc.property(seats, papers, (seats, cast) => {
        const single = cast.flatMap(({ paper, weight }) =>
          Array.from({ length: Number(weight) }, () => ({ paper, weight: 1n })),
        )
        assert.deepEqual(count(seats, single.reverse()), count(seats, cast))
      }),
    )
  })

  test(`${name}: the order of the names on the paper elects nobody`, async () => {
    await fc.assert(
      fc.property(seats, papers, (seats, cast) => {
        const straight = count(seats, cast)
        const mirrored = count(
          seats,
          cast.map((one) => ({ ...one, paper: one.paper.toReversed() })),
        )
        assert.equal(mirrored.tie === null, straight.tie === null)
        if (!straight.tie)
          assert.deepEqual(sorted(mirrored.elected.map((one) => 4 - one)), sorted(straight.elected))
      }),
    )
  })

  // By points, the favourite of a majority can lose to everybody's second choice.
  if (name !== 'borda')
    test(`${name}: the first choice of a majority is elected, unless they have withdrawn`, async () => {
      await fc.assert(
        fc.property(seats, papers, (seats, cast) => {
          const majority = { paper: [0, 0, 1, 0, 0], weight: cast.reduce((all, one) => all + one.weight, 1n) }
          assert.ok(count(seats, [...cast, majority]).elected.includes(2))
          assert.ok(!count(seats, [...cast, majority], { withdrawn: [2] }).elected.includes(2))
        }),
      )
    })

  test(`${name}: blank papers elect nobody`, () => {
    for (const seats of [1, 5]) {
      const { elected, tie } = count(seats, [{ paper: [0, 0, 0, 0, 0], weight: 3n }])
      assert.deepEqual([elected, tie], [[], null])
    }
  })
}
