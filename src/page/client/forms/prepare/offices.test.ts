import assert from 'node:assert/strict'
import { test } from 'node:test'
import { item } from '../../../../../test/support/page-state.ts'
import { addingOffices } from './offices.ts'

test('new offices take the terms of their heading, with their own seats and question', () => {
  const terms = { kind: 'election', answers: [], mode: 'secret', majority: 'ordinary', barred: [7] }
  const draft = { ...terms, question: 'Board?', office: 'chair', election: { method: 'single', seats: 1 } }
  const offices = [
    { title: 'Treasurer', candidates: [] },
    { title: 'Auditors', seats: 2, candidates: [] },
  ]
  const { items } = addingOffices(item(1, { kind: 'election', draft }), offices, undefined)
  assert.deepEqual(
    items.map(({ draft: { question, office, mode, barred, election } }) => [
      question,
      office,
      mode,
      barred,
      election.seats,
    ]),
    [
      ['', undefined, 'secret', [7], 1],
      ['', undefined, 'secret', [7], 2],
    ],
  )
  assert.equal(items[0].draft.majority, 'ordinary')
})
