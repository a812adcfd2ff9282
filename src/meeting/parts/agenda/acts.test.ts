import {
  come,
  edit,
  goTo,
  hold,
  item,
  motion,
  open,
  rules,
  testMeetings,
} from '../../../../test/support/meeting-rows.ts'
import { like } from '../../../../test/support/rows.ts'

const move = (as) => ({ type: 'motion', as, title: 'Row' })
const unpropose = (as) => ({ type: 'unpropose', as, item: 3 })
const remove = (id) => ({ type: 'removeitem', item: id })
const start = [motion('dig'), { type: 'item', title: 'Any other business' }]

testMeetings(
  'only changes after the opening are recorded as late',
  start,
  [
    [motion('row'), { acts: [] }],
    [open, motion('row'), { acts: [{ item: 3, member: null, act: { type: 'added', by: 'Ada' } }] }],
    ...['title', 'text'].map((field) => [
      open,
      edit(1, { [field]: 'x' }),
      { acts: [like({ act: { type: 'reworded', by: 'Ada', title: 'dig', text: 'We dig.' } })] },
    ]),
    [open, edit(1, { notes: 'x' }), { acts: [] }],
    [open, { type: 'propose', as: 2, title: 'Row' }, { acts: [] }],
  ],
  ({ writes }) => ({
    acts: writes.flatMap(({ parts }) => parts?.agenda ?? []).flatMap(({ acts = [] }) => acts),
  }),
)

testMeetings('motions are sent in and items removed only before the opening', start, [
  [move(2), item(3, { kind: 'motion', proposed: true, mover: 'Bob' })],
  [move(2), edit(3, { state: 'planned' }), item(3, { label: '2' })],
  [Array.from({ length: 11 }, () => move(2)), 'proposalsWaiting'],
  [Array.from({ length: 10 }, () => move(2)), unpropose(2), 'tooManyProposals'],
  [come(10), move(10), 'notOnRoll'],
  [open, move(2), 'motionTooLate'],
  [move(2), unpropose(2), item(3, { state: 'withdrawn' })],
  [move(2), move(3), unpropose(3), 'noItem'],
  [move(2), edit(3, { state: 'planned' }), unpropose(2), 'noItem'],
  [motion('pay', { parent: 1 }), remove(1), { agenda: [like({ id: 2, label: '1' })] }],
  [remove(3), 'noItem'],
  [open, remove(1), 'itemFixed'],
  [
    open,
    goTo(1),
    goTo(2),
    { type: 'unopen' },
    { agenda: [like({ state: 'planned' }), like({ state: 'planned' })] },
  ],
  [open, goTo(1), { type: 'finish' }, item(1, { state: 'done' })],
  [Array.from({ length: 10 }, () => move(2)), move(3), { ...unpropose(3), item: 13 }, 'done'],
  [move(2), move(2), move(2), unpropose(2), { type: 'propose', as: 2, title: 'Row' }, 'done'],
])

const secret = edit(1, { draft: { question: '', mode: 'secret' } })
testMeetings(
  'the desk is told when the terms that a clause inherits change',
  [start, motion('pay', { parent: 1 })],
  [
    [secret, item(3, { draft: { question: '', mode: 'secret' } })],
    [secret, edit(3, { parent: null }), item(3, { draft: null })],
    [secret, edit(3, { kind: 'report' }), item(3, { draft: null })],
    [edit(1, { title: 'Amend the statutes' }), item(3, { draft: { question: '', majority: 'statutes' } })],
    [
      edit(1, { title: 'Amend the statutes' }),
      rules({ majorities: { ordinary: rules({}).rules.majorities.ordinary } }),
      item(3, { draft: null }),
    ],
  ],
)

testMeetings(
  'everybody is told the order whenever it changes',
  start,
  [
    [motion('row'), { order: [1, 2, 3] }],
    [remove(2), { order: [1] }],
    [edit(2, { before: 1 }), { order: [2, 1] }],
    [edit(2, { text: 'x' }), { order: undefined }],
  ],
  ({ meeting }) => ({ order: meeting.told('everyone', 'agenda').order }),
)

const states = (...all) => ({ agenda: all.map((state) => like({ state })) })
testMeetings(
  'undecided parts follow their item when it is dropped, brought back or closed',
  [motion('dig'), motion('pay', { parent: 1 }), motion('owe', { parent: 1 }), open],
  [
    [goTo(2), edit(1, { state: 'postponed' }), states('postponed', 'postponed', 'postponed')],
    [
      hold({ item: 2, purpose: 'clause' }, 0),
      edit(1, { state: 'withdrawn' }),
      states('withdrawn', 'planned', 'withdrawn'),
    ],
    [
      edit(2, { state: 'withdrawn' }),
      edit(1, { state: 'postponed' }),
      edit(1, { state: 'planned' }),
      states('planned', 'withdrawn', 'planned'),
    ],
    [goTo(1), hold({ item: 2, purpose: 'clause' }, 0), goTo(null), states('done', 'done', 'planned')],
    [goTo(2), hold({ item: 3, purpose: 'clause' }, 0), goTo(null), states('done', 'done', 'done')],
    [goTo(2), goTo(null), states('planned', 'done', 'planned')],
    [goTo(3), goTo(1), states('now', 'planned', 'done')],
  ],
)

testMeetings(
  'members see the seats of an election',
  [],
  [
    [{ type: 'item', kind: 'election', title: 'Two auditors' }, item(1, { seats: 2 })],
    [{ type: 'item', kind: 'election', title: 'Auditor' }, item(1, { seats: undefined })],
    [motion('Two auditors'), item(1, { seats: undefined })],
    [
      {
        type: 'item',
        kind: 'election',
        title: 'Two auditors',
        draft: { question: '', election: { seats: 3 } },
      },
      item(1, { seats: 3 }),
    ],
  ],
)
