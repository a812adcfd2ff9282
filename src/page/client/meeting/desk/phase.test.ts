import assert from 'node:assert/strict'
import { test } from 'node:test'
import { localNow, momentOf, preparedFor } from './phase.ts'

const titled = (title) => ({ meeting: { state: 'open' }, agenda: [{ id: 1, title, state: 'now' }] })

test('a review ends when another officer changes the title that it would ask', () => {
  const state = titled('The fee is 60.')
  const local = { at: momentOf(state), review: { terms: { item: 1, question: 'The fee is 60.' } } }
  const kept = { ...local, prepared: preparedFor(state, local) }
  assert.equal(localNow(state, kept).review, local.review)
  assert.equal(localNow(titled('The fee is 55.'), kept).review, null)
})
