import {
  carried,
  idsOf,
  item,
  motion,
  rejected,
  stateOf,
  subMotion,
} from '../../../../../test/support/page-state.ts'
import { like, testRows } from '../../../../../test/support/rows.ts'
import { joinableItems, jointTerms, withItems, withRivals } from './joint.ts'

const own = (id: number, more = {}) => subMotion(id, 'independent', more)
const rival = (id: number, more = {}) => subMotion(id, 'rival', more)
const prepared = (terms: object) => ({ draft: { question: '', ...terms } })

testRows(
  'one vote takes the undecided sub-items that have the terms of the first',
  (...others) => idsOf(joinableItems(stateOf([item(1), own(2), ...others]), item(1))),
  [
    [own(3), [2, 3]],
    [own(3, prepared({ majority: 'ordinary', hallTotals: true })), [2, 3]],
    [own(3, prepared({ majority: 'statutes' })), [2]],
    [own(3, prepared({ mode: 'secret' })), [2]],
    [own(3, prepared({ hallTotals: false })), [2]],
    [own(3, prepared({ barred: [4] })), [2]],
    [own(3, prepared({ kind: 'choice' })), [2]],
    [own(3, carried), [2]],
    [own(3, { proposed: true }), [2]],
    [own(3, { state: 'withdrawn' }), [2]],
    [own(3, { state: 'postponed' }), [2]],
    [own(3, { approves: 4 }), [2]],
    [own(3, { original: '' }), [2]],
    [rival(3), [2]],
    [own(3, { kind: 'other' }), own(4, { parent: 3 }), [2, 4]],
    [own(3), own(4, { parent: 3, kind: 'report' }), [2, 3, 4]],
    [own(3), subMotion(4, 'clause', { parent: 3 }), [2]],
  ],
)

testRows(
  'a choice is among rivals, or among the motions of a heading',
  (...agenda) => idsOf(joinableItems(stateOf(agenda), agenda[0], 'choice')),
  [
    [item(1), own(2), own(3), own(4, { kind: 'report' }), own(5, { parent: 4 }), [2, 3]],
    [item(1), own(2), rival(3), rival(4), [3, 4]],
    [motion(), own(2), own(3), []],
    [motion({ text: '', wasHeading: true }), subMotion(2, 'clause'), own(3), []],
    [motion(), rival(2), [1, 2]],
    [motion(rejected), rival(2), [2]],
    [motion({ separately: true }), rival(2), [2]],
    [motion(), rival(2), subMotion(3, 'clause'), [2]],
    [subMotion(2, 'clause'), motion(), rival(3, { parent: 2 }), []],
  ],
)

testRows(
  'a joint vote has the words of all its items',
  (kind, ...agenda) => jointTerms(stateOf(agenda), agenda[0], kind),
  [
    ['motion', item(1), own(2), null],
    [
      'motion',
      item(1),
      own(2),
      own(3),
      like({
        kind: 'motion',
        purpose: 'motion',
        item: 1,
        items: [2, 3],
        question: 'Title 1: approval of several items',
        answers: ['Yes', 'No', 'Abstain'],
        text: '2 Title 2: Text 2\n3 Title 3: Text 3',
      }),
    ],
    ['motion', motion(), subMotion(2, 'clause'), subMotion(3, 'clause'), like({ purpose: 'clause' })],
    [
      'choice',
      item(1),
      own(2),
      own(3),
      like({
        kind: 'choice',
        purpose: 'choice',
        answers: ['2 Title 2', '3 Title 3', 'None of these'],
        wordings: ['Text 2', 'Text 3', ''],
      }),
    ],
  ],
)

testRows(
  'other items replace the first answers of a choice, and an election has none',
  (terms) => withItems({ agenda: [own(2), own(3)], limits: { answer: 7 } }, terms, [3]),
  [
    [
      { kind: 'choice', items: [2, 3], answers: ['A', 'B', 'Later'] },
      like({ items: [3], answers: ['3 Title', 'Later'] }),
    ],
    [{ kind: 'election', items: [2, 3], text: 'Both' }, { kind: 'election' }],
  ],
)

const choice = { type: 'newpoll', purpose: 'choice', item: 1, items: [1, 2, 3] }

testRows(
  'the items of a choice become rivals first',
  (command) => withRivals(command, stateOf([motion(), own(2), rival(3), own(4)])),
  [
    [choice, [{ type: 'item', item: 2, relation: 'rival' }, choice]],
    [{ ...choice, items: undefined }, [like({ type: 'newpoll' })]],
    [{ ...choice, purpose: 'motion' }, [like({ type: 'newpoll' })]],
  ],
)

const advised = (id: number, recommends: string) => own(id, { recommends })

testRows(
  'what is recommended for rejection or referral starts outside a joint adoption, but not outside a choice',
  (kind, ...items) => jointTerms(stateOf([item(1), ...items]), item(1), kind).items,
  [
    ['motion', advised(2, 'reject'), advised(3, 'accept'), advised(4, 'refer'), own(5), [3, 5]],
    ['motion', advised(2, 'reject'), advised(3, 'refer'), []],
    ['choice', advised(2, 'reject'), advised(3, 'accept'), [2, 3]],
  ],
)
