import assert from 'node:assert/strict'
import { test } from 'node:test'
import { planSuccession } from './succession.ts'

const elected = (meeting: number, office: string, winners: string[], losers: string[] = [], more = {}) => ({
  ...{ meeting, office, winners, losers, hasRunOff: false, isDue: meeting > 1 },
  ...more,
})
function plan(...elections) {
  const { winners, leaving } = planSuccession(elections)
  return [winners, leaving].map((seats) => seats.map(({ name }) => name).join())
}

test('the last holder of an office leaves, however its election was titled, unless they won again', () => {
  const before = [
    elected(1, 'Election of the Chair 2026', ['Ada']),
    elected(1, 'Wahl des Kassierers', ['Ben']),
  ]
  assert.deepEqual(plan(...before, elected(2, 'Chair', ['Cy'])), ['Cy', 'Ada'])
  assert.deepEqual(plan(...before, elected(2, 'Neuwahl des Kassierers', ['Cy'])), ['Cy', 'Ben'])
  assert.deepEqual(plan(...before, elected(2, 'Chair', ['Ada'])), ['Ada', ''])
  assert.deepEqual(plan(...before, elected(2, 'Vice chair', ['Cy'])), ['Cy', ''])
  assert.deepEqual(plan(...before, elected(2, 'Chair', ['Cy']), elected(2, 'Secretary', ['Ada'])), [
    'Cy,Ada',
    '',
  ])
})

test('whoever stood in vain leaves, unless they hold another office or a run-off is to come', () => {
  assert.deepEqual(plan(elected(2, 'Chair', ['Cy'], ['Ada'])), ['Cy', 'Ada'])
  assert.deepEqual(plan(elected(1, 'Treasurer', ['Ada']), elected(2, 'Chair', ['Cy'], ['Ada'])), ['Cy', ''])
  assert.deepEqual(plan(elected(2, 'Board', ['Cy'], ['Ada'], { hasRunOff: true })), ['Cy', ''])
  assert.deepEqual(plan(elected(1, 'Chair', ['Cy'], ['Ada'])), ['', ''])
})

test('last year’s winners stay in a body whose seats are up in turn', () => {
  assert.deepEqual(plan(elected(1, 'Board member', ['Ada']), elected(2, 'Board member', ['Ben'])), [
    'Ben',
    '',
  ])
  assert.deepEqual(plan(elected(1, 'Stewards', ['Ada', 'Ben']), elected(2, 'Stewards', ['Cy', 'Di'])), [
    'Cy,Di',
    '',
  ])
})

test('of two elections that are both due, the later one decides an office', () => {
  assert.deepEqual(plan(elected(2, 'Treasurer', ['Ada']), elected(3, 'Chair', ['Ben'])), ['Ada,Ben', ''])
  assert.deepEqual(plan(elected(2, 'Chair', ['Ada']), elected(3, 'Chair', ['Ben'])), ['Ben', 'Ada'])
})
