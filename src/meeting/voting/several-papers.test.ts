import assert from 'node:assert/strict'
import { test } from 'node:test'
import { millionths } from '../../counting/shares.ts'
import { sharesPerPaper, totalsGiveAway } from './several-papers.ts'

test('a paper carries the most shares that make whole papers, if each member gets a few', () => {
  const perPaper = (...weights: string[]) => sharesPerPaper(weights.map(millionths))
  assert.equal(perPaper('30', '25', '10'), millionths('5'))
  assert.equal(perPaper('0.5', '1.25'), millionths('0.25'))
  assert.equal(perPaper('1', '30'), millionths('1'))
  assert.equal(perPaper('1', '31'), null)
  assert.equal(perPaper('0', '1', '2'), null)
})

test('totals give a member away whose papers no others match, or a few whose votes a division shows', () => {
  const hidden = [
    [6, 5, 2, 1, 1, 1, 1, 1, 1, 1],
    [3, 3, 2, 2, 1, 1],
    [5, 5, 5, 5, 5, 1, 1, 1, 1, 1],
  ]
  const shown = [
    [16, 8, 4, 2, 1],
    [5, 1, 1, 1, 1],
    [2, 2, 2, 2, 1],
    [5, 5, 5, 5, 5, 6, 6],
    [10, 10, 1, 1, 1, 1, 1, 1],
  ]
  assert.deepEqual([hidden.filter(totalsGiveAway), shown.filter(totalsGiveAway)], [[], shown])
})
