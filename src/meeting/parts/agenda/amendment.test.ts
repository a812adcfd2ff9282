import { edit, hold, item, motion, open, put, testMeetings } from '../../../../test/support/meeting-rows.ts'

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
