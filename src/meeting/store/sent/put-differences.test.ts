import assert from 'node:assert/strict'
import { test } from 'node:test'
import { usualRules } from '../../voting/usual-rules.ts'
import { putDifferences } from './put-differences.ts'

const { ordinary, statutes } = usualRules.majorities
const blank = { id: 1, parent: null, title: 'Fee', text: '', draft: null, candidates: [] }
const fee = { ...blank, kind: 'motion', text: 'It is 10. It is due in May.' }
const standing = (...names) => names.map((name) => ({ user: null, name, stands: true }))
const election = { method: 'limited', seats: 1 }
const office = {
  ...blank,
  kind: 'election',
  candidates: standing('Bo', 'Cy'),
  draft: { question: '', election },
}
const amendment = (id, original, text) => ({
  ...{ ...blank, id, kind: 'amendment', parent: 1, original, text },
  outcome: { verdict: 'carried' },
})
const electing = (...answers) => ({ kind: 'election', election, answers, majority: null })

/** Puts item 1, which `was` so at the opening and has had these changes since. */
function differences(was, put, { changes = {}, others = [], above = [], withdrawals = [] } = {}) {
  const question = {
    kind: 'motion',
    question: 'Fee',
    item: 1,
    answers: [],
    repeats: null,
    barred: [],
    census: {},
  }
  const entitled = new Map(['Ada', 'Bo', 'Cy'].map((name, n) => [n + 1, { name, struck: false }]))
  const agenda = [...above, { ...was, ...changes }, ...others]
  return putDifferences(
    { ...question, majority: ordinary, ...put },
    { opened: [...above, was], agenda, rules: usualRules, withdrawals, entitled, language: 'en' },
  ).map(({ what, before, after }) => `${what}: ${before} → ${after}`)
}

test('an amendment excuses its own words, but not what was rewritten before or after it', () => {
  const amended = (original, text, ...others) =>
    differences(fee, { text }, { changes: { original, text }, others })
  const twelve = amendment(2, fee.text, 'It is 12.')
  assert.deepEqual(amended(fee.text, 'It is 12.', twelve), [])
  assert.deepEqual(amended(fee.text, 'It is 14.', twelve, amendment(3, 'It is 12.', 'It is 14.')), [])
  assert.deepEqual(amended(fee.text, 'It is 120.', twelve), ['words: It is 12. → It is 120.'])
  assert.deepEqual(amended('It is 99.', 'It is 99!', amendment(2, 'It is 99.', 'It is 99!')), [
    `words: ${fee.text} → It is 99!`,
  ])
  assert.deepEqual(amended(fee.text, 'It is 10, in June.', amendment(2, undefined, 'June for May')), [])
})

test('two amendments of different words excuse no change in other words', () => {
  const others = ['It is 12. It is due in May.', 'It is 10. It is due in June.'].map((text, n) =>
    amendment(n + 2, fee.text, text),
  )
  const confirmed = (text) => differences(fee, { text }, { changes: { original: fee.text, text }, others })
  assert.deepEqual(confirmed('It is 12. It is due in June.'), [])
  assert.deepEqual(confirmed('It is 12. It is doubled in June.'), [
    'words: It is 12. It is due in June. → It is 12. It is doubled in June.',
  ])
})

test('a motion stays what it was if it gets another kind or title', () => {
  assert.deepEqual(differences(fee, {}, { changes: { kind: 'other', text: 'It is 100.' } }), [
    `words: ${fee.text} → It is 100.`,
  ])
  assert.deepEqual(differences(fee, {}, { changes: { title: 'Dues' } }), ['words: Fee → Dues'])
})

test('an item that announces only a subject may get its words and its majority in the meeting', () => {
  const text = 'We buy a boat.'
  assert.deepEqual(differences({ ...fee, text: '' }, { text, majority: statutes }, { changes: { text } }), [])
})

test('the prepared majority holds for the motion and for an election on no item that names it, but not for a side question', () => {
  const prepared = { ...fee, draft: { question: '', majority: 'statutes' } }
  const lowered = ['majority: at least 2/3 → more than 1/2']
  assert.deepEqual(differences(prepared, { purpose: 'motion', text: fee.text }), lowered)
  assert.deepEqual(differences(prepared, { item: undefined, bloc: [] }), lowered)
  assert.deepEqual(differences(prepared, { question: 'A break?', purpose: 'side' }), [])
  assert.deepEqual(differences(prepared, { majority: statutes }), [])
})

test('a missing candidate differs, unless they have withdrawn themselves or lost an earlier round', () => {
  const changes = { candidates: standing('Bo') }
  const withdrawn = (isOwn) => ({ changes, withdrawals: [{ item: 1, member: 3, name: 'Cy', isOwn }] })
  assert.deepEqual(differences(office, electing('Bo'), withdrawn(true)), [])
  assert.deepEqual(differences(office, electing('Bo'), withdrawn(false)), ['candidates: Bo, Cy → Bo'])
  assert.deepEqual(differences({ ...office, ...changes }, electing('Bo'), withdrawn(false)), [
    'candidates: Bo, Cy → Bo',
  ])
  assert.deepEqual(differences(office, { bloc: ['Bo'] }), ['candidates: Bo, Cy → Bo'])
  assert.deepEqual(differences(office, electing('Bo', 'Cy', 'Di')), [])
  const counts = [{ poll: 1, kind: 'election', question: 'Fee', repeats: null }]
  assert.deepEqual(differences(office, { ...electing('Bo'), repeats: 1 }, { changes: { counts } }), [])
})

test('other voters differ, but not a board that is barred from its discharge', () => {
  assert.deepEqual(differences(fee, { barred: [2] }), ['voters: everybody → everybody except Bo'])
  const owners = { ...fee, draft: { question: '', class: { name: 'Owners', members: [1, 2, 9] } } }
  assert.deepEqual(differences(owners, { census: { class: { name: 'Owners', members: [1, 2] } } }), [])
  assert.deepEqual(differences(owners, {}), ['voters: Owners (2) → everybody'])
  const title = 'Discharge of the board'
  assert.deepEqual(differences({ ...fee, title }, { question: title, barred: [1] }), [])
})

test('a draft that no question could have is no obstacle', () => {
  assert.deepEqual(
    differences({ ...fee, draft: { question: '', majority: 7, barred: 'all', answers: {} } }, {}),
    [],
  )
})

test('yes or no for each name is no other method where nobody is opposed', () => {
  const each = { election: { method: 'each', seats: 1 } }
  assert.deepEqual(differences({ ...office, candidates: standing('Bo') }, { ...electing('Bo'), ...each }), [])
  assert.equal(differences(office, { ...electing('Bo', 'Cy'), ...each }).length, 1)
})

test('a clause or a rival that is made independent differs, but not one that joins a choice', () => {
  const pond = { ...fee, id: 2, title: 'Pond' }
  const recast = (from, relation) =>
    differences(
      { ...fee, parent: 2, relation: from },
      { purpose: 'motion' },
      { changes: { relation }, above: [pond] },
    )
  assert.deepEqual(recast(undefined, 'independent'), [
    'majority: a clause of its motion → a decision of its own',
  ])
  assert.deepEqual(recast('rival', 'independent'), [
    'majority: one of several rivals → a decision of its own',
  ])
  assert.deepEqual(recast('clause', 'rival'), [])
  assert.deepEqual(recast('independent', 'independent'), [])
})

test('a motion of one line has to be put in the words of its amendment', () => {
  const line = { ...fee, title: 'We charge 50.', text: '' }
  const others = [amendment(2, line.title, 'We charge 45.')]
  const confirmed = (text) =>
    differences(line, { purpose: 'motion', text }, { changes: { original: '', text }, others })
  assert.deepEqual(confirmed('We charge 45.'), [])
  assert.deepEqual(confirmed('We charge 95.'), ['words: We charge 45. → We charge 95.'])
})
