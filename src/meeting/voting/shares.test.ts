import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sum } from '../../counting/decimal.ts'
import { boundOf, inShares, millionths, reaches, typedWeight } from '../../counting/shares.ts'
import { decide as decideBallots } from './outcome.ts'
import { presets } from '../assembly/presets.ts'
import { electByRanks, pilesOf } from './ranked-count.ts'
import { rankedMethodNames } from './ranks.ts'
import { runOffOf } from './repeat.ts'
import { type Majority, parseRules } from '../assembly/rules.ts'

const half: Majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails', by: 'shares' }

/** Each vote is an answer and a weight. `absent` are the weights of those who are not there. */
function decide(majority, votes: [number, string][], absent: string[] = [], isMotion = true) {
  const each = votes.map(([, weight]) => millionths(weight))
  const terms = {
    ...{ answers: { length: 3 }, majority, barred: [] },
    roles: isMotion ? ['yes', 'no', 'abstain'] : null,
    census: {
      entitled: votes.length + absent.length,
      shares: { entitled: inShares(sum([...each, ...absent.map(millionths)])) },
    },
  }
  const ballots = votes.map(([choice], n) => ({ choice, weight: each[n], source: 'online' as const }))
  return decideBallots(terms as never, ballots, { heads: votes.length, shares: sum(each) })
}

test('a weight is typed with a comma or a point, and is nothing else', () => {
  const typed = ['12,5', ' 012.500 ', '0', '100', '999999999999.999999']
  assert.deepEqual(typed.map(typedWeight), ['12.5', '12.5', '0', '100', '999999999999.999999'])
  for (const text of ['-1', '', 'many', '1e3', '1.000,5', '0.0000001', '1000000000000', 'NaN'])
    assert.equal(typedWeight(text), null, text)
})

test('sums are exact where floating point is not', () => {
  const level = decide({ ...half, tie: 'chair' }, [
    [0, '0.1'],
    [0, '0.2'],
    [1, '0.3'],
  ])
  assert.deepEqual([level.carried, level.tied, level.shares?.tally], [null, true, ['0.3', '0.3', '0']])
  const [more, less] = ['999999999999.999999', '999999999999.999998']
  assert.equal(
    decide(half, [
      [0, more],
      [1, less],
    ]).carried,
    true,
  )
  assert.equal(
    decide(half, [
      [0, more],
      [1, more],
    ]).carried,
    false,
  )
})

test('a bound is rounded towards the side that decides as the fraction does', () => {
  assert.deepEqual(boundOf(millionths('1000'), [2, 3], true), { reach: 'atLeast', limit: '666.666667' })
  assert.deepEqual(boundOf(millionths('1000'), [2, 3], false), { reach: 'above', limit: '666.666666' })
})

test('French article 26 needs most owners and two thirds of all shares', () => {
  const { article26 } = presets['fr-copro'].majorities
  const met = (votes, absent) => {
    const { carried, thresholds = [] } = decide(article26, votes, absent)
    return [carried, ...thresholds.map((one) => one.met)]
  }
  assert.deepEqual(
    met(
      [
        [0, '100'],
        [0, '100'],
      ],
      ['100'],
    ),
    [true, true, true],
  )
  assert.deepEqual(
    met(
      [
        [0, '100'],
        [0, '100'],
      ],
      ['100.000001'],
    ),
    [false, true, false],
  )
  assert.deepEqual(
    met(
      [
        [0, '800'],
        [1, '100'],
      ],
      ['100'],
    ),
    [false, false, true],
  )
})

test('nothing is carried by no shares, and a casting vote does not make up for the second threshold', () => {
  assert.equal(decide({ ...half, atLeast: true }, [[0, '0']]).carried, false)
  const and = { base: 'entitled', need: [3, 4], atLeast: true }
  const { carried, tied } = decide({ ...half, tie: 'chair', and }, [
    [0, '5'],
    [1, '5'],
  ])
  assert.deepEqual([carried, tied], [false, false])
})

test('the leaders of a choice by shares are those with the most shares', () => {
  const won = decide(
    half,
    [
      [0, '1'],
      [0, '1'],
      [2, '2.5'],
    ],
    [],
    false,
  )
  assert.deepEqual([won.winner, won.yes, won.no], [2, 1, 2])
  const open = decide(
    half,
    [
      [0, '1'],
      [0, '1'],
      [1, '3'],
      [2, '4'],
    ],
    [],
    false,
  )
  assert.deepEqual(runOffOf({ kind: 'choice', answers: ['A', 'B', 'C'] } as never, 1, open)?.answers, [
    'B',
    'C',
  ])
})

test('an owner may give a proxy to somebody who is no owner', () => {
  for (const name of ['de-weg', 'fr-copro']) assert.equal(presets[name].mandates.guests, true, name)
})

test("a meeting's ranked tie has a run-off, unless others than the tied can still win", () => {
  const next = (method, seats, ...papers) => {
    const terms = { kind: 'election', answers: ['A', 'B', 'C'], election: { method, seats } }
    const found = runOffOf(terms, 1, { election: electByRanks(terms.election, 3, pilesOf(papers)) })
    return found && `${found.election.seats} of ${found.answers.join()}`
  }
  const [a, b, c] = [
    [1, 0, 0],
    [0, 1, 2],
    [0, 2, 1],
  ]
  for (const method of rankedMethodNames)
    assert.equal(next(method, 1, [3, 1, 2], [3, 2, 1]), '1 of B,C', method)
  assert.equal(next('borda', 2, [1, 2, 3], [1, 3, 2]), '1 of B,C')
  assert.equal(next('scottish', 1, a, a, a, b, b, c, c), null)
})

test('a run-off keeps its terms, and re-opens nominations only if that answer is still on the paper', () => {
  const terms = {
    kind: 'election',
    answers: ['A', 'B', 'C', 'Nobody'],
    election: { method: 'single', seats: 1, reopen: true, dropsLast: true },
  }
  const next = (runOff) =>
    runOffOf(terms as never, 1, { election: { runOff, elected: [] } } as never)?.election
  assert.deepEqual([next([0, 1, 3]), next([0, 1, 2])], [terms.election, { ...terms.election, reopen: false }])
})

test('rules gain no field by being read, and impossible thresholds are refused', () => {
  for (const rules of Object.values(presets)) assert.deepEqual(parseRules(rules), rules)
  const fault = (changes) => (parseRules({ ...presets.de, ...changes }) as { text?: string }).text ?? ''
  const and = { base: 'cast', need: [1, 1], atLeast: false }
  assert.match(fault({ majorities: { ordinary: { ...half, and } } }), /majorities\.ordinary\.and/)
  assert.match(fault({ majorities: { ordinary: { ...half, by: 'flats' } } }), /majorities\.ordinary\.by/)
  assert.match(fault({ quorum: { at: 'vote', persons: 3, represented: true, by: 'shares' } }), /quorum\.need/)
})

test('exactly the limit is at least that, and not above it', () => {
  const isReached = (reach) => reaches(millionths('2.5'), { reach, limit: '2.5' })
  assert.deepEqual(['atLeast', 'above'].map(isReached), [true, false])
})
