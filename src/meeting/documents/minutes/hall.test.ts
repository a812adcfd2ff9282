import assert from 'node:assert/strict'
import { test } from 'node:test'
import { blankText } from './hall.ts'

test('a vote for nobody is an abstention by hand, and a blank paper where names are ranked', () => {
  const said = (method: string) =>
    blankText(
      { hall: {}, decision: { mode: 'named', election: { method }, outcome: { hall: {} } } },
      (key) => key,
    )
  assert.deepEqual([said('limited'), said('scottish')], ['hall.abstain', 'blank'])
})
