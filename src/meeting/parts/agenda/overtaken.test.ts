import assert from 'node:assert/strict'
import {
  annul,
  edit,
  hold,
  item,
  motion,
  open,
  put,
  restart,
  testMeetings,
  vote,
} from '../../../../test/support/meeting-rows.ts'
import { programme } from '../../../../test/support/programme.ts'
import { like } from '../../../../test/support/rows.ts'
import { unconfirmedOf, workIn } from './standing/work-in.ts'

const fee = (sum: number, month = 'May'): string => `The fee is ${sum}.\nIt is due in ${month}.`
const amend = (text: string) => ({ type: 'amend', item: 1, text, original: fee(100) })
const on = (id: number, more?) => ({ item: id, purpose: 'amendment', ...more })
const carryFirst = [hold(on(2), 0), edit(1, { text: fee(110) })]

/** An earlier release put an amendment whatever had become of its words. */
function changeUnderVote({ view: { assembly } }): void {
  assembly.parts.agenda = assembly.parts.agenda.with(0, { ...assembly.parts.agenda[0], text: fee(110) })
}

testMeetings(
  'no amendment is put whose paragraph has changed',
  [motion('Fee', { text: fee(100) }), [fee(110), fee(120), fee(100, 'June')].map(amend), open],
  [
    [hold(on(2), 0), put(on(3)), 'amendmentOvertaken'],
    [carryFirst, put(on(3)), 'amendmentOvertaken'],
    [carryFirst, put(on(3, { declared: { result: 'accepted' } })), 'amendmentOvertaken'],
    [hold(on(3), 1), carryFirst, put(on(3, { repeats: 1 })), 'amendmentOvertaken'],
    [carryFirst, put(on(3, { purpose: 'side' })), 'done'],
    [carryFirst, put(on(4)), 'done'],
    [hold(on(2), 1), put(on(3)), 'done'],
    [carryFirst, { type: 'reword', item: 3, original: fee(110), text: fee(120) }, put(on(3)), 'done'],
    [put(on(2, { declared: { result: 'carried' } })), put(on(2)), 'done'],
    [
      [put(on(3)), changeUnderVote, restart, vote(1, 0), vote(2, 0), vote(3, 1)],
      item(3, { outcome: like({ verdict: 'carried' }) }),
    ],
  ],
)

const fall = { type: 'fall', item: 3 }
const reword = (text: string, original = fee(110)) => ({ type: 'reword', item: 3, original, text })
const [slip, undo] = [fee(101), fee(100)].map((text) => edit(1, { text }))

testMeetings(
  'a chair’s edit that is undone gives an amendment back',
  [motion('Fee', { text: fee(100) }), [fee(110), fee(120)].map(amend), open],
  [
    [slip, fall, item(3, { state: 'withdrawn' })],
    [slip, fall, undo, item(3, { state: 'planned' })],
    [slip, reword(fee(121), fee(101)), undo, item(3, { text: fee(120) })],
    [slip, reword(fee(121), fee(101)), put(on(3)), undo, item(3, { text: fee(121) })],
    [carryFirst, fall, edit(1, { text: fee(110, 'June') }), item(3, { state: 'withdrawn' })],
  ],
)

testMeetings(
  'a rewording keeps to the paragraphs of its amendment',
  [motion('Fee', { text: fee(100) }), [fee(110), fee(120)].map(amend), open, carryFirst],
  [
    [reword('The fee is 120 a year. Half is for boats.\nIt is due in May.'), 'done'],
    [reword(fee(120, 'June')), 'beyondAmendment'],
    [reword(fee(110, 'June')), 'beyondAmendment'],
    [reword('The fee is 120.'), 'beyondAmendment'],
    [reword(`${fee(120)}\nThe clubhouse is sold.`), 'beyondAmendment'],
    [reword('The fee is 120.\nThe clubhouse is sold.\nIt is due in May.'), 'beyondAmendment'],
  ],
)

testMeetings(
  'a second rewording keeps the words as moved',
  [motion('Fee', { text: fee(100) }), [fee(110), fee(120)].map(amend), open, carryFirst, reword(fee(120))],
  [
    [
      edit(1, { text: fee(115) }),
      reword(fee(125), fee(115)),
      annul(1),
      item(3, { original: fee(100), text: fee(120) }),
    ],
    [edit(1, { text: fee(115) }), fall, reword(fee(125), fee(115)), 'noItem'],
  ],
)

testMeetings(
  'an annulment after two amendments to one paragraph resolves no words by itself',
  [
    motion('Fee', { text: fee(100) }),
    [fee(110), fee('100 a year')].map(amend),
    [open, carryFirst, reword(fee('110 a year')), hold(on(3), 0), edit(1, { text: fee('110 a year') })],
  ],
  [
    [annul(2), { offered: [fee(110), []] }],
    [annul(2), edit(1, { text: fee(110) }), put(on(3)), 'done'],
    [annul(1), { offered: [fee(100), [3]] }],
    [annul(1), put({ item: 1, purpose: 'motion' }), 'textUnconfirmed'],
    [annul(1), annul(2), { offered: [fee(100), []] }],
  ],
  ({ agenda }) => {
    const { text, toWord } = workIn(agenda[0], unconfirmedOf(agenda, agenda[0]))
    return { offered: [text, toWord.map(({ id }) => id)] }
  },
)

const asMoved = programme(4)
const amending = (original) => (text) => ({ type: 'amend', item: 1, text, original })

const paying = (sum: number): string => asMoved.replace('1002', `${sum}`)
testMeetings(
  'the transcript has the words of an accepted amendment that is counted after all',
  [
    motion('Programme', { text: asMoved }),
    amending(asMoved)(paying(15)),
    [open, put(on(2, { declared: { result: 'accepted' } })), edit(1, { text: paying(15) })],
  ],
  [[put(on(2)), ({ lines }) => assert.match(lines.join('\n'), /Question 2.*\[1002 → 15\]/), 'done']],
)

const sections = (rowing: number, sailing?: number): string =>
  ['Rowing', `Adults pay ${rowing}.`, ...(sailing ? ['Sailing', `Adults pay ${sailing}.`] : [])].join('\n')
const carryAs = (id: number, text: string) => [hold(on(id), 0), edit(1, { text })]
const wordAs = (id: number, original: string, text: string) => ({ type: 'reword', item: id, original, text })

testMeetings(
  'an amendment does not land on a copy of its paragraph, once the paragraph itself has changed',
  [
    motion('Fees', { text: sections(60) }),
    [sections(60, 60), sections(70), sections(80)].map((text) => ({ type: 'amend', item: 1, text })),
    open,
    carryAs(2, sections(60, 60)),
    wordAs(3, sections(60, 60), sections(70, 60)),
    carryAs(3, sections(70, 60)),
  ],
  [
    [put(on(4)), 'amendmentOvertaken'],
    [wordAs(4, sections(70, 60), sections(80, 60)), put(on(4)), 'done'],
    [
      { type: 'fall', item: 4 },
      edit(1, { text: `Fees\n${sections(70, 60)}` }),
      item(4, { state: 'withdrawn' }),
    ],
  ],
)
