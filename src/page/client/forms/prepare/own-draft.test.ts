import assert from 'node:assert/strict'
import { test } from 'node:test'
import { like, testRows } from '../../../../../test/support/rows.ts'
import { draftFor } from '../../../../meeting/voting/item-terms.ts'
import { usualRules } from '../../../../meeting/voting/usual-rules.ts'
import { termsOf } from '../terms/terms.ts'
import { ownDraft } from './own-draft.ts'

const voters = { name: 'Plot holders', members: [1, 2] }
const above = { majority: 'statutes', mode: 'secret', barred: [3], class: voters }
const motion = {
  id: 1,
  kind: 'motion',
  parent: null,
  title: 'Pond',
  text: '',
  draft: { question: '', ...above },
}
const clause = { ...motion, id: 2, parent: 1, title: 'Digging' }
const state = { agenda: [motion, clause], assembly: { rules: usualRules }, details: {} }

function storedTerms(item, changes = {}) {
  const draft = ownDraft({ ...termsOf(item, state), ...changes }, item, state)
  return Object.fromEntries(Object.entries(draft).filter(([field]) => field in above))
}

test('a draft stores no term that its item inherits, or that is the default', () => {
  assert.deepEqual(storedTerms(clause), {})
  assert.deepEqual(storedTerms({ ...motion, draft: null }), {})
  assert.deepEqual(storedTerms(motion), above)
})

test('a draft stores a chosen majority, also the one that its title suggests to programs', () => {
  const item = { ...motion, title: 'Change of the statutes', draft: null }
  const alone = { ...state, agenda: [item] }
  for (const majority of ['ordinary', 'statutes', undefined])
    assert.equal(ownDraft({ ...termsOf(item, alone), majority }, item, alone).majority, majority)
})

test('a draft lifts an inherited term by naming the default', () => {
  const lifted = storedTerms(clause, { majority: null, mode: 'named', barred: [], class: undefined })
  assert.deepEqual(lifted, { majority: 'ordinary', mode: 'named', barred: [], class: null })
})

test('a draft that is saved again keeps the terms that it left out', () => {
  const draft = ownDraft(termsOf(clause, state), clause, state)
  assert.equal(draftFor(state.agenda, { ...clause, draft }, usualRules).majority, above.majority)
})

const unprepared = { ...motion, draft: null }
const asked = { question: 'Dig?', kind: 'motion', mode: 'named' }
const electing = { ...asked, election: { method: 'single', seats: 1 } }

testRows(
  'an election stores all its terms, and a choice its majority',
  (terms, kind = 'motion') => ownDraft(terms, { ...unprepared, kind }, state),
  [
    [
      { ...asked, hallTotals: true },
      { question: 'Dig?', kind: 'motion', inherits: true },
    ],
    [{ ...asked, question: 'Pond' }, like({ question: '' })],
    [{ ...asked, kind: 'choice', majority: 'ordinary' }, like({ majority: 'ordinary', mode: undefined })],
    [asked, 'election', asked],
    [electing, 'other', electing],
  ],
)
