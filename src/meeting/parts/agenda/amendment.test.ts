import {
  edit,
  goTo,
  hold,
  item,
  motion,
  open,
  put,
  testMeetings,
} from '../../../../test/support/meeting-rows.ts'
import { programme } from '../../../../test/support/programme.ts'
import { like } from '../../../../test/support/rows.ts'

const amend = (text, more?) => ({ type: 'amend', item: 1, text, ...more })
const titled = (title) => item(2, { title })

testMeetings(
  'an amendment changes the present text of an open motion, and is named by its change',
  [motion('Fee', { text: 'We pay ten a year' }), open],
  [
    [
      amend('We pay six a year', { mover: 'Jo' }),
      item(2, { title: 'Fee: ten → six', original: 'We pay ten a year', mover: 'Jo', proposed: false }),
    ],
    [edit(1, { text: 'Pay £48.' }), amend('Pay £45.50.'), titled('Fee: £48 → £45.50')],
    [edit(1, { text: 'Pay £48,' }), amend('Pay £48.'), titled('Fee: £48, → £48.')],
    [edit(1, { text: 'Pay 1 200 kr' }), amend('Pay 1 500 kr'), titled('Fee: 1 200 → 1 500')],
    [edit(1, { text: 'Pay 150\u202f000' }), amend('Pay 90 000'), titled('Fee: 150 000 → 90 000')],
    [edit(1, { text: 'By May 1 2027' }), amend('By May 1 2028'), titled('Fee: 2027 → 2028')],
    [amend('We pay six a year'), edit(2, { text: 'We pay two a year' }), titled('Fee: ten → six')],
    [amend('No', { seconder: 'Al' }), item(2, { seconder: 'Al' })],
    [amend('We pay ten'), titled('Fee: − a year')],
    [amend('We pay ten ten a year'), titled('Fee: + ten')],
    [amend(`We pay ten a ${'x'.repeat(41)}`), titled(`Fee: year → ${'x'.repeat(39)}…`)],
    [amend('No', { title: 'Mine', as: 2 }), item(2, { title: 'Mine', proposed: true, mover: 'Bob' })],
    [edit(1, { text: '' }), amend('Dues', { original: 'Fee' }), titled('Fee → Dues')],
    [amend('We  pay ten a year'), 'amendsNothing'],
    [amend('No', { original: 'We pay' }), 'motionChanged'],
    [amend('No', { item: 5 }), 'noItem'],
    [edit(1, { state: 'withdrawn' }), amend('No'), 'noItem'],
    [put({ item: 1, purpose: 'motion' }), amend('No'), 'voteUnderWay'],
    [hold({ item: 1, purpose: 'motion' }, 0), amend('No'), 'votedOn'],
    [
      amend('No', { as: 2 }),
      put({ item: 1, purpose: 'motion' }),
      edit(2, { state: 'planned' }),
      'voteUnderWay',
    ],
    [
      amend('No', { as: 2 }),
      hold({ item: 1, purpose: 'motion' }, 0),
      edit(2, { state: 'planned' }),
      'votedOn',
    ],
  ],
)

const long = programme(5)
const inParagraph = (n: number, more?) => amend(long.replace(`${1000 + n}`, '7'), more)

testMeetings(
  'before the opening too, an amendment keeps its number, and stands in the order of the text',
  [motion('Programme', { text: long }), inParagraph(3), inParagraph(5)],
  [
    [inParagraph(1), { listed: ['4: 1.3', '2: 1.1', '3: 1.2'] }],
    [inParagraph(1, { as: 2 }), edit(4, { state: 'planned' }), { listed: ['4: 1.3', '2: 1.1', '3: 1.2'] }],
    [edit(3, { before: 2 }), { listed: ['3: 1.2', '2: 1.1'] }],
    [edit(2, { state: 'withdrawn' }), { listed: ['2: ', '3: 1.2'] }],
    [edit(2, { state: 'withdrawn' }), inParagraph(4), { listed: ['2: ', '4: 1.3', '3: 1.2'] }],
    [motion('Part', { parent: 1, before: 2 }), { listed: ['4: 1.3', '2: 1.1', '3: 1.2'] }],
    [motion('First', { before: 1 }), { listed: ['2: 2.1', '3: 2.2'] }],
    [
      motion('Other'),
      amend('No', { item: 4 }),
      edit(5, { parent: 1 }),
      { listed: ['2: 1.1', '3: 1.2', '5: 1.3'] },
    ],
  ],
  ({ meeting }) => ({
    listed: meeting.view.assembly.parts.agenda.flatMap(({ id, parent, label }) =>
      parent ? `${id}: ${label}` : [],
    ),
  }),
)

const placed = (...numbers: string[]) => item(2, { places: numbers.map((to) => like({ to })) })

testMeetings(
  'only one short replacement is shown by its quoting title',
  [motion('Programme', { text: long }), open],
  [
    [inParagraph(2), item(2, { title: 'Programme: 1002 → 7', places: null })],
    [amend(long.replace('1002', '7').replace('1004', '8')), placed('2', '4')],
    [amend(long.replace(' 1003', '')), placed('3')],
    [amend(`${long}\nWe sing.`), placed('5')],
    [amend(long.replace('year. Branch 2', 'year.\nBranch 2')), placed('2')],
    [amend(`${long}\nWe sing.`, { title: 'Songs' }), item(2, { places: null })],
    [amend(`${long}\nWe sing.`), edit(2, { title: 'Songs' }), item(2, { places: null })],
    [
      amend(long.replace('1002', '7').replace('1004', '8'), { mover: 'Jo' }),
      goTo(2),
      { lines: like({ itemBegun: { item: '1.1', title: 'Programme: ¶ 2, ¶ 4 · Jo' } }) },
    ],
  ],
)

testMeetings(
  'the desk learns that a mover has no vote, and a declined proposal is told from a withdrawn one',
  [motion('Fee'), open, amend('We pay.', { as: 2 })],
  [
    [item(2, { isMoverVoteless: undefined })],
    [
      { type: 'roll', user: 3, entitled: false, reason: 'Left' },
      amend('No.', { as: 3 }),
      item(3, { isMoverVoteless: true }),
    ],
    [edit(2, { state: 'withdrawn' }), item(2, { isDeclined: true })],
    [edit(2, { state: 'withdrawn' }), edit(2, { state: 'planned' }), item(2, { isDeclined: false })],
    [{ type: 'unpropose', item: 2, as: 2 }, item(2, { isDeclined: undefined })],
  ],
)
