import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../../../test/support/assembly.ts'
import { noDetails } from '../../../../meeting/parts/details/data.ts'
import { majorityFor } from '../../../../meeting/voting/needed.ts'
import { termsOf, withMethod, withSeats } from '../../forms/terms/terms.ts'

const rules = { ...houseRules, elections: { method: 'single', order: 'name', showAll: true } }
const termsFor = (title: string) =>
  termsOf({ kind: 'election', title, draft: null }, { assembly: { rules }, details: noDetails })

test('more seats or more marks do not change the majority of an election', () => {
  const one = termsFor('Kassenprüfer')
  const needed = majorityFor(rules, one)
  assert.deepEqual([one.election.seats, needed?.need], [1, [1, 2]])
  const two = termsFor('Zwei Kassenprüfer')
  assert.deepEqual([two.election.method, two.election.seats], ['limited', 2])
  for (const terms of [two, withSeats(one, 2), withMethod(one, 'approval', 1)])
    assert.deepEqual(majorityFor(rules, terms), needed)
})

test('nor do they turn an election by shares into one by heads', () => {
  const ordinary = { ...rules.majorities.ordinary, by: 'shares' }
  const byShares = { ...rules, majorities: { ordinary } }
  assert.equal(withSeats(termsFor('Beirat'), 2, byShares).majority.by, 'shares')
})
