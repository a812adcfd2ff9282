import assert from 'node:assert/strict'
import { test } from 'node:test'
import { counted, lettersOf } from '../../test/support/ranked.ts'
import { scottishStv } from './scottish-stv.ts'
import { WrongLot } from './ties.ts'

const count = (candidates: number, seats: number, papers: string, more = {}) =>
  counted(scottishStv, { candidates, seats, ...more }, papers)

test('a surplus goes on with all papers, each at a value that is cut off after five decimals', () => {
  // The quota is 5, and 2/7 is 0.28571.
  const { stages, elected } = count(3, 2, '4 AB, 2 AC, 1 A, 3 B, 4 C')
  assert.deepEqual(
    stages.map(({ step, votes, exhausted }) => [step, ...votes, exhausted]),
    [
      ['first', '7.00000', '3.00000', '4.00000', '0.00000'],
      ['surplus', '5.00000', '4.14284', '4.57142', '0.28574'],
      ['exclusion', '5.00000', '0.00000', '4.57142', '4.42858'],
    ],
  )
  assert.equal(lettersOf(elected), 'AC')
})

test('blank papers do not raise the quota, and papers pass over a withdrawn candidate', () => {
  const { stages, elected } = count(3, 1, '50 , 9 A, 3 AB, 2 C', { withdrawn: [0] })
  assert.deepEqual(stages[0]?.votes, ['0.00000', '3.00000', '2.00000'])
  assert.equal(stages[0]?.quota, '3.00000')
  assert.equal(lettersOf(elected), 'B')
})

test('the latest stage at which they differed settles a tie', () => {
  // C and D are level after three stages. C led after the first, D after the second.
  const { settled, elected } = count(5, 1, '2 AD, 3 BC, 7 CD, 6 DC, 15 E, 0 A, 2 BD', {})
  assert.deepEqual(settled, [{ for: 'exclusion', among: [2, 3], by: 'earlier-stage', picked: 2 }])
  assert.equal(lettersOf(elected), 'D')
})

test('a tie that decides a seat stops the count, and the lot takes it on', () => {
  const papers = '3 A, 2 BC, 2 CB'
  const stopped = count(3, 1, papers)
  assert.deepEqual([stopped.tie, stopped.elected], [{ for: 'exclusion', among: [1, 2] }, []])
  assert.equal(lettersOf(count(3, 1, papers, { lots: [1] }).elected), 'C')
  assert.equal(lettersOf(count(3, 1, papers, { lots: [2] }).elected), 'B')
  assert.throws(() => count(3, 1, papers, { lots: [0] }), WrongLot)
  assert.throws(() => count(3, 1, papers, { lots: [1, 2] }), WrongLot)
})

test('a tie that cannot change who is elected needs no lot', () => {
  const { tie, elected, settled } = count(3, 1, '4 A, 2 BA, 2 CA')
  assert.deepEqual([tie, lettersOf(elected), settled.map(({ by }) => by)], [null, 'A', ['order']])
  assert.equal(lettersOf(count(10, 1, '3 I, 2 J, 1 HI').elected), 'I')
})

test('weights with decimals are counted exactly', () => {
  const { stages, elected } = count(2, 1, '1 A, 2 A, 4 B', { places: 1 })
  assert.deepEqual([stages[0]?.votes, stages[0]?.quota], [['0.300000', '0.400000'], '0.400000'])
  assert.equal(lettersOf(elected), 'B')
  assert.equal(lettersOf(count(2, 1, '9007199254740992 A, 9007199254740993 B').elected), 'B')
})
