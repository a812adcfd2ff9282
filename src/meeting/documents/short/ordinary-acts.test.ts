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
    facts: { ...facts, edition: 3, acts: [], ...changes },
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

test('an edited amendment is minuted as it was put, with whole amounts, and older minutes keep their words', () => {
  const texts = { original: 'Pay 1 200 kr', moved: 'Pay 1 400 kr', text: 'Pay 1 500 kr' }
  const amendment = { ...facts.items[1], id: 9, parent: 2, kind: 'amendment', mover: '', ...texts }
  const printIn = (edition: number, more = {}, isShort = true): string =>
    print({ edition, items: [...facts.items, { ...amendment, ...more }] }, [], isShort)
  assert.match(printIn(3), /Replace “200” by “400”/)
  assert.match(printIn(4), /Replace “1 200” by “1 500”/)
  assert.doesNotMatch(printIn(4), /400/)
  assert.match(printIn(4, { isProposal: true }), /by “1 500”\.\nAs moved: Replace “1 200” by “1 400”/)
  assert.match(printIn(4, {}, false), /Pay \[removed: 1 200\]\[added: 1 500\] kr/)
})

test('a title is not quoted if it has lost only the names of its candidates', () => {
  function quotesTitle(title: string, value: string, edition = 4): boolean {
    const bloc = { ...poll, item: 2, question: title, decision: { ...poll.decision, bloc: ['Jo Ek', 'Al'] } }
    const items = [{ ...facts.items[1], kind: 'election', title }]
    return print({ edition, items, polls: [bloc] }, [{ field: 'title', id: 2, value }]).includes(title)
  }
  assert.equal(quotesTitle('Auditors: Jo Ek, Al', 'Auditors'), false)
  assert.equal(quotesTitle('Auditors (Jo Ek and Al)', 'Auditors'), false)
  assert.equal(quotesTitle('Auditors: Jo Ek, Al', 'Auditors', 3), true)
  assert.equal(quotesTitle('Deputy auditors: Jo Ek, Al', 'Auditors'), true)
  assert.equal(quotesTitle('Auditors: Jo Ek, Alma', 'Auditors'), true)
  assert.equal(quotesTitle('Auditors: Jo Ek, Al', 'Auditors: Al'), true)
})

test('an empty item for apologies names those who sent them', () => {
  const items = [{ ...facts.items[0], kind: 'other', title: 'Apologies for absence', text: '', notes: '' }]
  const changes = { items, apologies: [{ id: 9, name: 'Ivo' }] }
  assert.match(print({ ...changes, edition: 4 }), /for absence\n-+\nApologies: Ivo\./)
  assert.doesNotMatch(print(changes), /-\nApologies: Ivo/)
  for (const more of [{}, { edition: 4 }, { edition: 4, items: [{ ...items[0], notes: 'Read out.' }] }])
    assert.equal(print({ ...changes, ...more }).match(/Ivo/g).length, 1)
})

function assertNew(sentence: RegExp, changes: object, isShort = true): void {
  assert.match(print({ ...changes, edition: 4 }, [], isShort), sentence)
  assert.doesNotMatch(print(changes, [], isShort), sentence)
}

test('an empty item for apologies says that there are none, unless its title may name them', () => {
  const titled = (title) => ({ items: [{ ...facts.items[0], kind: 'other', title, text: '', notes: '' }] })
  assertNew(/No apologies were recorded/, titled('Apologies for absence'))
  assert.doesNotMatch(print({ ...titled('Apologies from Ivo'), edition: 4 }), /No apologies/)
})

test('a secretary who records the convening is not called the chair', () => {
  const by = (name) => ({ convened: { name, held: 'hall' } })
  assertNew(/The chair stated .* \(recorded by Cleo\)/, by('Cleo'), false)
  assert.match(print({ ...by('Ada'), edition: 4 }, [], false), /Ada stated as the chair/)
})

test('short minutes say that a meeting was online too', () => {
  assertNew(/was held in person and online/, { convened: { name: 'Ada', held: 'both' } })
  assertNew(/was held online/, { convened: { name: 'Ada', held: 'online' } })
  assert.doesNotMatch(print({ convened: { name: 'Ada', held: 'hall' }, edition: 4 }), /was held/)
})

test('an item is postponed to the next meeting only if somebody chose that', () => {
  const item = { ...facts.items[0], state: 'postponed' }
  assertNew(/Postponed to the next meeting\./, { items: [{ ...item, followUp: {} }] })
  assert.match(print({ items: [item], edition: 4 }), /Postponed\./)
})

test('those who were represented are not said to have taken part', () => {
  const opening = { entitled: 24, present: 6, represented: 2, needed: 0, quorate: true }
  assertNew(/6 were present and 2 represented/, { opening, polls: [attended(opening)] })
})

test('a turnout says that it leaves out invalid papers', () => {
  const hall = { voters: [], enteredBy: 'Ada', confirmedBy: 'Ben', invalid: 1 }
  assertNew(/voted, not counting invalid papers/, { polls: [{ ...poll, hall }] }, false)
})

test('a quorum that was lacking only until phones woke is not denied for the whole vote', () => {
  const census = { entitled: 12, present: 5, represented: 0, needed: 6, quorate: false }
  const withVoters = (voters, edition = 4) => ({ polls: [{ ...attended(census), voters }], edition })
  assert.match(print(withVoters(12)), /When this vote began, too few.* 12 took part/)
  assert.match(print(withVoters(12), [], false), /Attendance when this vote began: 5 present/)
  for (const other of [withVoters(5), withVoters(12, 3)]) assert.match(print(other), /no quorum at this vote/)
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
    const times = (edition) =>
      print({ polls, acts: [{ ...act, kind, toldAt: [1, 2] }], edition }).match(words).length
    assert.deepEqual([3, 4].map(times), [2, 1])
  }
})

test('a long motion without a topic is not headed by its beginning', () => {
  const text = `That rule 7 is replaced by ${'many words '.repeat(20)}and 3 seats.`
  const items = [{ ...facts.items[1], label: '7', kind: 'motion', title: shortened(text, 200), text }]
  assertNew(/^7 Motion$/m, { items, polls: [] })
  assert.ok(print({ items, polls: [], edition: 4 }).includes('and 3 seats.'))
})
