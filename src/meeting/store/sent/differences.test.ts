import assert from 'node:assert/strict'
import { test } from 'node:test'
import { activityTextsIn } from '../../../secretariat/activity/field-words.ts'
import { presets } from '../../assembly/presets.ts'
import { termKinds } from '../../voting/term-kinds.ts'
import { planDifferences, voterDifferences } from './differences.ts'

const item = { id: 1, title: 'Boat?', text: 'An eight.', draft: { answers: ['Yes', 'No'] }, candidates: [] }
const sent = {
  until: null,
  title: 'Spring',
  text: '',
  place: '',
  terms: {},
  rules: {},
  papers: [],
  items: [item],
}
const found = (change): string[] =>
  planDifferences(sent, { ...sent, ...change }, 'invitation', activityTextsIn('en')).map(
    ({ what, how }) => what ?? how,
  )

test('a change of any term or rule is a difference from what was sent', () => {
  assert.deepEqual(found({}), [])
  for (const term of Object.keys(termKinds))
    assert.deepEqual(found({ terms: { [term]: 7 } }), ['terms'], term)
  for (const rule of new Set(Object.values(presets).flatMap(Object.keys)))
    assert.deepEqual(found({ rules: { [rule]: 7 } }), ['rules'], rule)
})

test("so is any change of an item, but not a member's motion or an item that was typed again", () => {
  const changed = (change) => found({ items: [{ ...item, ...change }] })
  assert.deepEqual(changed({ title: 'Car?' }), ['question'])
  assert.deepEqual(changed({ text: 'A four.' }), ['explanation'])
  assert.deepEqual(changed({ draft: { answers: ['No', 'Yes'] } }), ['answers'])
  assert.deepEqual(changed({ id: 2, title: 'Car?' }), ['removed', 'added'])
  assert.deepEqual(changed({ id: 2 }), [])
  assert.deepEqual(found({ items: [item, { ...item, id: 2, title: 'Car?', isMoved: true }] }), [])
})

test('a draft with only a majority is compared with its defaults filled in', () => {
  const pasted = { question: '', majority: 'statutes', inherits: true }
  const saved = {
    ...pasted,
    ...{ kind: 'motion', answers: ['Ja', 'Nein', 'Enthaltung'], minutes: 120, roles: null, repeats: null },
  }
  const plan = (draft) => ({ ...sent, items: [{ ...item, kind: 'motion', draft }] })
  const changed = (was, is) =>
    planDifferences(plan(was), plan(is), 'invitation', activityTextsIn('en')).map(({ what }) => what)
  assert.deepEqual(changed(pasted, saved), [])
  assert.deepEqual(changed(pasted, { ...saved, mode: 'hidden' }), [])
  assert.deepEqual(changed(saved, pasted), [])
  assert.deepEqual(changed(pasted, { ...saved, answers: ['Nein', 'Ja', 'Enthaltung'] }), ['answers'])
  assert.deepEqual(changed(pasted, { ...saved, majority: 'ordinary' }), ['counting'])
  assert.deepEqual(changed(saved, null), ['counting'])
  assert.deepEqual(changed({ ...pasted, mode: 'secret' }, { ...saved, mode: 'hidden' }), ['counting'])
})

test('each way to gain, lose or reweigh a vote names its member', () => {
  const items = [{ ...item, draft: { barred: [3], class: { members: [2, 3, 5] } } }]
  const changes = voterDifferences(
    { plan: sent, voters: { 1: '1', 2: '1', 3: '1', 4: '1' } },
    { plan: { ...sent, items }, voters: { 2: '2', 3: '1', 4: '1', 5: '1' } },
  )
  assert.deepEqual(
    changes.flatMap(({ how, question, members }) => members.map((id) => `${id} ${how} ${question}`.trim())),
    ['1 lost', '5 gained', '2 reweighed', '3 lost Boat?', '4 lost Boat?'],
  )
})

const heading = (id, title) => ({ ...item, id, title, kind: 'other', parent: null, text: '', draft: null })
const budget = (id, parent, text) => ({ ...heading(id, 'Budget'), kind: 'motion', parent, text })
const [rowing, sailing] = [heading(1, 'Rowing'), heading(3, 'Sailing')]
const [forRowing, forSailing] = [budget(2, 1, 'It gets 500.'), budget(4, 3, 'It gets 90,000.')]
const both = [rowing, forRowing, sailing, forSailing]
const between = (was, is): string[] =>
  planDifferences({ ...sent, items: was }, { ...sent, items: is }, 'invitation', activityTextsIn('en')).map(
    ({ what, how, item, question }) => [what ?? how, item, question].filter(Boolean).join(' '),
  )

test('items with equal titles are told apart, also in a plan that an earlier release has kept', () => {
  const asKeptEarlier = both.map((one) => ({ ...one, kind: undefined, parent: undefined }))
  assert.deepEqual(between(asKeptEarlier, both), [])
  assert.deepEqual(between(asKeptEarlier.slice(0, 3), both), ['added 4 Sailing: Budget'])
  assert.deepEqual(between(asKeptEarlier, [rowing, sailing, forSailing]), ['removed Budget'])
  assert.deepEqual(between(both, [rowing, sailing, forSailing]), ['removed Rowing: Budget'])
})

test('an id that is given again does not make two items one', () => {
  const typedAgain = [
    heading(1, 'Sailing'),
    budget(2, 1, forSailing.text),
    heading(3, 'Rowing'),
    budget(4, 3, forRowing.text),
  ]
  assert.deepEqual(between(both, typedAgain), [])
  const before = both.slice(0, 3)
  assert.deepEqual(between(both, [...before, heading(4, 'Party')]), [
    'removed Sailing: Budget',
    'added 4 Party',
  ])
  assert.deepEqual(between(both, [...before, { ...forSailing, title: 'Party', isMoved: true }]), [
    'removed Sailing: Budget',
  ])
})

test('the terms that a clause inherited are compared, and a change above it is told once', () => {
  const pond = (majority) => ({ ...budget(1, null, 'We dig.'), title: 'Pond', draft: { majority } })
  const clause = budget(2, 1, 'We borrow.')
  const announced = [pond('statutes'), clause]
  const prepared = (draft) => [pond('statutes'), { ...clause, draft }]
  assert.deepEqual(between(announced, prepared({ majority: 'ordinary' })), ['counting 2 Pond: Budget'])
  assert.deepEqual(between(announced, prepared({ question: 'Borrow?', inherits: true })), [])
  assert.deepEqual(between(announced, prepared({ question: 'Borrow?' })), ['counting 2 Pond: Budget'])
  assert.deepEqual(between(announced, [pond('ordinary'), clause]), ['counting 1 Pond'])
})

test('added secrecy and first words are no difference before a meeting, but their removal is', () => {
  const open = [{ ...budget(1, null, ''), draft: { mode: 'open' } }]
  const secret = [{ ...budget(1, null, 'It gets 5.'), draft: { mode: 'secret' } }]
  assert.deepEqual(between(open, secret), [])
  assert.deepEqual(between(secret, open), ['explanation 1 Budget', 'counting 1 Budget'])
})
