import {
  asMember,
  byChair,
  item,
  motion,
  resultOf,
  stateOf,
  subMotion,
} from '../../../../../test/support/page-state.ts'
import { like, testRows } from '../../../../../test/support/rows.ts'
import { aftermathOf } from './aftermath.ts'

const after = (outcome, asked, more) =>
  aftermathOf(stateOf([motion(), subMotion(2, 'rival')], more), resultOf(outcome, asked))

const tied = { carried: null, tied: true, winner: null }
const electing = {
  kind: 'election',
  answers: ['Bo', 'Cy', 'Di'],
  roles: null,
  election: { method: 'limited', seats: 2 },
}
const electionOf = (elected: number[], runOff: number[] = []) => ({ election: { elected, runOff } })

testRows('who can break a tie', (...row) => after(...row).tie, [
  [tied, { roles: ['yes', 'no', 'abstain'] }, { by: 'chair', among: [0, 1] }],
  [tied, { barred: [1] }, { by: 'chair', among: [] }],
  [tied, { majority: null }, { by: 'chair', among: [0, 1] }],
  [tied, {}, asMember, { by: 'chair', among: [] }],
  [tied, { barred: [1], majority: { ...byChair, tie: 'lot' } }, { by: 'lot', among: [0, 1] }],
  [{ ...tied, ...electionOf([0], [1, 2]) }, electing, { by: 'lot', among: [1, 2] }],
  [{ ...tied, tiebreak: { by: 'chair' } }, {}, null],
  [tied, { annulled: {} }, null],
  [{}, {}, null],
])

const choosing = {
  kind: 'choice',
  purpose: 'choice',
  answers: ['A', 'B', 'None'],
  wordings: ['Text 2', 'Pay 90', ''],
  items: [2],
}
const short = (...tally: number[]) => ({ carried: false, winner: null, tally })
const putAlone = (name: string, words: object) =>
  like({ name, terms: like({ kind: 'motion', purpose: 'motion', repeats: 7, items: undefined, ...words }) })

testRows(
  'an answer that leads without the majority is put to a yes or no',
  (outcome, asked) => after(outcome, { ...choosing, ...asked }).leader,
  [
    [short(3, 2, 1), putAlone('A', { item: 2, question: 'Title 2' })],
    [short(2, 3, 1), { items: undefined }, putAlone('B', { item: 1, question: 'Pay 90', text: 'Pay 90' })],
    [short(1, 2, 3), { name: 'None', terms: null }],
    [short(3, 2, 1), { wordings: undefined }, { name: 'A', terms: null }],
    [short(3, 3, 0), undefined],
    [short(0, 0, 0), undefined],
    [{ ...short(5, 1, 0), carried: true }, undefined],
    [{ ...short(3, 2, 1), leastCast: { met: false } }, undefined],
    [short(3, 2, 1), { purpose: 'side' }, undefined],
  ],
)

testRows('what has to be annulled before a repeat', (...row) => after(...row).hasDecided, [
  [{ winner: null }, {}, true],
  [{ winner: null, carried: false }, {}, true],
  [{ assent: true }, {}, true],
  [{ winner: 0 }, choosing, true],
  [electionOf([0]), electing, true],
  [electionOf([]), electing, false],
  [tied, {}, false],
  [null, {}, false],
])

testRows('a repeat and a run-off keep the terms', after, [
  [
    {},
    { declared: {} },
    like({ runOff: null, repeat: like({ repeats: 7, mode: 'named' }), emptySeats: 0, elected: [] }),
  ],
  [electionOf([0]), { ...electing, declared: {} }, like({ repeat: like({ mode: undefined }) })],
  [
    short(3, 2, 1),
    choosing,
    like({ runOff: like({ question: 'Shall we? (run-off)', answers: ['A', 'B'] }) }),
  ],
  [
    {},
    { number: undefined },
    { tie: null, runOff: null, repeat: null, elected: [], emptySeats: 0, hasDecided: false },
  ],
])

const declines = { name: 'Cy', accepts: false }
const accepts = { name: 'Cy', accepts: true }
const next = { name: 'Di', isNext: true }
const unasked = { name: 'Bo', accepts: undefined }

testRows(
  'a declined seat is empty, and is offered to the next in line',
  (candidates, asked) =>
    after(electionOf([0, 1]), { ...electing, ...asked }, { agenda: [item(1, { candidates })] }),
  [
    [[accepts, next], like({ elected: [unasked, accepts], emptySeats: 0, runnersUp: undefined })],
    [[declines], like({ emptySeats: 1, runnersUp: undefined })],
    [
      [declines, next],
      like({
        runnersUp: like({
          question: 'Shall we? (the empty seat)',
          bloc: ['Di'],
          manner: 'assent',
          repeats: 7,
        }),
      }),
    ],
    [
      [declines],
      { kind: 'motion', election: undefined, bloc: ['Cy'] },
      like({ elected: [declines], emptySeats: 1 }),
    ],
    [[], { item: null }, like({ elected: [] })],
  ],
)
