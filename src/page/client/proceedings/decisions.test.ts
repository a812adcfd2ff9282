import assert from 'node:assert/strict'
import { test } from 'node:test'
import { decisionsShown } from './decisions.ts'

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
