import assert from 'node:assert/strict'
import { test } from 'node:test'
import { item, motion, resultOf, stateOf } from '../../../../../test/support/page-state.ts'
import { atDividing } from './division.ts'
import { jointTerms } from './joint.ts'
import { nextTerms, voidVoteOn } from './void-vote.ts'

const heading = item(1, { state: 'now' })
const subItems = [2, 3, 4].map((id) => item(id, { kind: 'motion', parent: 1, text: `Text ${id}.` }))
const cancelled = (more) => resultOf(null, { mode: 'secret', barred: [7], ...more })

test('a joint vote keeps the secrecy and the voters of a cancelled one', () => {
  const state = stateOf([heading, ...subItems], { result: cancelled({ item: 1, items: [2, 3, 4] }) })
  const { items, mode, barred } = jointTerms(state, heading, 'motion')
  assert.deepEqual([items, mode, barred], [[2, 3, 4], 'secret', [7]])
})

test('an item whose secret vote was cancelled is not taken with open ones', () => {
  const state = stateOf([heading, ...subItems], { result: cancelled({ item: 3 }) })
  assert.deepEqual(jointTerms(state, heading, 'motion').items, [2, 4])
})

test('the parts of a divided motion keep them too', () => {
  const whole = motion({ state: 'now' })
  const state = stateOf([whole], { result: cancelled({ item: 1 }) })
  const [, { draft }] = atDividing(state, whole, ['We buy a boat.', 'We sell one.']).give
  assert.deepEqual([draft.mode, draft.barred], ['secret', [7]])
})

test('they pass to the proposals below a motion, as its prepared terms do', () => {
  const below = [
    item(2, { kind: 'motion', parent: 1, relation: 'clause' }),
    item(3, { kind: 'motion', parent: 1, relation: 'rival' }),
    item(4, { kind: 'amendment', parent: 2 }),
  ]
  const other = item(5, { kind: 'motion' })
  const more = { result: resultOf({}, { item: 6 }), voidVotes: [cancelled({ item: 1 })] }
  const state = stateOf([motion({ state: 'now' }), ...below, other], more)
  for (const one of below) {
    const { mode, barred } = nextTerms(state, one)
    assert.deepEqual([mode, barred], ['secret', [7]], one.kind)
  }
  assert.notEqual(nextTerms(state, other).mode, 'secret')
})

test('an amendment’s own open vote does not hide its motion’s secret one', () => {
  const amendment = item(2, { kind: 'amendment', parent: 1 })
  const more = { result: resultOf(null, { item: 2 }), voidVotes: [cancelled({ item: 1 })] }
  const { mode, barred } = nextTerms(stateOf([motion(), amendment], more), amendment)
  assert.deepEqual([mode, barred], ['secret', [7]])
})

test('the ballot for an empty seat keeps those of the ballot before it', () => {
  const office = item(1, { kind: 'election', state: 'now', voted: true })
  const result = resultOf({}, { kind: 'election', manner: 'paper', barred: [7] })
  const { manner, barred } = nextTerms(stateOf([office], { result }), office)
  assert.deepEqual([manner, barred], ['paper', [7]])
})

test('a vote that the page once saw cancelled is not void unless the server says so', () => {
  const result = resultOf({}, { item: 2 })
  const former = cancelled({ item: 3 })
  assert.equal(voidVoteOn(stateOf(subItems, { result, results: [former], voidVotes: [] }), 3), undefined)
  assert.equal(voidVoteOn(stateOf(subItems, { result, voidVotes: [former] }), 3), former)
})
