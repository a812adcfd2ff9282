import assert from 'node:assert/strict'
import { test } from 'node:test'
import { item, standing } from '../../../../test/support/page-state.ts'
import { testRows } from '../../../../test/support/rows.ts'
import { decisionsShown, isUnopposed } from './decisions.ts'

test('the closing screen names a postponed motion, but not the clauses that go with it', () => {
  const postponed = { kind: 'motion', text: '', state: 'postponed', voted: false }
  const agenda = [
    { ...postponed, id: 1, parent: null, label: '1', title: 'Pond' },
    { ...postponed, id: 2, parent: 1, label: '1.1', title: 'Loan' },
  ]
  assert.deepEqual(
    decisionsShown({ agenda }).map(({ name, outcome }) => [name, outcome]),
    [['1 Pond', 'Postponed']],
  )
})

testRows(
  'a winner is unopposed only if nobody else stood',
  (names) =>
    isUnopposed(item(1, { candidates: standing(...names), outcome: { verdict: 'elected', names: ['Di'] } })),
  [
    [['Di'], true],
    [['Di', 'Ed'], false],
    [[], false],
  ],
)
