import { like, testRows } from '../../../../test/support/rows.ts'
import { addItem } from './items.ts'
import { isStillOpen } from './still-open.ts'
import { firstReadingOf, goesWithMotion, nameOutside, takeUp } from './take-up.ts'

const agendaOf = (items) =>
  items.reduce((agenda, one) => addItem(agenda, one, null, false, agenda.length + 1), [])
const pond = (more?) => ({
  kind: 'motion',
  title: 'Pond',
  text: 'We dig.',
  mover: 'Jo',
  state: 'postponed',
  ...more,
})
const clause = (more?) => ({ kind: 'motion', title: 'Fish', text: 'We fish.', parent: 1, ...more })
const ended = (verdict, more?) => ({
  state: 'done',
  voted: true,
  decidedBy: 1,
  outcome: { verdict, names: ['B'], ...more },
})
const amendment = (more?) => clause({ kind: 'amendment', original: 'We dig.', ...ended('carried'), ...more })
const reading = (more?) => pond({ ...ended('carried'), followUp: { status: 'reading' }, ...more })
const origin = { matter: 'm', meeting: 'May' }
const secret = { question: '', mode: 'secret' }

function nextAgenda(...items) {
  const agenda = agendaOf(items)
  const matters = agenda
    .filter((item) => isStillOpen(item, agenda) && !goesWithMotion(item, agenda))
    .map((item) => ({ matter: 'm', meetingTitle: 'May', item, agenda, name: nameOutside(agenda, item) }))
  return takeUp(agendaOf([{ title: 'End' }]), matters, { tasksTitle: 'Tasks', before: 1, firstId: 2 }).slice(
    0,
    -1,
  )
}
const copies = (...items) => items.map(like)

testRows('what is left open returns with its words, its terms and its undecided parts', nextAgenda, [
  [
    pond({ separately: true, followUp: { by: 'Ada', owner: 'Al' } }),
    copies({
      id: 2,
      label: '1',
      kind: 'motion',
      mover: 'Jo',
      state: 'planned',
      separately: true,
      origin,
      followUp: { owner: 'Al' },
      draft: null,
    }),
  ],
  [
    pond({ draft: { ...secret, items: [7], answers: ['A'] } }),
    copies({ draft: { ...secret, answers: ['A'] } }),
  ],
  [pond({ kind: 'election', draft: { ...secret, answers: ['A'] } }), copies({ draft: secret })],
  [
    pond(),
    clause({ state: 'postponed' }),
    clause({ parent: 2 }),
    copies({}, { parent: 2, relation: 'clause', origin: undefined }, { parent: 3 }),
  ],
  [pond({ text: 'We dig. We fish.' }), clause(ended('rejected')), copies({ text: 'We dig.' })],
  [pond(), clause(ended('carried')), copies({})],
  [
    pond({ text: 'We fish. We dig.' }),
    clause(ended('carried', { whole: 'undecided', words: 'We swim.' })),
    copies({ text: 'We swim. We dig.' }, { text: 'We swim.' }),
  ],
  [
    pond({ amended: true, unconfirmed: [2] }),
    amendment(),
    amendment(ended('rejected')),
    copies({ text: 'We fish.' }),
  ],
  [pond({ text: '', wasHeading: true }), copies({ wasHeading: true })],
  [pond(), amendment(), copies({ text: 'We dig.' })],
  [
    pond({ amended: true, unconfirmed: [2], text: '' }),
    amendment({ original: 'Pond' }),
    copies({ title: 'We fish.' }),
  ],
  [
    pond({ amended: true, unconfirmed: [2, 3] }),
    amendment(),
    amendment(),
    copies({ text: 'We dig.' }, { kind: 'amendment', parent: 2, original: 'We dig.' }, {}),
  ],
  [
    pond({ amended: true, unconfirmed: [2] }),
    amendment({ original: undefined }),
    copies({ text: 'We dig.' }, {}),
  ],
  [
    pond({ amended: true, unconfirmed: [2] }),
    amendment({ original: 'Old' }),
    copies({ text: 'We dig.' }, {}),
  ],
  [
    pond({ amended: true, unconfirmed: [3], original: 'Old' }),
    amendment({ original: 'Old', text: 'We dig.' }),
    amendment(),
    copies({ text: 'We fish.' }),
  ],
  [
    pond({ amended: true, unconfirmed: [3], original: 'Old' }),
    amendment({ original: 'Old', text: 'We dig.' }),
    amendment({ original: 'Old' }),
    copies({ text: 'We dig.' }, { kind: 'amendment', text: 'We fish.' }),
  ],
  [
    reading({ draft: { ...secret, minutes: 3 } }),
    clause(),
    copies({ kind: 'motion', text: 'We dig.', draft: secret, origin: { ...origin, carried: 'We dig.' } }),
  ],
  [reading(ended('chosen')), copies({ text: 'B', draft: null })],
  [
    { title: 'Park', draft: secret },
    pond({ parent: 1 }),
    copies({ title: 'Park: Pond', parent: null, draft: like(secret) }),
  ],
  [
    { title: 'Park', draft: secret },
    pond({ parent: 1, relation: 'rival' }),
    pond({ parent: 1, relation: 'rival' }),
    copies({ title: 'Park', draft: secret }, { title: 'Pond', parent: 2, relation: 'rival' }, { parent: 2 }),
  ],
  [
    pond(),
    { title: 'Call', isTask: true, parent: 1 },
    { title: 'Write', isTask: true, parent: 1, origin },
    copies(
      {},
      { title: 'Tasks' },
      { title: 'Pond: Call', parent: 3, isTask: true, state: 'done' },
      { title: 'Write', parent: 3 },
    ),
  ],
])

const counted = (count, more?) => reading({ counts: [{ poll: 1, question: 'Q', ...count }], ...more })
testRows('a first reading keeps the words that were carried', (one) => firstReadingOf(agendaOf([one])[0]), [
  [counted({ text: 'All' }), 'We dig.'],
  [counted({ text: 'All' }, { kind: 'other' }), 'All'],
  [counted({}, { text: '' }), 'Q'],
  [counted({ items: [1] }, { text: '' }), 'Pond'],
  [counted({ wordings: ['x', 'y'], winner: 1 }, ended('chosen')), 'y'],
  [counted({}, { approves: 1 }), undefined],
  [pond({ origin: { carried: 'Then' } }), 'Then'],
])

testRows(
  'an item that was taken up stays open until it is dealt with',
  (fields, ...parts) => {
    const agenda = agendaOf([pond({ origin, state: 'done', ...fields }), ...parts])
    return isStillOpen(agenda[0], agenda)
  },
  [
    [{}, true],
    [{ kind: 'election' }, true],
    [{ kind: 'report' }, false],
    [{ kind: 'report', state: 'planned' }, true],
    [{ state: 'withdrawn' }, false],
    [{ followUp: { status: 'done' } }, false],
    [ended('rejected'), false],
    [ended('tied'), true],
    [ended('undecided'), true],
    [{}, clause(), true],
    [{}, amendment(), true],
    [{}, clause(ended('carried')), false],
    [{}, clause({ ...ended('carried'), parent: null }), true],
    [{}, clause(ended('carried', { whole: 'undecided' })), true],
  ],
)
