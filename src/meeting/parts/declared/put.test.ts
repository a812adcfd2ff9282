import {
  annul,
  come,
  edit,
  goTo,
  hold,
  item,
  motion,
  open,
  proxy,
  put,
  restart,
  rules,
  testMeetings,
} from '../../../../test/support/meeting-rows.ts'
import { like } from '../../../../test/support/rows.ts'

const start = [motion('dig'), motion('pay', { parent: 1 }), motion('sing'), open]
const whole = { item: 1, purpose: 'motion' }
const clause = { item: 2, purpose: 'clause' }
const other = { item: 3, purpose: 'motion' }
const side = { item: 3, purpose: 'side' }
const amendment = { item: 4, purpose: 'amendment' }
const amend = (text = 'We hum.') => ({ type: 'amend', item: 3, text })
const declared = (terms, result = 'carried') => put({ ...terms, declared: { result } })
const prepare = (id, terms) => edit(id, { draft: { question: '', ...terms } })
const demand = (as, more?) => ({ type: 'demandcount', as, poll: 1, ...more })

testMeetings('no declaration takes the place of a prepared secret ballot', start, [
  [prepare(3, { mode: 'secret' }), declared(other), 'secretPrepared'],
  [prepare(3, { manner: 'paper' }), declared(other), 'secretPrepared'],
  [prepare(3, { manner: 'hands' }), declared(other), 'done'],
  [prepare(3, { mode: 'secret' }), declared({ item: 3, question: 'sing' }), 'secretPrepared'],
  [prepare(3, { mode: 'secret' }), declared(side), 'done'],
  [prepare(1, { mode: 'secret' }), prepare(2, { mode: 'named' }), declared(clause), 'secretPrepared'],
  [
    prepare(1, { mode: 'secret' }),
    edit(2, { relation: 'independent' }),
    declared({ ...other, item: 2 }),
    'secretPrepared',
  ],
  [prepare(1, { mode: 'secret' }), declared(other), 'done'],
  [prepare(3, { mode: 'secret' }), amend(), declared(amendment, 'accepted'), 'done'],
])

testMeetings('no declaration overrules a count, a demand or another declaration', start, [
  [hold(other, 1), declared(other), 'countedBefore'],
  [hold(other, 1), annul(1), declared(other), 'countedBefore'],
  [hold(other, 1), hold(clause, 1), declared(whole), 'countedBefore'],
  [hold(other, 1), declared(whole), 'done'],
  [hold(other, 1), declared({ ...whole, text: 'we sing' }), 'countedBefore'],
  [hold({ item: 3, text: 'We sing.' }, 1), declared(other), 'countedBefore'],
  [hold(side, 1), declared(side), 'countedBefore'],
  [hold(side, 1), declared({ ...side, question: 'Pause?' }), 'done'],
  [hold(side, 1), declared({ ...side, question: 'Pause?', repeats: 1 }), 'countedBefore'],
  [hold(side, 1), declared(other), 'done'],
  [amend(), hold(amendment, 0), edit(3, { text: 'We hum.' }), declared(other), 'done'],
  [declared(whole), declared(other), declared(other), 'decidedBefore'],
  [declared(other), annul(1), declared(other), 'done'],
  [declared(other), demand(2), annul(1), declared(other), 'countedBefore'],
  [declared(other), put({ ...other, manner: 'assent' }), 'decidedBefore'],
  [declared(other), put({ ...whole, manner: 'assent' }), 'done'],
  [declared(other), annul(1), put({ ...other, manner: 'assent' }), 'done'],
  [declared(other), demand(2), put({ ...other, manner: 'assent' }), 'countedBefore'],
  [
    motion('owe', { parent: 1 }),
    declared({ ...clause, item: 1, items: [2, 4] }),
    put(clause),
    'decidedBefore',
  ],
  [amend(), declared(amendment, 'rejected'), hold(other, 0), put(amendment), 'motionDecided'],
])

const quorum = rules({ quorum: { at: 'vote', persons: 3, represented: true } })
const leave = (meeting) => meeting.go(3, 'left')
const anyway = { ...other, anyway: true }
const unnoticed = (meeting) => meeting.run({ type: 'ended', subscriber: 103, member: 3, how: 'lost' })
testMeetings(
  'a count replaces a declaration, unless only the declaration had a quorum',
  [quorum, start],
  [
    [declared(other), hold(other, 1), { standing: [2], result: like({ repeats: 1 }) }],
    [declared(whole), declared(other), hold(other, 1), { standing: [1, 3] }],
    [declared(other), hold(whole, 1), { standing: [1, 2] }],
    [hold(other, 0), hold({ ...other, repeats: 1 }, 1), { standing: [1, 2] }],
    [declared(other), put(other), { type: 'abortpoll' }, { standing: [1] }],
    [declared(other), demand(2), restart, put(other), { type: 'abortpoll' }, { standing: [] }],
    [declared(other), demand(2), hold(other, 1), { standing: [2] }],
    [declared(other), demand(2), unnoticed, put(other), { type: 'endpoll', gone: [3] }, { standing: [1, 2] }],
    [declared(other), leave, hold(anyway, 1), { standing: [1, 2] }],
    [declared(other), demand(2), leave, put(anyway), { standing: [1] }],
    [leave, declared(anyway), hold(anyway, 1), { standing: [2] }],
    [declared({ bloc: ['Bob'] }), leave, hold({ bloc: ['Bob'], anyway: true }, 1), { standing: [1, 2] }],
  ],
)

const bob = { bloc: ['Bob'] }
testMeetings(
  'a cancelled count of an election annuls its declaration only while the demand is open',
  [start, declared(bob), demand(2)],
  [
    [put(bob), { type: 'abortpoll' }, { standing: [] }],
    [
      { type: 'goto', item: 3 },
      put({ ...bob, repeats: 1 }),
      { type: 'abortpoll' },
      restart,
      { standing: [1] },
    ],
  ],
)

const stand = (name) => ({ type: 'stand', item: 1, name })
testMeetings(
  'no declared bloc passes over a candidate',
  [{ type: 'item', kind: 'election', title: 'Board' }, open, stand('Bob')],
  [
    [declared({ ...bob, item: 1 }), 'done'],
    [stand('Eve'), declared({ ...bob, item: 1 }), 'candidatePassed'],
    [stand('Eve'), declared({ ...bob, item: 1 }, 'rejected'), 'done'],
  ],
)

const accept = (id) => declared({ ...amendment, item: id }, 'accepted')
testMeetings(
  'an amendment that the mover accepts becomes the text, if it was made of that text',
  [start, amend()],
  [
    [
      accept(4),
      { ...item(3, { text: 'We hum.', amended: false }), lines: like({ itemAmended: { item: '2' } }) },
    ],
    [accept(4), item(4, { outcome: { verdict: 'carried', names: [], isDeclared: true, isAccepted: true } })],
    [declared(amendment), item(3, { text: 'We sing.', amended: true })],
    [amend('We rap.'), accept(4), accept(5), 'amendmentOvertaken'],
    [accept(4), amend('We rap.'), accept(5), item(3, { text: 'We rap.', original: 'We sing.' })],
    [amend('We rap.'), hold(amendment, 1), accept(5), item(3, { text: 'We rap.' })],
    [amend('We sing.\nWe rap.'), hold(amendment, 0), accept(5), 'textUnconfirmed'],
    [
      amend('We rap.'),
      hold(amendment, 0),
      edit(3, { text: 'We sing.' }),
      accept(5),
      item(3, { amended: true }),
    ],
    [accept(4), hold(amendment, 1), item(3, { text: 'We sing.', amended: false })],
    [declared(whole, 'accepted'), 'invalid'],
    [declared({ item: 4, purpose: 'side', text: 'We rap.' }, 'accepted'), 'invalid'],
  ],
)

const board = { class: { name: 'Board', members: [1, 5] } }
const openTo = (...demandedBy) => [{ poll: 1, question: 'Q', demandedBy }]
testMeetings(
  'whoever would vote may demand a count, until the next item',
  start,
  [
    [declared(other), { told: openTo() }],
    [hold(other, 0), annul(1), come(4), { told: undefined, greeted: undefined }],
    [declared(other), demand(2), { told: openTo(2), lines: { countDemanded: { number: 1, name: 'Bob' } } }],
    [declared(other), demand(2), demand(3), demand(2), come(4), { greeted: openTo(2, 3) }],
    [declared(other), declared(whole), demand(2), { told: [...openTo(2), like({ demandedBy: [] })] }],
    [
      declared(other),
      demand(1, { name: 'Jo' }),
      { lines: { demandRecorded: { number: 1, name: 'Jo', by: 'Ada' } } },
    ],
    [declared(other), ['Jo', 'Al', 'Jo'].map((name) => demand(1, { name })), { told: openTo(null, null) }],
    [declared(other), demand(2, { name: 'Jo' }), 'notPermitted'],
    [declared(other), come(10), demand(10), 'mayNotVote'],
    [proxy(5, 2), declared({ ...other, barred: [2] }), demand(2), 'mayNotVote'],
    [declared({ ...other, ...board }), demand(2), 'mayNotVote'],
    [proxy(5, 2), declared({ ...other, ...board }), demand(2), 'done'],
    [proxy(5, 2), declared({ ...other, ...board, barred: [5] }), demand(2), 'mayNotVote'],
    [hold(other, 0), declared(whole), demand(2), 'nothingDeclared'],
    [declared(other), annul(1), { told: [] }],
    [declared(other), goTo(1), demand(2), { answer: 'nothingDeclared', told: [] }],
    [goTo(3), declared(other), goTo(null), demand(2), 'done'],
    [declared(other), { type: 'finish' }, demand(2), 'notOpen'],
  ],
  ({ meeting }) => ({
    told: meeting.told('everyone', 'declarations'),
    greeted: meeting.told(4, 'declarations'),
  }),
)
