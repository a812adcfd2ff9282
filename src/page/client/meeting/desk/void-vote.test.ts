import assert from 'node:assert/strict'
import { test } from 'node:test'
import { item, resultOf, stateOf } from '../../../../../test/support/page-state.ts'
import { voidVoteOn } from './void-vote.ts'

const subItems = [2, 3].map((id) => item(id, { kind: 'motion' }))
const cancelled = (more) => resultOf(null, more)

test('a vote that the page once saw cancelled is not void unless the server says so', () => {
  const result = resultOf({}, { item: 2 })
  const former = cancelled({ item: 3 })
  assert.equal(voidVoteOn(stateOf(subItems, { result, results: [former], voidVotes: [] }), 3), undefined)
  assert.equal(voidVoteOn(stateOf(subItems, { result, voidVotes: [former] }), 3), former)
})
