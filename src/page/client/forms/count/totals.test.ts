import assert from 'node:assert/strict'
import { test } from 'node:test'
import { noTotals, rowsOf } from './totals.tsx'

test('the count of a sole candidate’s papers has a place for abstentions', () => {
  const poll = { answers: ['Ada'], manner: 'paper', election: { method: 'each', seats: 1 } }
  const labels = rowsOf(poll, noTotals(poll)).map(([label]) => label)
  assert.deepEqual(labels, ['For Ada', 'Against Ada', 'Blank papers and abstentions'])
})
