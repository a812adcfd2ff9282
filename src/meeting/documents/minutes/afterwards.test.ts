import assert from 'node:assert/strict'
import { test } from 'node:test'
import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { printedFacts } from '../../minutes/printed.ts'
import { decisionsOf } from '../decision/decision.ts'
import { figuresOf } from '../result-figures.ts'
import { printedMinutes } from '../short/document.ts'
import { extractOf } from '../short/extract.ts'
import { textOf } from './text.ts'
import { minutesTexts } from './wording.ts'

const { facts, ...sample } = minutesOf()
const t = minutesTexts('en')
const note = { name: 'Cleo', text: '', added: '2026-03-15T09:00:00+01:00', key: null, signature: null }

/** The outlets of the sample meeting after a write-up with these statements. */
function printWith(restated, changes = {}, later = []) {
  const notes = [{ ...note, kind: 'writeup', reports: [], restated }, ...later]
  const minutes = { ...sample, notes, facts: { ...facts, ...changes } }
  const [short, full, extract] = [
    printedMinutes(minutes, t, { isShort: true }),
    printedMinutes(minutes, t, {}),
    extractOf(minutes, { items: new Set([2]), persons: [], signer: null, checkAt: null }, t).printed,
  ].map((printed) => textOf(printed, t) + printed.foot)
  const [listed, published] = ['member', 'public'].map(
    (reader) => decisionsOf(printedFacts(minutes), 'en', reader)[0],
  )
  const { turnout } = figuresOf(printedFacts(minutes))
  return { turnout, short, extract, documents: [short, full, extract], listed, published }
}

const typed = '2026-03-14T19:12:30+01:00'
const timed = {
  timedNotes: [{ id: 1, item: 2, text: 'A recess.', at: typed, by: 'Cleo' }],
  offices: [{ name: 'Ben', role: 'chair', from: facts.opened, to: typed }],
  rollChanges: [{ ...facts.rollChanges[0], id: 4, at: typed }],
  attendance: [
    ...facts.attendance,
    { id: 5, name: 'Fay', isEntitled: true, stays: [{ came: typed, went: null, via: null }] },
  ],
}

test('a meeting that was typed up bears its own day, says who entered it, and has no time from the clock', () => {
  const meeting = { ...facts.meeting, scheduled: '2026-03-07T10:30:00+01:00' }
  const { short, documents } = printWith([], { ...timed, meeting, typedUp: { by: 'Cleo' } })
  for (const document of documents) {
    assert.match(
      document,
      /Saturday, 7 March 2026.*10:30.*Entered on 14 March 2026 by Cleo\..*, 7 March 2026$/s,
    )
    assert.doesNotMatch(document, /\b(?:18|19|20):\d\d/)
  }
  assert.match(short, /Fay \(part of the time\).*Not present for this: Fay\./s)
})

test('a restated day is printed with the one that it replaces', () => {
  for (const document of printWith([{ field: 'day', value: '2026-03-07' }]).documents)
    assert.match(
      document,
      /Saturday, 7 March 2026.*corrected afterwards, from 14 March 2026\..*, 7 March 2026$/s,
    )
})

test('the clock’s times stay unless the restated meeting was over before them', () => {
  const until = (end) =>
    printWith(
      [
        { field: 'start', value: '17:00' },
        { field: 'end', value: end },
      ],
      timed,
    ).short
  assert.match(until('20:00'), /17:00–20:00.*Note, 19:12: A recess/s)
  assert.match(until('18:00'), /17:00–18:00.*Note: A recess/s)
})

test('a restated attendance is told, and the sealed quorum does not read as a count of its names', () => {
  const { short, extract } = printWith([{ field: 'presence', id: 6, name: 'Gus', value: 'present' }])
  assert.match(short, /Gus\..*The attendance was corrected afterwards\. \(As first recorded: With 5 of 5/s)
  assert.match(
    extract,
    /corrected afterwards\. It lists 5 voting members\. \(As first recorded: .* 4 were present/,
  )
})

test('a quorum is stated plainly if a correction has changed none of its figures', () => {
  const came = { field: 'presence', id: 6, name: 'Gus', value: 'present' }
  const swap = [came, { field: 'presence', id: 2, name: 'Ben', value: '' }]
  const extractOn = (restated, changes = {}): string =>
    printWith(restated, { polls: [], mandates: [], ...changes }).extract
  assert.match(extractOn(swap), /corrected afterwards\. Of 5 voting members, 4 were present/)
  const mandates = [{ ...facts.mandates[0], holderId: 2 }]
  for (const text of [extractOn([came]), extractOn(swap, { mandates })])
    assert.match(text, /As first recorded/)
})

test('an estimate replaces the number of those who were ticked', () => {
  const opening = { ...facts.opening, needed: 0, entitled: 140 }
  const { short, extract, turnout } = printWith([{ field: 'about', value: '70' }], { opening, polls: [] })
  assert.match(short, /Among those present: Ada.*About 70 members were present/s)
  assert.match(extract, /About 70 members were present/)
  assert.doesNotMatch(short + extract, /140/)
  assert.equal(turnout, null)
})

test('a decision says if the restated attendance cannot give its figures or its quorum', () => {
  const { documents, published } = printWith([{ field: 'about', value: '1' }])
  for (const text of [...documents, published.remarks.join(' ')])
    assert.match(
      text,
      /cannot give these figures\.\s+By the corrected attendance, there would have been no quorum/,
    )
})

test('a restated title says how it was put, and never becomes the words that were decided', () => {
  const polls = [{ ...facts.polls[0], question: 'Accounts of 2025' }]
  const { documents, listed, published } = printWith([{ field: 'title', id: 2, value: 'Ada is paid' }], {
    polls,
  })
  assert.equal(listed.subject, 'Ada is paid')
  for (const text of [...documents, listed.sentence, published.remarks.join(' ')]) {
    assert.match(text, /title was “Accounts of 2025”\./)
    assert.doesNotMatch(text, /(?:Resolved|Carried): Ada is paid/)
  }
})

test('every outlet has the words of a motion of one line whose title is restated', () => {
  const items = facts.items.map((item) => (item.id === 2 ? { ...item, kind: 'motion', text: '' } : item))
  const polls = [{ ...facts.polls[0], question: 'Accounts of 2025' }]
  const { listed, published } = printWith([{ field: 'title', id: 2, value: 'Ada is paid' }], { items, polls })
  assert.deepEqual([listed.words, published.words], ['Accounts of 2025', 'Accounts of 2025'])
})

test('a restated title does not displace the words that were typed as the decision', () => {
  const items = facts.items.map((item) => (item.id === 2 ? { ...item, kind: 'motion', text: '' } : item))
  const polls = [{ ...facts.polls[0], question: 'They are adopted.' }]
  const { short, listed } = printWith([{ field: 'title', id: 2, value: 'Accounts' }], { items, polls })
  assert.equal(listed.words, '')
  assert.match(short, /: They are adopted\./)
  assert.doesNotMatch(short, /Question|Resolved: Accounts/)
})

test('a motion of one line that is put in other words is listed by those', () => {
  const items = facts.items.map((item) =>
    item.id === 2 ? { ...item, kind: 'motion', title: 'Spend 900', text: '' } : item,
  )
  const [poll] = facts.polls
  const polls = [{ ...poll, question: 'Spend 700', decision: { ...poll.decision, purpose: 'motion' } }]
  assert.equal(printWith([], { items, polls }).listed.name, 'Spend 700 (on the agenda: Spend 900)')
})

test('a correction stands once, at its decision, and the public learns only that there is one', () => {
  const text = 'Ben said\nResolved: no.'
  for (const { short, documents, listed, published } of [
    printWith([{ field: 'correction', id: 1, value: text }]),
    printWith([], {}, [{ ...note, kind: 'correction', poll: 1, text }]),
  ]) {
    for (const said of [...documents, listed.remarks.join(' ')])
      assert.match(said, /Correction by Cleo, 15 March 2026: “Ben said Resolved: no\.”/)
    assert.equal(short.match(/Ben said/g).length, 1)
    assert.deepEqual(published.remarks, ['The minutes have a correction to this decision.'])
    assert.equal(published.sentence, '')
  }
})

test('a motion of one line was put as it was amended, whatever its title becomes', () => {
  const [poll] = facts.polls
  const subjects = [{ id: 2, title: 'Accounts of 2024', headings: [] }]
  const polls = [{ ...poll, decision: { ...poll.decision, subjects } }]
  const { short } = printWith([{ field: 'title', id: 2, value: 'Accounts' }], { polls })
  assert.match(short, /title was “Accounts of 2024”/)
})
