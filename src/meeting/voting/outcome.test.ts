import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judge, neededOf, type Ties } from '../../counting/majority.ts'
import { outcomeLines } from './lines.ts'
import { outcomeOf as outcomeOfChoices } from '../../../test/support/outcome.ts'
import { breakTie } from './outcome.ts'
import type { Majority } from '../assembly/rules.ts'
import type { Question } from '../model/poll.ts'

const bases = ['decided', 'cast', 'present', 'entitled'] as const

function decideMotion(majority: Majority, { yes, no, abstain, blank }, { electors, entitled }) {
  const counted = Object.entries({ yes, no, silent: abstain + blank, electors, entitled })
  const votes = Object.fromEntries(counted.map(([name, amount]) => [name, BigInt(amount)]))
  const { thresholds: _, ...decided } = judge(majority, () => votes as never)
  return decided
}

/** A literal implementation of the rule, using big integers: yes / B is compared with n / d. */
function isCarried(majority: Majority, yes: number, of: number): boolean {
  const [n, d] = majority.need.map(BigInt) as [bigint, bigint]
  const [votes, base] = [BigInt(yes) * d, n * BigInt(of)]
  return of > 0 && (majority.atLeast ? votes >= base : votes > base)
}

test('300 majorities are decided as by comparing fractions, and one vote fewer than needed is not enough', () => {
  const fractions = [
    [1, 2],
    [2, 3],
    [3, 4],
    [1, 3],
    [15, 100],
    [333, 1000],
    [4, 5],
    [999, 1000],
  ] as const
  let seen = 0
  for (const [index, need] of fractions.entries())
    for (const atLeast of [true, false])
      for (const base of bases)
        for (const [yes, no, abstain] of [
          [0, 0, 0],
          [1, 0, 5],
          [2, 1, 0],
          [20, 10, 4],
          [66, 34, 1],
        ] as const) {
          seen++
          const majority: Majority = { base, need: [...need], atLeast, tie: 'fails' }
          const [electors, entitled] = [yes + no + abstain + index, 3 * (yes + no + abstain) + index]
          const sums = { decided: yes + no, cast: yes + no + abstain, present: electors, entitled }
          const decided = decideMotion(majority, { yes, no, abstain, blank: 0 }, { electors, entitled })
          const expected = isCarried(majority, yes, sums[base])
          assert.deepEqual(decided, {
            carried: expected,
            tied: false,
            of: sums[base],
            needed: decided.needed,
            minimum: null,
          })
          if (sums[base] === 0) continue
          assert.ok(isCarried(majority, decided.needed, sums[base]))
          assert.ok(!isCarried(majority, decided.needed - 1, sums[base]))
        }
  assert.ok(seen >= 300, String(seen))
})

const question = (changes: Partial<Question> = {}): Question => ({
  ...{ number: 1, kind: 'motion', mode: 'named', roles: ['yes', 'no', 'abstain'], repeats: null, barred: [] },
  majority: { base: 'decided', need: [1, 2], atLeast: false, tie: 'chair' },
  census: { entitled: 20, present: 9, represented: 1, needed: 5, quorate: true, call: 1 },
  electors: new Set([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]),
  ...changes,
})

function outcomeOf(asked: Question, tally: number[], blank = 0, ties?: Ties) {
  const times = (length: number, choice: number | null) => Array.from({ length }, () => choice)
  return outcomeOfChoices(
    { ...asked, answers: tally },
    [...tally.flatMap(times), ...times(blank, null)],
    ties,
  )
}

test('exactly half of the votes is a tie if the rules have somebody break it, and fails otherwise', () => {
  const tied = outcomeOf(question(), [4, 4, 1])
  assert.deepEqual([tied.carried, tied.tied, tied.notVoted], [null, true, 1])
  for (const answer of [0, 1])
    assert.equal(breakTie(tied, question(), { answer, by: 'chair', name: 'Ada' }).carried, answer === 0)
  const half = { need: [1, 2], atLeast: false, tie: 'fails' } as const
  assert.equal(
    outcomeOf(question({ majority: { ...half, need: [1, 2], base: 'decided' } }), [4, 4, 1]).carried,
    false,
  )
  // Nobody has voted for anything.
  assert.deepEqual(outcomeOf(question(), [0, 0, 3]).carried, false)
})

const withAbstentions = question({ majority: { base: 'cast', need: [1, 2], atLeast: false, tie: 'chair' } })

test('where abstentions count, a tie is exactly half of all votes', () => {
  const carried = (...tally: number[]) => outcomeOf(withAbstentions, tally).carried
  assert.deepEqual([carried(1, 1, 8), carried(4, 4, 1), carried(4, 1, 5)], [false, false, false])
  assert.deepEqual([carried(5, 5, 0), carried(5, 4, 1), carried(6, 0, 4)], [null, null, true])
  assert.equal(
    outcomeLines(withAbstentions, ['Yes', 'No', 'Abstain'], outcomeOf(withAbstentions, [5, 4, 1])).at(-1)
      ?.text,
    'Tied: 5 yes of 10 votes with abstentions; the chair decides',
  )
})

test('equal votes below half can still be read as a tie, to check earlier minutes', () => {
  const carried = (...tally: number[]) => outcomeOf(withAbstentions, tally, 0, 'level').carried
  assert.deepEqual([carried(1, 1, 8), carried(5, 4, 1)], [null, false])
})

test('a further yes never hurts, a further no never helps, and one more yes carries every tie', () => {
  const counts = [0, 1, 2, 3, 4, 5]
  const tallies = counts.flatMap((yes) =>
    counts.flatMap((no) => counts.map((rest) => [yes, no, rest] as const)),
  )
  const needs: Majority['need'][] = [
    [1, 2],
    [2, 3],
    [1, 3],
  ]
  const minimums: Majority['minimum'][] = [undefined, { need: [1, 8], atLeast: true }]
  const majorities = bases.flatMap((base) =>
    needs.flatMap((need) =>
      minimums.flatMap((minimum) =>
        [true, false].map((atLeast): Majority => ({ base, need, atLeast, tie: 'chair', minimum })),
      ),
    ),
  )
  let ties = 0
  for (const majority of majorities) {
    const rank = (yes: number, no: number, abstain: number): number => {
      const { carried } = decideMotion(
        majority,
        { yes, no, abstain, blank: 0 },
        { electors: 16, entitled: 24 },
      )
      return [false, null, true].indexOf(carried)
    }
    for (const [yes, no, abstain] of tallies) {
      const [before, about] = [rank(yes, no, abstain), JSON.stringify({ majority, yes, no, abstain })]
      // The vote is that of somebody who had not voted, or who had abstained.
      for (const left of [abstain, Math.max(0, abstain - 1)]) {
        assert.ok(rank(yes + 1, no, left) >= before, about)
        assert.ok(rank(yes, no + 1, left) <= before, about)
      }
      if (before !== 1) continue
      ties++
      assert.equal(rank(yes + 1, no, abstain), 2, about)
    }
  }
  assert.ok(ties > 20, String(ties))
})

test('a minimum share of all entitled members may be required too; barred members do not count as entitled', () => {
  const majority: Majority = {
    ...{ base: 'decided', need: [1, 2], atLeast: false, tie: 'chair' },
    minimum: { need: [1, 4], atLeast: true },
  }
  assert.equal(outcomeOf(question({ majority }), [5, 1, 0]).carried, true)
  assert.equal(outcomeOf(question({ majority }), [4, 1, 0]).carried, false)
  assert.equal(outcomeOf(question({ majority, barred: [11, 12, 13, 14] }), [4, 1, 0]).carried, true)
  assert.deepEqual(outcomeOf(question({ majority }), [4, 1, 0]).minimum, { needed: 5, met: false })
  const failed = outcomeLines(
    question({ majority }),
    ['Yes', 'No', 'Abstain'],
    outcomeOf(question({ majority }), [4, 1, 0]),
  )
  assert.ok(failed.some(({ text }) => text === 'Of all entitled members 4 were for it, 5 needed'))
  const choice = question({ majority, kind: 'choice', roles: null })
  assert.deepEqual([outcomeOf(choice, [4, 1, 0]).winner, outcomeOf(choice, [5, 1, 0]).winner], [null, 0])
  // The chair cannot carry a motion that has too few votes.
  assert.equal(outcomeOf(question({ majority }), [4, 4, 0]).tied, false)
})

test('among several answers the one with the most votes, or with a majority, wins; in a tie none does', () => {
  const choice = { kind: 'choice', roles: null } as const
  const won = (majority: Majority | null, tally: number[]): number | null =>
    outcomeOf(question({ ...choice, majority }), tally).winner
  const half: Majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
  assert.equal(won(null, [2, 4, 3]), 1)
  assert.equal(won(half, [2, 4, 3]), null)
  assert.equal(won(half, [1, 1, 3]), 2)
  assert.equal(won(null, [3, 3, 1]), null)
  assert.equal(won(null, [0, 0, 0]), null)
})

test('the number of votes needed is the smallest that reaches the share', () => {
  assert.equal(neededOf(250, { need: [15, 100], atLeast: true }), 38)
  assert.equal(neededOf(100, { need: [1, 2], atLeast: false }), 51)
  assert.equal(neededOf(0, { need: [1, 2], atLeast: true }), 0)
})
