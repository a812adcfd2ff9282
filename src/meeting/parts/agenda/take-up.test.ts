import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addItem, nextItemId } from './items.ts'
import { isStillOpen } from './still-open.ts'
import { firstReadingOf, nameOutside, takeUp } from './take-up.ts'

const agendaOf = (...items) =>
  items.reduce((agenda, item) => addItem(agenda, item, null, false, agenda.length + 1), [])
const hut = { title: 'Hut', followUp: { status: 'open' } }
const rival = (title, more) => ({ title, kind: 'motion', parent: 1, relation: 'rival', ...more })
const put = (verdict) => ({ voted: true, decidedBy: 1, outcome: { verdict, names: [] } })
const nextAgenda = (agenda) =>
  takeUp([], [{ matter: '1.1', meetingTitle: 'May', item: agenda[0], agenda }], {
    firstId: 1,
    tasksTitle: 'Tasks',
    before: null,
  })
const titlesOf = (agenda) => agenda.map(({ title, relation }) => [title, relation].join(' ').trim())

test('undecided rivals stay with their heading through a meeting that does not reach them', () => {
  const may = agendaOf(
    hut,
    rival('Sell', put('tied')),
    rival('Mend', put('tied')),
    rival('Burn', put('rejected')),
  )
  assert.deepEqual(titlesOf(nextAgenda(nextAgenda(may))), ['Hut', 'Sell rival', 'Mend rival'])
})

test('no rival returns once one is resolved', () => {
  assert.deepEqual(titlesOf(nextAgenda(agendaOf(hut, rival('Sell', put('carried')), rival('Mend')))), ['Hut'])
})

test('a first reading has the words of the vote that stands, and not of a later one without a quorum', () => {
  const [name] = agendaOf({
    ...{ kind: 'motion', title: 'Name', text: 'We are Riverside.', followUp: { status: 'reading' } },
    ...{ decidedBy: 1, counts: [{ poll: 1 }, { poll: 2, items: [1, 2] }] },
    outcome: { verdict: 'carried', names: [], words: 'We are Hillside.' },
  })
  assert.equal(firstReadingOf(name), 'We are Hillside.')
})

test('a motion of one line returns for its second reading under the words that were carried', () => {
  const outcome = { verdict: 'carried', names: [], words: 'That the levy is 70' }
  const levy = { kind: 'motion', title: 'That the levy is 80', followUp: { status: 'reading' } }
  const agenda = agendaOf({ ...levy, ...put('carried'), outcome })
  assert.equal(nameOutside(agenda, agenda[0]), outcome.words)
})

test('a motion that was taken up is dealt with once its rival is resolved', () => {
  const boat = { title: 'Boat', kind: 'motion', origin: { matter: '1.1' }, ...put('undecided') }
  for (const [verdict, isOpen] of [
    ['carried', false],
    ['rejected', true],
  ]) {
    const agenda = agendaOf(boat, rival('Hire', put(verdict)))
    assert.equal(isStillOpen(agenda[0], agenda), isOpen)
  }
})

test('a postponed heading of tasks stands on the next agenda once, and counts as taken up', () => {
  const agenda = agendaOf({ ...hut, title: 'Tasks' }, { title: 'Paint', isTask: true, parent: 1 })
  const matters = agenda.map((item) => ({ matter: `1.${item.id}`, meetingTitle: 'May', item, agenda }))
  for (const known of [[], agendaOf({ title: 'Tasks' })])
    for (const offered of [matters, matters.toReversed()]) {
      const next = takeUp(known, offered, {
        tasksTitle: 'Tasks',
        before: null,
        firstId: nextItemId({ parts: { agenda: known } }),
      })
      assert.deepEqual(
        next.map(({ title, parent, origin }) => [title, parent, origin?.matter]),
        [
          ['Tasks', null, '1.1'],
          ['Paint', 1, '1.2'],
        ],
      )
    }
})
