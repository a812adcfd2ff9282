import assert from 'node:assert/strict'
import { test } from 'node:test'
import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { decisionsOf } from '../../documents/decision/decision.ts'
import { printedMinutes } from '../../documents/short/document.ts'
import { textOf } from '../../documents/minutes/text.ts'
import { minutesTexts } from '../../documents/minutes/wording.ts'
import { currentEdition } from '../facts.ts'
import { printedFacts } from '../printed.ts'
import { withMissingFacts } from './fill-in.ts'

// The sample is of the first format, and has no standings, marks or acts.
const { facts, ...sample } = minutesOf()
const [first] = facts.polls
const at = (time) => `2026-03-14T${time}+01:00`

const motion = (id, title, text, more = {}) => ({
  ...facts.items[1],
  ...{ id, label: String(id), kind: 'motion', title, text, mover: '', ...more },
})
const vote = (id, item, question, terms = {}, outcome = {}) => ({
  ...first,
  ...{ id, item, question },
  decision: { ...first.decision, number: id, ...terms, outcome: { ...first.decision.outcome, ...outcome } },
})
const decided = (changes) =>
  decisionsOf(printedFacts({ facts: { ...facts, ...changes }, notes: [] }), 'en', 'member').map(
    ({ verdict, words }) => [verdict, words],
  )

test('the signed facts get nothing of what is filled in', () => {
  const sealed = structuredClone(facts)
  const { standings, unannouncedItems, acts, mandates } = withMissingFacts(sealed)
  assert.deepEqual([standings.votes.length, unannouncedItems, acts, mandates[0].holderId], [3, [], [], 2])
  assert.deepEqual(sealed, facts)
})

test('what was sealed is not derived again, also where it is empty', () => {
  const items = [motion(1, 'Boat', 'We buy a boat.', { acts: [{ type: 'added' }] })]
  const older = { ...facts, items, circumstances: { noneInvited: true } }
  const derived = withMissingFacts(older)
  assert.deepEqual(derived.unannouncedItems, [{ how: 'added', item: 1 }])
  assert.deepEqual(derived.acts, [{ kind: 'noneInvited', boxedAt: [1, 2, 3] }])

  const sealed = withMissingFacts({ ...older, standings: { votes: [], undecided: [] }, acts: [] })
  assert.deepEqual([sealed.standings.votes, sealed.unannouncedItems, sealed.acts], [[], undefined, []])
})

test('a proxy gets no id from a name that two people have', () => {
  const attendance = [...facts.attendance, { ...facts.attendance[1], id: 9 }]
  const [{ principalId, holderId }] = withMissingFacts({ ...facts, attendance }).mandates
  assert.deepEqual([principalId, holderId], [4, undefined])
})

test('an incident bears only on the votes that had not ended', () => {
  const polls = ['19:10', '19:20'].map((time, n) => ({
    ...vote(n + 1, null, `Question ${n}`),
    ...{ opened: at(`${time}:00`), ended: at(`${time}:30`) },
  }))
  const actAt = (time) => {
    const struck = {
      type: 'rightChanged',
      by: 'Ada',
      member: 7,
      name: 'Gus',
      isEntitled: false,
      at: at(time),
    }
    const [{ isBeforeOpening, boxedAt }] = withMissingFacts({ ...facts, polls, incidents: [struck] }).acts
    return [isBeforeOpening, boxedAt]
  }
  assert.deepEqual(actAt('19:02:11'), [undefined, [1, 2]])
  assert.deepEqual(actAt('19:15:00'), [undefined, [2]])
  assert.deepEqual(actAt('19:30:00'), [undefined, undefined])
})

test('an older joint motion resolves only the words that were not put again', () => {
  const items = [motion(1, 'Boat', 'We buy a boat.'), motion(2, 'Shed', 'We build a shed.')]
  const joint = vote(1, null, 'Both?', { items: [1, 2], text: 'We buy a boat.\nWe build a shed.' })
  const again = vote(2, 2, 'Shed', {}, { carried: false, yes: 1, no: 2, tally: [1, 2, 1] })
  const [[repeated], [verdict, words]] = decided({ items, polls: [joint, again] })
  assert.deepEqual([repeated, verdict], ['rejected', 'carried'])
  assert.match(words, /We buy a boat/)
  assert.doesNotMatch(words, /shed/)
})

test('an older vote on a plain item quotes its text only if the ballot had it', () => {
  const items = [motion(1, 'Party', 'We meet in May.', { kind: 'other' })]
  const putAs = (terms) => ({
    ...vote(1, 1, 'Party', terms),
    standing: { text: 'We meet in May.', proxies: [] },
  })
  assert.deepEqual(decided({ items, polls: [putAs({ purpose: 'motion' })] }), [
    ['carried', 'We meet in May.'],
  ])
  assert.deepEqual(decided({ items, polls: [putAs({})] }), [['carried', '']])
})

test('only minutes that an earlier version has sealed say that a later one has worded them, and once', () => {
  const t = minutesTexts('en')
  for (const isShort of [true, false]) {
    const times = (edition) =>
      textOf(printedMinutes({ ...sample, facts: { ...facts, edition } }, t, { isShort }), t).split(
        t('wordedLater'),
      ).length - 1
    assert.deepEqual([undefined, currentEdition - 1, currentEdition].map(times), [1, 1, 0])
  }
})
