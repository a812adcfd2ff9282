import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Threshold } from '../assembly/rules.ts'
import { outcomeOf } from '../../../test/support/outcome.ts'
import { markWithheld, shownOutcome } from './withheld.ts'

/** Returns the visible counts of an election with one seat and ten papers. */
function shown(yes: number[], showAll?: boolean | Threshold): (number | null)[] {
  const census = { entitled: 10, present: 10, represented: 0, needed: 0, quorate: true, call: 1 } as const
  const terms = {
    kind: 'election' as const,
    roles: null,
    majority: null,
    census,
    barred: [],
    electors: { size: 10 },
  }
  const papers = Array.from({ length: 10 }, (_, n) => yes.map((votes) => Number(n < votes)))
  const outcome = outcomeOf({ ...terms, answers: yes, election: { method: 'approval', seats: 1 } }, papers)
  return shownOutcome(markWithheld(outcome, { elections: { method: 'approval', order: 'name', showAll } }))
    .tally
}

test('the counts of unelected candidates are all shown, all hidden, or shown if they reach a share of the papers', () => {
  for (const showAll of [undefined, true]) assert.deepEqual(shown([6, 2, 0], showAll), [6, 2, 0])
  assert.deepEqual(shown([6, 2, 0], false), [6, null, null])
  assert.deepEqual(shown([6, 2, 1], { need: [1, 5], atLeast: true }), [6, 2, null])
  assert.deepEqual(shown([6, 2, 3], { need: [1, 5], atLeast: false }), [6, null, 3])
})

test('a candidate who is elected, or still may be, is shown even below the threshold', () => {
  assert.deepEqual(shown([2, 1, 0], { need: [1, 2], atLeast: true }), [2, null, null])
  assert.deepEqual(shown([2, 1, 2], false), [2, null, 2])
})
