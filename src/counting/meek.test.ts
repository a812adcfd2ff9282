import assert from 'node:assert/strict'
import { test } from 'node:test'
import { counted, lettersOf } from '../../test/support/ranked.ts'
import { meek } from './meek.ts'
import { scottishStv } from './scottish-stv.ts'

const rounded = (numbers: readonly string[] = []) => numbers.map((one) => Number(Number(one).toFixed(4)))

test('the quota falls as papers are exhausted', () => {
  // A keeps q of 10 and passes the rest to nobody, so q = (q + 5) / 3. B reaches the falling quota on the way.
  const { stages, elected } = counted(meek, { candidates: 3, seats: 2 }, '10 A, 3 B, 2 C')
  assert.equal(stages[0]?.quota, '5.000000001')
  assert.deepEqual(rounded([stages[1]?.quota ?? '']), [2.7778])
  assert.equal(lettersOf(elected), 'AB')
})

test('a surplus is balanced before anybody is excluded', () => {
  // The quota stays 60, so A passes on 40, of which three quarters go to B.
  const { stages } = counted(meek, { candidates: 4, seats: 2 }, '75 AB, 25 AC, 20 B, 40 C, 20 DB')
  assert.deepEqual(rounded(stages[1]?.votes), [60, 50, 50, 20])
  assert.deepEqual([stages[2]?.step, stages[2]?.candidate], ['exclusion', 3])
})

test('a paper that reaches an elected candidate late still pays its share', () => {
  // The papers of D skip A in the Scottish count, and so go to B at their full value.
  const papers = '34 AC, 27 B, 29 C, 9 DAB'
  const terms = { candidates: 4, seats: 2 }
  assert.equal(lettersOf(counted(scottishStv, terms, papers).elected), 'AB')
  assert.equal(lettersOf(counted(meek, terms, papers).elected), 'AC')
})

test('a tie that decides a seat stops the count', () => {
  const terms = { candidates: 3, seats: 2 }
  assert.deepEqual(counted(meek, terms, '5 AB, 5 AC').tie, { for: 'exclusion', among: [1, 2] })
  assert.equal(lettersOf(counted(meek, { ...terms, lots: [1] }, '5 AB, 5 AC').elected), 'AC')
})
