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
