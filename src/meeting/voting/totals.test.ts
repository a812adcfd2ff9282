import assert from 'node:assert/strict'
import { test } from 'node:test'
import { countChoices, isChoice } from './method.ts'
import { areTotals, namelessOf } from './totals.ts'

/** All lists of this length whose entries are among `values`. */
const listsOf = <One>(values: readonly One[], length: number): One[][] =>
  length === 0 ? [[]] : listsOf(values, length - 1).flatMap((list) => values.map((one) => [...list, one]))

for (const [method, seats] of [
  ['single', 1],
  ['limited', 2],
  ['approval', 1],
  ['each', 1],
] as const)
  test(`the totals of an election (${method}) are taken exactly if three papers can have them`, () => {
    const asked = { answers: { length: 3 }, election: { method, seats } }
    const sumsOf = (papers): string => {
      const { yes, no, blank } = countChoices(asked, papers)
      return String([...yes, ...no, blank])
    }
    const valid = listsOf([-1, 0, 1], 3).filter((paper) => isChoice(asked, paper))
    const possible = new Set(listsOf(valid, 3).map(sumsOf))
    for (const sums of listsOf([0, 1, 2, 3], 7)) {
      const totals = { papers: 3, tally: sums.slice(0, 3), against: sums.slice(3, 6), blank: sums[6] ?? 0 }
      assert.equal(areTotals(asked, totals), possible.has(String(sums)), String(sums))
      if (possible.has(String(sums))) assert.equal(sumsOf(namelessOf(asked, { totals })), String(sums))
    }
  })
