import assert from 'node:assert/strict'
import { test } from 'node:test'
import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { decisionsOf } from '../../documents/decision/decision.ts'
import { sha256 } from '../hashes.ts'
import { printedFacts } from '../printed.ts'
import { newestCode } from '../versions.ts'
import { carriedStatements, readEdit } from './edit.ts'
import { fieldName } from './fields.ts'
import { heldOf } from './held.ts'

const roll = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eve', 'Fay'].map((name, n) => ({ id: n + 1, name }))
const online = { ...minutesOf(), notes: [] }
const having = (minutes, changes) => ({ ...minutes, facts: { ...minutes.facts, ...changes } })

/** Four of five have raised a hand. Ben holds Eve's vote, and three are a quorum. */
const [first] = online.facts.polls
const electors = roll.slice(0, 5).map((one) => ({ ...one, holder: one.id === 5 ? 'Ben' : null }))
const hands = { ...first, votes: [], electors, decision: { ...first.decision, manner: 'hands' } }
const table = having(online, { polls: [hands] })

const codeOf = ({ text, notes }) => newestCode(sha256(text), notes)
const send = (minutes, form, circulation = {}) =>
  readEdit(minutes, roll, new Map(Object.entries({ seen: codeOf(minutes), ...form })), {
    isAtTable: true,
    invited: [],
    isSent: false,
    ...circulation,
  })

function save(minutes, form) {
  const { reports, restated, fault } = send(minutes, form)
  assert.equal(fault, null)
  const note = { kind: 'writeup', name: 'Sue', text: '', added: minutes.facts.finished, reports, restated }
  return { ...minutes, notes: [...minutes.notes, note] }
}

test('what cannot be true is refused, and stays in the form', () => {
  for (const [minutes, form, reason] of [
    [table, { day: '2026-03-15' }, 'future'],
    [table, { day: '2026-02-30' }, 'invalid'],
    [table, { end: '18:00' }, 'endsEarly'],
    [table, { start: '21:00' }, 'endsEarly'],
    [table, { 'title-1': '' }, 'empty'],
    [table, { 'owner-under1': 'Ben' }, 'empty'],
    [table, { place: 'x'.repeat(201) }, 'tooLong'],
    [table, { about: '3' }, 'number'],
    [table, { about: '70' }, 'number'],
    [table, { 'name-2': 'Fay' }, 'otherPerson'],
    [table, { 'name-2': 'fay.' }, 'otherPerson'],
    [online, { day: '2026-03-07' }, 'datedBack'],
    [online, { end: '19:05' }, 'datedBack'],
    [online, { 'presence-3': 'apologies' }, 'hasVoted'],
  ]) {
    const { fault, typed } = send(minutes, form)
    assert.deepEqual([fault?.reason, Object.fromEntries(typed)], [reason, form])
  }
})

test('another day has no time from the clock', () => {
  const held = heldOf(printedFacts(save(table, { day: '2026-03-07', start: '20:30' })))
  assert.deepEqual(held, { day: '2026-03-07', start: '20:30', end: '', isStated: true })
})

test('a value that is changed back is no longer restated', () => {
  assert.equal(printedFacts(save(save(table, { chair: 'Ben' }), { chair: 'Ada' })).restated, undefined)
})

test('an attendance that cannot give a count is saved only after a question, and changes no figure', () => {
  for (const [form, shortfalls] of [
    [{ 'presence-3': '' }, []],
    [{ 'presence-2': '' }, ['figures']],
    [{ 'presence-2': '', 'presence-6': 'present' }, []],
    [{ 'presence-2': '', 'presence-3': '' }, ['figures', 'quorum']],
  ] as const) {
    assert.deepEqual(
      send(table, form).fault,
      shortfalls.length > 0 ? { type: 'shortfall', polls: [1] } : null,
    )
    const saved = save(table, { ...form, accepted: '1' })
    const { restated, polls } = printedFacts(saved)
    assert.deepEqual([restated.decisions[1].shortfalls, polls], [shortfalls, [hands]])
    assert.equal(send(saved, { place: 'Hut' }).fault, null)
  }
})

test('two editors keep each other’s changes, and a form that comes twice adds one task', () => {
  const seen = codeOf(table)
  const hers = { seen, place: 'Hut', 'task-under1': 'Ring the bank', 'owner-under1': 'Ben' }
  const both = save(save(table, hers), { seen, place: '', chair: 'Dan', 'task-under1': 'Buy tea' })
  const { details, chairs, items } = printedFacts(both)
  assert.deepEqual([details.place, chairs], ['Hut', ['Dan']])
  assert.deepEqual(
    items.slice(3).map(({ title, followUp }) => `${title} ${followUp?.user}`),
    ['Ring the bank 2', 'Buy tea undefined'],
  )
  assert.deepEqual(send(both, hers).restated, [])
  assert.deepEqual(send(both, { seen, place: 'Pub' }).fault, { type: 'stale' })
})

const acts = [
  ...['Ben', 'Kit', 'Slip'].map((name) => ({ type: 'stood', by: 'Ada', name })),
  { type: 'withdrew', by: 'Dan', name: 'Dan', isOwn: true },
  { type: 'nominated', by: 'Cleo', name: 'Eve', proposer: 'Cleo' },
]
const election = having(table, {
  items: [{ ...table.facts.items[1], kind: 'election', acts }],
  polls: [{ ...hands, answers: ['Ben', 'Kit'], decision: { ...hands.decision, election: { seats: 1 } } }],
})

test('only a nominee whom the desk entered, and who was on no ballot, can be struck out', () => {
  const form = Object.fromEntries(
    acts.map(({ name }) => [fieldName({ field: 'nominee', id: 2, name }), 'mistake']),
  )
  assert.deepEqual(printedFacts(save(election, form)).items[0].acts, acts.toSpliced(2, 1))
})

test('a name is corrected everywhere, but never into a rival’s, and not for a namesake', () => {
  const { attendance, mandates, polls, restated } = printedFacts(save(election, { 'name-2': 'Benn' }))
  assert.deepEqual([attendance[1].name, mandates[0].holder, polls[0].answers[0]], ['Benn', 'Benn', 'Benn'])
  assert.equal(restated.decisions[1].putAs[0].sealed, 'Ben')
  assert.equal(
    send(election, { [fieldName({ field: 'name', name: 'Kit' })]: 'Ben' }).fault.reason,
    'otherPerson',
  )
  const twins = printedFacts(
    save(having(election, { namesakes: [{ id: 2, number: '2' }] }), { 'name-2': 'Benn' }),
  )
  assert.deepEqual([twins.attendance[1].name, twins.polls[0].answers[0]], ['Benn', 'Ben'])
})

test('minutes that are finished again keep the statements that the meeting has not overtaken', () => {
  const { notes } = save(table, { place: 'Hut', chair: 'Dan', 'presence-3': '' })
  const again = { ...online.facts, chairs: ['Ben'] }
  assert.deepEqual(carriedStatements(table.facts, notes, again, roll), [{ field: 'place', value: 'Hut' }])
})

test('no edit changes a warning', () => {
  const warningsIn = (minutes) => decisionsOf(printedFacts(minutes), 'en', 'member')[0].warnings
  const boxed = having(table, { acts: [{ kind: 'taken', by: 'Ada', member: 4, name: 'Dan', boxedAt: [1] }] })
  assert.equal(warningsIn(boxed).length, 1)
  assert.deepEqual(warningsIn(save(boxed, { 'presence-4': '', 'name-4': 'Don' })), warningsIn(boxed))
})

/** One motion, which was typed at the table. */
function typedMotion({ item = {}, poll = {}, decision = {}, items = [], polls = [] } = {}) {
  const own = {
    id: 1,
    label: '1',
    kind: 'motion',
    title: 'Buy a mower',
    text: '',
    mover: '',
    notes: '',
    ...item,
  }
  const put = { ...hands.decision, purpose: 'motion', text: own.text, ...decision }
  return having(table, {
    items: [own, ...items.map((one) => ({ ...own, id: 2, parent: 1, ...one }))],
    polls: [
      { ...hands, id: 1, item: 1, question: own.title, standing: undefined, decision: put, ...poll },
      ...polls,
    ],
  })
}

test('only words that were an officer’s own typing can be corrected', () => {
  for (const [changes, reason, circulation] of [
    [{}, undefined],
    [{ items: [{ relation: 'independent' }] }, undefined],
    [{}, 'notAtTable', { isAtTable: false }],
    [{ decision: { manner: undefined } }, 'fromDevices'],
    [{ poll: { advance: { voters: [1], lapsed: [], replaced: [] } } }, 'fromDevices'],
    [{ polls: [{ ...first, id: 2, item: 1, annulled: {} }] }, 'fromDevices'],
    [{ items: [{ kind: 'amendment' }] }, 'notSingle'],
    [{ items: [{ relation: 'clause' }] }, 'notSingle'],
    [{ decision: { items: [2, 3] } }, 'notSingle'],
    [{ decision: { kind: 'choice' } }, 'notSingle'],
    [{ poll: { annulled: {} } }, 'notSingle'],
    [{ item: { isProposal: true } }, 'ofMember'],
    [{ item: { approves: {} } }, 'ofTwoMeetings'],
    [{ item: { followUp: { status: 'reading' } } }, 'ofTwoMeetings'],
    [{ item: { origin: {} } }, 'ofTwoMeetings'],
    [{}, 'invited', { invited: [{ id: 1, kind: 'motion', words: 'Buy a scythe' }] }],
    [{}, 'invited', { invited: [{ id: 7, kind: 'other', words: 'Lawn Buy a mower' }] }],
    [{}, undefined, { invited: [{ id: 1, kind: 'other', words: 'Lawn' }] }],
  ] as const) {
    const { fault } = send(typedMotion(changes), { 'wording-1': 'Buy a goat' }, circulation)
    assert.equal(fault?.reason, reason && `fixed.${reason}`, JSON.stringify([changes, circulation]))
  }
})

test('corrected words replace a title that is the wording, or its beginning', () => {
  for (const [changes, expected] of [
    [
      { poll: { question: 'Buy a mower: do you agree?' } },
      ['Get $& goats', '', 'Get $& goats: do you agree?'],
    ],
    [{ item: { title: 'Buy a m…', text: 'Buy a mower' } }, ['Get $& …', 'Get $& goats', 'Get $& …']],
    [
      {
        item: { kind: 'other', title: 'Lawn', text: 'Mow' },
        decision: { text: undefined },
        poll: { standing: { text: 'Mow' } },
      },
      ['Lawn', 'Get $& goats', 'Lawn'],
    ],
    [{ item: { title: 'Buy' }, poll: { question: 'Buy a mower' } }, ['Buy', '', 'Get $& goats']],
  ]) {
    const { items, polls } = printedFacts(save(typedMotion(changes), { 'wording-1': 'Get $& goats' }))
    assert.deepEqual([items[0].title, items[0].text, polls[0].question], expected)
  }
})
