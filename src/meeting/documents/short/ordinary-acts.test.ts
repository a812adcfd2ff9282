// Where an act only looks ordinary. The plain cases are in test/meeting/documents/ordinary.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { testRows } from '../../../../test/support/rows.ts'
import { shortened } from '../../../edge/text/shortened.ts'
import { wereAllPresent } from '../../minutes/acts/all-present.ts'
import { findUnannounced } from '../../store/sent/marks.ts'
import { textOf } from '../minutes/text.ts'
import { minutesTexts } from '../minutes/wording.ts'
import { printedMinutes } from './document.ts'

const { facts, ...sample } = minutesOf()
const t = minutesTexts('en')
const [poll] = facts.polls
const writeUp = { kind: 'writeup', name: 'Cleo', text: '', added: facts.finished, reports: [] }

function print(changes: object, restated = [], isShort = true): string {
  const minutes = {
    ...sample,
    notes: [{ ...writeUp, restated }],
    facts: { ...facts, acts: [], ...changes },
  }
  return textOf(printedMinutes(minutes, t, { isShort }), t)
}

const attended = (census: object) => ({
  ...poll,
  decision: { ...poll.decision, census: { entitled: 5, present: 5, ...census } },
})

testRows('all were present only in person, each time, and if nobody had lost their vote', wereAllPresent, [
  [{ polls: [attended({})] }, [{ kind: 'left' }], true],
  [{ polls: [attended({}), attended({ present: 4, represented: 1 })] }, [], false],
  [{ polls: [{ ...attended({ present: 4 }), annulled: { by: 'Ada' } }, attended({})] }, [], false],
  [{ polls: [attended({ class: { name: 'Rowers' } })] }, [], false],
  [{ polls: [attended({})] }, [{ kind: 'taken' }], false],
  [{ polls: [attended({})] }, [{ kind: 'checkInUndone' }], false],
])

test('a missing invitation gets its box back if somebody is restated as absent', () => {
  const acts = [{ kind: 'noneInvited', toldAt: facts.polls.map(({ id }) => id) }]
  const absent = { field: 'presence', id: facts.attendance[1].id, value: 'absent' }
  for (const isShort of [true, false]) {
    assert.equal(print({ acts }, [], isShort).match(/No invitation.*all voting members/g).length, 1)
    for (const statement of [absent, { field: 'about', value: '4' }]) {
      assert.match(print({ acts }, [statement], isShort), /!! No invitation/)
      assert.doesNotMatch(print({ acts }, [statement], isShort), /all voting members/)
    }
  }
})

/** The sample's first vote, on an item that was added under this heading. */
function addedUnder(title: string, kind: string, terms = {}, elections = []) {
  const items = [
    { ...facts.items[0], title },
    { ...facts.items[1], kind, label: '1.1', parent: 1, acts: [{ type: 'added' }] },
  ]
  const polls = [{ ...poll, decision: { ...poll.decision, ...terms } }]
  const meeting = { items, polls, standings: { votes: [], undecided: [] } }
  return { ...meeting, ...findUnannounced(meeting, { parts: [], elections }) }
}

testRows(
  'only an election under an announced election goes unmarked',
  (meeting) => meeting.unannouncedItems[0].within,
  [
    [addedUnder('Officers', 'election', { bloc: ['Ben'] }, [1]), 'election'],
    [addedUnder('Officers', 'election', {}, [1]), 'item'],
    [addedUnder('Officers', 'motion', {}, [1]), 'item'],
    [addedUnder('Reports', 'election', { bloc: ['Ben'] }), 'item'],
  ],
)

test('a decision is marked once an edit has renamed “Any other business”', () => {
  const meeting = addedUnder('Any other business', 'motion')
  assert.doesNotMatch(print(meeting), /not on the agenda/)
  assert.match(print(meeting, [{ field: 'title', id: 1, value: 'Finances' }]), /not on the agenda/)
})

test('an office that changed hands has all its holders in its row, and several do not sign on one line', () => {
  const offices = [{ name: 'Cleo', role: 'secretary', from: facts.finished, to: null }]
  assert.match(print({ clerks: ['Ben'], offices }), /^Secretary: Ben, Cleo \(20:15/m)
  const chairs = { field: 'chair', value: 'Ada (items 1 and 2), Ben (item 3)' }
  assert.match(print({}, [chairs]), /^Chair: Ada \(items.*_\nChair$/ms)
})

test('an edited amendment is minuted as it was put, with whole amounts', () => {
  const texts = { original: 'Pay 1 200 kr', moved: 'Pay 1 400 kr', text: 'Pay 1 500 kr' }
  const amendment = { ...facts.items[1], id: 9, parent: 2, kind: 'amendment', mover: '', ...texts }
  const printIn = (more = {}, isShort = true): string =>
    print({ items: [...facts.items, { ...amendment, ...more }] }, [], isShort)
  assert.match(printIn(), /Replace “1 200” by “1 500”/)
  assert.doesNotMatch(printIn(), /400/)
  assert.match(printIn({ isProposal: true }), /by “1 500”\.\nAs moved: Replace “1 200” by “1 400”/)
  assert.match(printIn({}, false), /Pay \[removed: 1 200\]\[added: 1 500\] kr/)
})

test('a title is not quoted if it has lost only the names of its candidates', () => {
  function quotesTitle(title: string, value: string): boolean {
    const bloc = { ...poll, item: 2, question: title, decision: { ...poll.decision, bloc: ['Jo Ek', 'Al'] } }
    const items = [{ ...facts.items[1], kind: 'election', title }]
    return print({ items, polls: [bloc] }, [{ field: 'title', id: 2, value }]).includes(title)
  }
  assert.equal(quotesTitle('Auditors: Jo Ek, Al', 'Auditors'), false)
  assert.equal(quotesTitle('Auditors (Jo Ek and Al)', 'Auditors'), false)
  assert.equal(quotesTitle('Deputy auditors: Jo Ek, Al', 'Auditors'), true)
  assert.equal(quotesTitle('Auditors: Jo Ek, Alma', 'Auditors'), true)
  assert.equal(quotesTitle('Auditors: Jo Ek, Al', 'Auditors: Al'), true)
})

test('an empty item for apologies names those who sent them', () => {
  const items = [{ ...facts.items[0], kind: 'other', title: 'Apologies for absence', text: '', notes: '' }]
  const changes = { items, apologies: [{ id: 9, name: 'Ivo' }] }
  assert.match(print(changes), /for absence\n-+\nApologies: Ivo\./)
  for (const more of [{}, { items: [{ ...items[0], notes: 'Read out.' }] }])
    assert.equal(print({ ...changes, ...more }).match(/Ivo/g).length, 1)
})

test('an empty item for apologies says that there are none, unless its title may name them', () => {
  const titled = (title) => ({ items: [{ ...facts.items[0], kind: 'other', title, text: '', notes: '' }] })
  assert.match(print(titled('Apologies for absence')), /No apologies were recorded/)
  assert.doesNotMatch(print(titled('Apologies from Ivo')), /No apologies/)
})

test('a secretary who records the convening is not called the chair', () => {
  const by = (name) => ({ convened: { name, held: 'hall' } })
  assert.match(print(by('Cleo'), [], false), /The chair stated .* \(recorded by Cleo\)/)
  assert.match(print(by('Ada'), [], false), /Ada stated as the chair/)
})

test('short minutes say that a meeting was online too', () => {
  assert.match(print({ convened: { name: 'Ada', held: 'both' } }), /was held in person and online/)
  assert.match(print({ convened: { name: 'Ada', held: 'online' } }), /was held online/)
  assert.doesNotMatch(print({ convened: { name: 'Ada', held: 'hall' } }), /was held/)
})

test('an item is postponed to the next meeting only if somebody chose that', () => {
  const item = { ...facts.items[0], state: 'postponed' }
  assert.match(print({ items: [{ ...item, followUp: {} }] }), /Postponed to the next meeting\./)
  assert.match(print({ items: [item] }), /Postponed\./)
})

test('those who were represented are not said to have taken part', () => {
  const opening = { entitled: 24, present: 6, represented: 2, needed: 0, quorate: true }
  assert.match(print({ opening, polls: [attended(opening)] }), /6 were present and 2 represented/)
})

test('a turnout says that it leaves out invalid papers', () => {
  const hall = { voters: [], enteredBy: 'Ada', confirmedBy: 'Ben', invalid: 1 }
  assert.match(print({ polls: [{ ...poll, hall }] }, [], false), /voted, not counting invalid papers/)
})

test('a quorum that was lacking only until phones woke is not denied for the whole vote', () => {
  const census = { entitled: 12, present: 5, represented: 0, needed: 6, quorate: false }
  const withVoters = (voters) => ({ polls: [{ ...attended(census), voters }] })
  assert.match(print(withVoters(12)), /When this vote began, too few.* 12 took part/)
  assert.match(
    print(withVoters(12), [], false),
    /Attendance when this vote began: 5 present.* too few for a quorum, which requires 6\. Others/,
  )
  assert.doesNotMatch(print(withVoters(12), [], false), /There is no quorum/)
  assert.match(print(withVoters(5)), /no quorum at this vote/)
})

test('a written proxy or a switch to a hand that matters at several decisions is told once', () => {
  const polls = [1, 2, 3].map((id) => ({
    ...poll,
    id,
    item: null,
    decision: { ...poll.decision, number: id },
  }))
  const act = { kind: 'proxyEntered', by: 'Ada', member: 9, name: 'Ivo', holder: 'Bo', isBeforeOpening: true }
  for (const [kind, words] of [
    ['proxyEntered', /as the proxy of Ivo/g],
    ['movedFromPhone', /vote of Ivo from a connected device/g],
  ] as const) {
    assert.equal(print({ polls, acts: [{ ...act, kind, toldAt: [1, 2] }] }).match(words).length, 1)
  }
})

test('a long motion without a topic is not headed by its beginning', () => {
  const text = `That rule 7 is replaced by ${'many words '.repeat(20)}and 3 seats.`
  const items = [{ ...facts.items[1], label: '7', kind: 'motion', title: shortened(text, 200), text }]
  assert.match(print({ items, polls: [] }), /^7 Motion$/m)
  assert.ok(print({ items, polls: [] }).includes('and 3 seats.'))
})

test('a text is “as amended” only after an amendment', () => {
  const motion = { ...facts.items[1], kind: 'motion', moved: 'On 12 June.', text: 'On 19 June.' }
  const amendment = { ...motion, id: 9, parent: 2, kind: 'amendment', original: motion.moved, moved: null }
  const printWith = (...polls) => print({ edition: 7, items: [motion, amendment], polls }, [], false)
  assert.match(printWith(), /As reworded: On 19 June/)
  assert.match(printWith({ ...poll, item: 9, question: amendment.title }), /As amended: On 19 June/)
})

test('a nominee who was taken off a ballot after winning another office has not withdrawn', () => {
  const bloc = { ...poll, item: 1, decision: { ...poll.decision, bloc: ['Bo'] } }
  const printWith = (more) => {
    const acts = [{ type: 'withdrew', by: 'Ada', name: 'Bo', at: facts.finished, ...more }]
    const items = [
      { ...facts.items[0], kind: 'election', title: 'Chair' },
      { ...facts.items[1], kind: 'election', acts },
    ]
    return print({ items, polls: [bloc] })
  }
  assert.match(printWith({}), /Bo, taken off this ballot by Ada after being elected under “Chair”/)
  assert.match(printWith({ isOwn: true }), /Bo, withdrew/)
  assert.match(printWith({ at: facts.opened }), /Bo, withdrew \(recorded by Ada\)/)
})

test('French has its spaces before the signs that join texts', () => {
  const french = minutesTexts('fr')
  const items = [facts.items[0], { ...facts.items[1], parent: 1 }]
  const polls = [poll, { ...facts.polls[2], answers: ['Paris, Texas', 'Oslo'] }]
  for (const isShort of [true, false]) {
    const minutes = { ...sample, notes: [], facts: { ...facts, items, polls } }
    assert.doesNotMatch(textOf(printedMinutes(minutes, french, { isShort }), french), /\S[:;] /)
  }
})
