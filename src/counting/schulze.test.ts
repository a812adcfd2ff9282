import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fc } from '../../test/support/fast-check.ts'
import { counted, lettersOf } from '../../test/support/ranked.ts'
import { atOnce } from './ranked.ts'
import { schulze } from './schulze.ts'

const count = (candidates: number, seats: number, papers: string, more = {}) =>
  counted(schulze, { candidates, seats, ...more }, papers)

test('a cycle is broken at its weakest defeat', () => {
  // A beats B by 7, B beats C by 9, and C beats A by 8.
  const { pairs, order, elected } = count(3, 1, '4 ABC, 5 BCA, 3 CAB')
  assert.deepEqual(pairs, [
    ['0', '7', '4'],
    ['5', '0', '9'],
    ['8', '3', '0'],
  ])
  assert.deepEqual([lettersOf(order), lettersOf(elected)], ['BCA', 'B'])
})

test('an even cycle is a tie, and a lot fills one seat at a time', () => {
  const papers = '1 ABC, 1 BCA, 1 CAB'
  assert.deepEqual(count(3, 2, papers).tie, { for: 'seat', among: [0, 1, 2] })
  assert.deepEqual(count(3, 2, papers, { lots: [2] }).tie, { for: 'seat', among: [0, 1] })
  assert.equal(lettersOf(count(3, 2, papers, { lots: [2, 1] }).elected), 'CB')
})

test('candidates who are level need no lot if there are seats for all of them', () => {
  const { elected, tie } = count(4, 2, '2 A=BC=D')
  assert.deepEqual([lettersOf(elected), tie], ['AB', null])
  const third = count(4, 3, '2 A=BC=D')
  assert.deepEqual([lettersOf(third.elected), third.tie?.among], ['AB', [2, 3]])
})

test('the meaning of an empty rank can change the winner', () => {
  assert.equal(lettersOf(count(2, 1, '3 A, 2 BA').elected), 'A')
  assert.equal(lettersOf(count(2, 1, '3 A, 2 BA', { unranked: 'no-opinion' }).elected), 'B')
})

test('whoever beats each of the others is elected', async () => {
  const paper = fc.record({
    paper: fc.array(fc.nat(4), { minLength: 4, maxLength: 4 }),
    weight: fc.bigInt(1n, 5n),
  })
  await fc.assert(
    fc.property(fc.array(paper, { maxLength: 9 }), (papers) => {
      const over = (a: number, b: number) =>
        papers
          .filter(({ paper }) => (paper[a] || 9) < (paper[b] || 9))
          .reduce((all, one) => all + one.weight, 0n)
      const all = [0, 1, 2, 3]
      const winner = all.find((a) => all.every((b) => a === b || over(a, b) > over(b, a)))
      fc.pre(winner !== undefined)
      assert.deepEqual(atOnce(schulze.count({ candidates: 4, seats: 1 }, papers)).elected, [winner])
    }),
  )
})
