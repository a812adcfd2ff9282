import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isCountOf } from './recount.ts'

test('a ranked result must follow from all ranks of the ballots, and not only from their first choices', () => {
  const election = { method: 'scottish', seats: 1 } as const
  const told = { elected: [0], stages: [], settled: [], tie: null }
  const others = [
    [1, 0, 0],
    [1, 0, 0],
    [0, 1, 0],
    [0, 1, 0],
  ]
  assert.equal(isCountOf(told, election, 3, [...others, [2, 0, 1], 'unread']), true)
  assert.equal(isCountOf(told, election, 3, [...others, [0, 2, 1]]), false)
  assert.equal(isCountOf(told, election, 3, [...others, [0, 0, 1]]), false, 'a tie needs a lot')
  const lot = { for: 'exclusion', among: [0, 1], by: 'lot', picked: 1 } as const
  assert.equal(isCountOf({ ...told, settled: [lot] }, election, 3, [...others, [0, 0, 1]]), true)
})
