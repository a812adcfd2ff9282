import {
  annul,
  edit,
  hold,
  item,
  motion,
  open,
  restart,
  testMeetings,
} from '../../../../test/support/meeting-rows.ts'
import { paragraphOf, programme } from '../../../../test/support/programme.ts'

const text = programme(5)
const amend = (edited: string, more?) => ({ type: 'amend', item: 1, text: edited, ...more })
const carry = (id: number) => hold({ item: id, purpose: 'amendment' }, 0)
const struck = text.replace(`${paragraphOf(2)}\n`, '')
const numbered = (id: number, numbers: string | undefined) => item(id, { numbers })

/** As an earlier release has stored them. */
function withoutNumbers({ view: { assembly } }): void {
  assembly.parts.agenda = assembly.parts.agenda.map((one) => ({
    ...one,
    numbers: undefined,
    originalNumbers: undefined,
  }))
}

testMeetings(
  'numbers follow the text until the opening, and then stay',
  [motion('Programme', { text }), amend(struck), amend(text.replace('1004', '4'))],
  [
    [numbered(3, '1-5')],
    [edit(1, { text: `We walk.\n${text}` }), numbered(1, '1-6')],
    [edit(1, { text: `We walk.\n${text}` }), numbered(3, '2-6')],
    [edit(1, { text: 'We walk.' }), numbered(1, '')],
    [open, edit(1, { text: `We walk.\n${text}` }), numbered(1, '0a 1-5')],
    [open, edit(1, { text: struck }), edit(1, { text }), numbered(1, '1-5')],
    [open, carry(2), edit(1, { text: struck }), restart, numbered(1, '1 3-5')],
    [open, carry(2), edit(1, { text: struck }), amend(`${struck}\nWe sing.`), numbered(4, '1 3-5')],
    [open, carry(2), edit(1, { text: struck }), annul(1), numbered(1, '1-5')],
    [
      [amend(text.replace(paragraphOf(2), `${paragraphOf(2)}\nWe sing.`)), open, carry(2), carry(4)],
      edit(1, { text: text.replace(paragraphOf(2), 'We sing.') }),
      numbered(1, '1 1a 3-5'),
    ],
    [
      [open, carry(2), edit(1, { text: struck.replace('1004', '9') })],
      { type: 'reword', item: 3, original: struck.replace('1004', '9'), text: struck.replace('1004', '4') },
      numbered(3, '1 3-5'),
    ],
    [
      open,
      carry(2),
      edit(1, { text: struck }),
      withoutNumbers,
      edit(3, { notes: 'Next' }),
      numbered(1, '1 3-5'),
    ],
    [
      open,
      carry(2),
      edit(1, { text: struck }),
      withoutNumbers,
      edit(3, { notes: 'Next' }),
      numbered(3, '1-5'),
    ],
    [motion('Short'), amend('We do not.', { item: 4 }), numbered(5, undefined)],
  ],
)

const wordedBack = text.replace('1002', '22')

testMeetings(
  'a struck paragraph that is worded back in has its number again',
  [
    motion('Programme', { text }),
    [struck, text.replace('1002', '2').replace(paragraphOf(4), `${paragraphOf(4)}\nWe sing.`)].map((one) =>
      amend(one),
    ),
    [open, carry(2), edit(1, { text: struck })],
  ],
  [
    [wordedBack, '1-5'],
    [wordedBack.replace(paragraphOf(4), `${paragraphOf(4)}\nWe sing.`), '1-4 4a 5'],
    [struck.replace(paragraphOf(4), `${paragraphOf(4)}\nWe sing.`), '1 3-4 4a 5'],
  ].map(([worded, numbers]) => [
    { type: 'reword', item: 3, original: struck, text: worded },
    [carry(3), edit(1, { text: worded })],
    numbered(1, numbers),
  ]),
)

const lastFirst = (last: string): string => `${last}\n${programme(4)}`
const addedBeside = `${lastFirst(paragraphOf(5).replace('1005', '5'))}\nWe sing.`

testMeetings(
  'a moved paragraph keeps its number when a rewording adds one at its old place',
  [
    motion('Programme', { text }),
    [lastFirst(paragraphOf(5)), `${programme(4)}\nWe sing.\n${paragraphOf(5).replace('1005', '5')}`].map(
      (one) => amend(one),
    ),
    [open, carry(2), edit(1, { text: lastFirst(paragraphOf(5)) })],
  ],
  [
    [
      { type: 'reword', item: 3, original: lastFirst(paragraphOf(5)), text: addedBeside },
      [carry(3), edit(1, { text: addedBeside })],
      numbered(1, '5 1-4 4a'),
    ],
  ],
)
