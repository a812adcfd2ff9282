import {
  amendment,
  asMember,
  carried,
  item,
  motion,
  stateOf,
  subMotion,
} from '../../../../../test/support/page-state.ts'
import { like, testRows } from '../../../../../test/support/rows.ts'
import { atDividing, dividing, isDivisionStored, undoingDivision } from './division.ts'

const divided = motion({ separately: true })
const parts = [subMotion(2, 'clause'), subMotion(3, 'clause')]
const offered = [{ says: 'do.divide', set: { dividing: ['Pay 120 in May', 'Pay 120 in May'] } }]

testRows(
  'a chair can divide a motion that stands by itself',
  (agenda, more) => dividing(stateOf(agenda, more), agenda[0]),
  [
    [[motion()], offered],
    [[motion(), subMotion(2, 'independent'), amendment(3, 'Pay 90', carried)], offered],
    [[motion({ origin: { matter: '1.1' } })], offered],
    [[motion()], asMember, []],
    [[motion(), subMotion(2, 'clause')], []],
    [[motion(), subMotion(2, 'rival')], []],
    [[motion(), amendment(2, 'Pay 90')], []],
    [[subMotion(2, 'clause'), motion()], []],
    [[motion({ proposed: true })], []],
    [[item(1)], []],
    [[motion({ draft: { question: '', kind: 'choice' } })], []],
    [[motion({ approves: 4 })], []],
    [[motion({ origin: { matter: '1.1', carried: 'Pay 120 in May' } })], []],
  ],
)

const separation = { type: 'item', item: 1, separately: true }
const part = (title: string, more = {}) =>
  like({ type: 'item', parent: 1, kind: 'motion', relation: 'clause', title, text: title, ...more })
const giving = (...commands) => like({ says: 'do.divide', give: [separation, ...commands] })

testRows(
  'a division needs two different motions, and stores each once',
  (agenda, typed, more) => atDividing(stateOf(agenda, more), agenda[0], typed),
  [
    [[motion()], ['A', ' ', 'B\nC'], giving(part('A'), part('B C', { text: 'B\nC' }))],
    [[divided, parts[0]], ['Text  2', 'B'], giving(part('B'))],
    [[motion()], ['A', ' '], { says: 'wait.divide' }],
    [[motion()], ['A', 'B', ' A'], { says: 'wait.divide' }],
    [[motion()], ['A', 'B'], { queue: [{ command: separation }] }, { says: 'do.divide' }],
  ],
)

testRows(
  'a part has the terms of its motion, but not its words',
  (draft, text) => atDividing(stateOf([motion({ draft })]), motion({ draft }), [text, 'B']).give[1].draft,
  [
    [
      { question: 'Pay?', text: 'All of it', minutes: 9 },
      'A',
      like({ question: '', text: undefined, minutes: 9, inherits: true }),
    ],
    [null, 'Amendment of the statutes', like({ majority: undefined })],
    [{ majority: 'statutes' }, 'A', like({ majority: undefined, inherits: true })],
  ],
)

testRows(
  'the form stays until all parts are stored',
  (agenda, typed) => isDivisionStored(agenda, agenda[0], typed),
  [
    [[divided, ...parts], ['A', 'B', ' '], true],
    [[divided, ...parts], ['A', 'B', 'C'], false],
    [[motion(), ...parts], ['A', 'B'], false],
    [[divided, parts[0], subMotion(3, 'independent'), subMotion(4, 'clause', { parent: 3 })], ['A'], false],
  ],
)

const withdrawal = (id: number) => ({ type: 'item', item: id, relation: 'independent', state: 'withdrawn' })
const undoing = {
  says: 'do.undivide',
  give: [withdrawal(2), withdrawal(3), { ...separation, separately: false }],
  set: { dividing: null },
  ask: { title: 'do.undivide', more: 'ask.undivideMore', yes: 'do.undivide' },
}

testRows(
  'a division can be undone until its first vote, and leaves no clauses',
  (agenda, more) => undoingDivision(stateOf(agenda, more), agenda[0]),
  [
    [[divided, ...parts, subMotion(4, 'independent', carried)], [undoing]],
    [[divided, ...parts], asMember, []],
    [[motion(), ...parts], []],
    [[divided, parts[0], subMotion(3, 'clause', carried)], []],
    [[{ ...divided, ...carried }, ...parts], []],
  ],
)
