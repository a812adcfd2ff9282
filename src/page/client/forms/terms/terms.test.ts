import {
  amendment,
  byChair,
  item,
  motion,
  stateOf,
  subMotion,
} from '../../../../../test/support/page-state.ts'
import { like, testRows } from '../../../../../test/support/rows.ts'
import { moreThanHalf } from '../../../../meeting/voting/needed.ts'
import {
  electionOf,
  methodKey,
  rolesOf,
  termsToPut,
  withKind,
  withMethod,
  withMode,
  withRunOff,
  withSeats,
} from './terms.ts'

const yesOrNo = ['Yes', 'No', 'Abstain']
const by = (method: string, more = {}) => ({ kind: 'election', election: { method, seats: 1, ...more } })
const inHeads = { majorities: { ordinary: byChair } }
const inShares = { majorities: { ordinary: { ...byChair, by: 'shares' } } }
const withSharesQuorum = { ...inHeads, quorum: { by: 'shares' } }

testRows(
  'the question of the last of these items',
  (...agenda) => termsToPut(agenda.at(-1), stateOf(agenda)),
  [
    [
      motion(),
      like({
        question: 'Title 1',
        answers: yesOrNo,
        kind: 'motion',
        mode: 'named',
        barred: [],
        item: 1,
        purpose: 'motion',
      }),
    ],
    [motion({ draft: { question: ' Pay? ', kind: 'choice' } }), like({ question: 'Pay?', kind: 'choice' })],
    [motion(), amendment(2, 'Pay 90'), like({ question: 'Amendment “Title 2”', purpose: 'amendment' })],
    [
      motion(),
      subMotion(2, 'clause', { draft: { kind: 'choice' } }),
      like({ kind: 'motion', purpose: 'clause' }),
    ],
    [
      motion(),
      subMotion(2, 'clause', { draft: { answers: ['Aye', 'Nay'] } }),
      like({ answers: ['Aye', 'Nay'] }),
    ],
    [motion({ draft: by('single') }), like({ kind: 'motion', election: undefined })],
    [item(1, { draft: by('single') }), like({ ...by('single'), mode: undefined })],
    [item(1, { kind: 'report', draft: by('single') }), like(by('single'))],
    [
      item(1, { kind: 'election', title: 'Election of two auditors' }),
      like({ election: like({ seats: 2 }), purpose: undefined }),
    ],
    [item(1, { kind: 'election', title: 'Election of the chair of the meeting' }), like({ office: 'chair' })],
    [motion({ title: 'Election of the chair of the meeting' }), like({ office: undefined })],
  ],
)

const answers = ['A', 'B']

testRows('another kind keeps what still fits', withKind, [
  [{ kind: 'plain', answers }, 'choice', like({ answers, mode: 'named' })],
  [{ kind: 'choice', answers }, 'motion', like({ answers: yesOrNo })],
  [{ kind: 'motion', answers, manner: 'assent' }, 'choice', like({ answers: [], manner: undefined })],
  [{ ...by('single'), answers }, 'plain', like({ answers: yesOrNo, election: undefined })],
  [{ mode: 'named', answers }, 'election', like({ ...by('limited'), answers: [], mode: undefined })],
  [{ mode: 'named', manner: 'hands' }, 'election', like({ mode: 'named', manner: 'hands' })],
  [
    { mode: 'hidden' },
    'election',
    { elections: { method: 'each' } },
    like({ ...by('each'), mode: 'hidden' }),
  ],
])

testRows(
  'the majority of another method',
  (terms, method, rules) => withMethod(terms, method, 1, rules).majority,
  [
    [by('single'), 'limited', moreThanHalf],
    [by('single'), 'approval', inShares, { ...moreThanHalf, by: 'shares' }],
    [by('single'), 'limited', { majorities: { toBeElected: byChair } }, undefined],
    [by('single'), 'each', undefined],
    [by('approval'), 'limited', undefined],
    [{ ...by('single'), majority: 'persons' }, 'limited', 'persons'],
    [{ ...by('single'), majority: 'persons' }, 'schulze', null],
  ],
)

testRows('several seats need several marks', (terms, seats) => withSeats(terms, seats, inHeads).election, [
  [by('single', { reopen: true }), 2, { method: 'limited', seats: 2, reopen: true }],
  [by('single'), 1, { method: 'single', seats: 1 }],
  [by('approval'), 2, { method: 'approval', seats: 2 }],
  [{ kind: 'motion' }, 2, undefined],
])

testRows(
  'one seat that needs over half gets a run-off',
  (terms) => withRunOff(terms, inHeads).election.method,
  [
    [{ ...by('limited'), majority: moreThanHalf }, 'single'],
    [{ ...by('limited'), majority: 'ordinary' }, 'single'],
    [{ ...by('limited'), majority: null }, 'limited'],
    [{ ...by('limited'), majority: { ...moreThanHalf, need: [2, 3] } }, 'limited'],
    [{ ...by('limited', { seats: 2 }), majority: moreThanHalf }, 'limited'],
    [{ ...by('approval'), majority: moreThanHalf }, 'approval'],
  ],
)

const options = { reopen: true, dropsLast: true, openTie: true }

testRows('an election is put with only the terms of its method', electionOf, [
  [by('single', options), by('single', options).election],
  [by('each', options), inShares, by('each', { openTie: true }).election],
  [by('limited'), inShares, like({ by: 'shares' })],
  [by('limited', { by: 'heads' }), inShares, like({ by: 'heads' })],
  [by('limited'), withSharesQuorum, like({ by: undefined })],
  [by('limited', { by: 'shares' }), inHeads, like({ by: undefined })],
  [{ ...by('limited'), majority: 'ordinary' }, inShares, like({ by: undefined })],
])

testRows('limited voting has one mark for each seat, if offices share it or there is one seat', methodKey, [
  ['limited', 2, true, 'method.perSeat'],
  ['limited', 1, false, 'method.perSeat'],
  ['limited', 2, false, 'method.limited'],
  ['each', 1, true, 'method.each'],
])

testRows('only the answers of a motion have roles', rolesOf, [
  [{ kind: 'motion', answers, roles: ['no', 'yes'] }, ['no', 'yes']],
  [{ kind: 'motion', answers: yesOrNo, roles: ['no', 'yes'] }, ['yes', 'no', 'abstain']],
  [{ kind: 'choice', answers }, null],
])

testRows('a secret ballot has two minutes at least, and no other has a seal', withMode, [
  [{ minutes: 1, seal: 'key' }, 'secret', { mode: 'secret', minutes: 2, seal: 'key' }],
  [{ minutes: 1, seal: 'key', signers: true }, 'named', { mode: 'named', minutes: 1 }],
])
