import {
  annul,
  edit,
  hold,
  item,
  motion,
  open,
  put,
  testMeetings,
} from '../../../../test/support/meeting-rows.ts'
import { like } from '../../../../test/support/rows.ts'

// A motion with two clauses, and one with a rival.
const start = [
  motion('dig'),
  motion('pay', { parent: 1 }),
  motion('owe', { parent: 1 }),
  motion('sell'),
  motion('mend', { parent: 4, relation: 'rival' }),
  open,
]
const on = (id, purpose = 'motion', more?) => ({ item: id, purpose, ...more })
const choice = { kind: 'choice', answers: ['A', 'B'] }
const rivals = on(4, 'choice', { ...choice, items: [4, 5] })
const both = (more?) => on(1, 'clause', { items: [2, 3], ...more })
const prepare = (id, terms) => edit(id, { draft: { question: '', ...terms } })
const amend = (id) => ({ type: 'amend', item: id, text: 'We wait.' })
const asks = (fields) => ({ poll: like(fields) })
const outcome = (id, verdict, more?) => item(id, { outcome: { verdict, names: [], ...more } })

testMeetings('a purpose has to fit its items', start, [
  [put(on(1)), asks({ text: 'We dig.\nWe pay.\nWe owe.' })],
  [put(on(2, 'clause')), asks({ text: 'We pay.', subjects: [{ id: 2, title: 'pay', headings: ['dig'] }] })],
  [put(on(1, 'side')), asks({ purpose: 'side', text: undefined, subjects: undefined })],
  [put(on(4, 'motion', choice)), asks({ text: undefined })],
  [edit(4, { text: '' }), put(on(4)), asks({ text: undefined })],
  [edit(1, { text: '' }), put(on(1)), asks({ text: 'dig\nWe pay.\nWe owe.' })],
  [edit(5, { kind: 'report' }), put(on(5)), asks({ text: undefined })],
  [amend(4), put(on(6, 'amendment')), asks({ text: 'We wait.' })],
  [amend(4), put(on(6, 'amendment', { text: 'We wait.' })), 'done'],
  [amend(4), put(on(6, 'amendment', { text: 'We go.' })), 'motionChanged'],
  [put(rivals), asks({ wordings: ['We sell.', 'We mend.'] })],
  [put(on(2)), 'purposeUnfit'],
  [put(on(null)), 'purposeUnfit'],
  [put(on(1, 'clause')), 'purposeUnfit'],
  [put(on(2, 'clause', choice)), 'purposeUnfit'],
  [put(on(4, 'choice', choice)), 'purposeUnfit'],
  [put(on(4, 'choice', { items: [4, 5] })), 'purposeUnfit'],
  [put(on(4, 'motion', { items: [4, 5] })), 'purposeUnfit'],
  [put(on(4, 'motion', { ...choice, wordings: ['a', 'b'] })), 'purposeUnfit'],
  [put(on(2, 'choice', { ...choice, wordings: ['a', 'b'] })), 'purposeUnfit'],
  [put({ ...rivals, items: [4, 5, 1] }), 'purposeUnfit'],
  [put(on(4, 'motion', { bloc: ['Bob'] })), 'purposeUnfit'],
  [put(on(1, 'side', { items: [2] })), 'purposeUnfit'],
  [hold(on(4), 0), put(on(4, 'side', { repeats: 1 })), 'purposeUnfit'],
  [motion('beg', { parent: 2, relation: 'rival' }), put(on(6)), 'purposeUnfit'],
  [motion('beg', { parent: 4 }), put(both({ items: [2, 3, 6] })), 'purposeUnfit'],
  [put(on(4, 'motion', { correction: 'Less' })), 'invalid'],
])

testMeetings('parts come before their whole, and nothing is put against what stands', start, [
  [hold(on(1), 0), put(on(2, 'clause')), 'wholeDecided'],
  [hold(on(1), 0), motion('beg', { parent: 1, relation: 'clause' }), 'wholeDecided'],
  [hold(on(1), 0), motion('beg', { parent: 1 }), item(6, { relation: 'independent' })],
  [hold(on(4), 0), put(on(5)), 'rivalStands'],
  [hold(on(4), 1), put(on(5)), 'done'],
  [edit(1, { separately: true }), put(on(1)), 'decidedSeparately'],
  [hold(on(2, 'clause'), 0), edit(1, { separately: true }), 'clausesBegun'],
  [hold(on(2, 'clause'), 0), edit(1, { separately: false }), 'done'],
  [edit(1, { separately: true }), hold(on(2), 0), edit(1, { separately: false }), 'clausesBegun'],
  [amend(3), put(on(1)), 'amendmentFirst'],
  [amend(3), edit(3, { state: 'postponed' }), put(on(1)), 'done'],
  [amend(3), edit(3, { state: 'withdrawn' }), put(on(6, 'amendment')), 'noItem'],
  [amend(4), put(on(4, 'side')), 'done'],
  [amend(4), hold(on(6, 'amendment'), 0), put(on(6, 'amendment')), 'decidedBefore'],
  [amend(4), hold(on(6, 'amendment'), 1), hold(on(4), 0), put(on(6, 'amendment')), 'motionDecided'],
  [prepare(2, { majority: 'statutes' }), put(on(1)), 'clauseFirst'],
  [prepare(2, { majority: 'statutes' }), hold(on(2, 'clause'), 0), put(on(1)), 'done'],
  [prepare(2, { majority: 'statutes' }), edit(2, { state: 'postponed' }), put(on(1)), 'done'],
  [prepare(1, { mode: 'secret' }), put(on(1)), 'done'],
  [put(on(1)), edit(2, { text: 'x' }), 'voteUnderWay'],
  [put(both()), edit(3, { text: 'x' }), 'voteUnderWay'],
  [put(on(5)), edit(4, { state: 'postponed' }), 'voteUnderWay'],
  [put(on(1)), edit(4, { text: 'x' }), 'done'],
  [prepare(2, { majority: 'statutes' }), edit(2, { state: 'withdrawn' }), put(on(1)), 'done'],
])

const rewritten = [
  edit(1, { text: 'We pay.' }),
  amend(1),
  hold(on(6, 'amendment'), 0),
  edit(1, { text: 'We wait.' }),
]
testMeetings(
  'a clause that an amendment of its motion has rewritten is not put in its old words',
  [...start, ...rewritten],
  [
    [put(on(2, 'clause')), 'clauseRewritten'],
    [put(both()), 'clauseRewritten'],
    [amend(2), put(on(7, 'amendment')), 'clauseRewritten'],
    [edit(1, { separately: true }), put(on(2)), 'clauseRewritten'],
    [put(on(3, 'clause')), 'done'],
    [put(on(1)), asks({ text: 'We wait.\nWe owe.' })],
    [edit(2, { text: 'We wait.' }), put(on(2, 'clause')), 'clauseRewritten'],
    [motion('wait', { parent: 1 }), hold(on(7, 'clause'), 1), put(on(1)), asks({ text: 'We owe.' })],
  ],
)

const amendedClause = [
  edit(1, { text: 'We pay.' }),
  amend(2),
  hold(on(6, 'amendment'), 0),
  edit(2, { text: 'We wait.' }),
]
testMeetings('an amendment of the motion cannot go back behind that of a clause', start, [
  [amendedClause, { ...amend(1), text: 'We pay. Soon.' }, 'clauseAmended'],
  [amendedClause, { ...amend(1), text: 'We wait. Long.' }, 'done'],
  [amendedClause, { ...amend(1), text: 'We go.' }, 'done'],
])

testMeetings(
  'the amendment of a clause is annulled only after one of the motion that has its words',
  [...start, ...amendedClause, { ...amend(1), text: 'We wait. Long.' }],
  [
    [hold(on(7, 'amendment'), 0), annul(1), 'amendedSince'],
    [hold(on(7, 'amendment'), 0), annul(2), annul(1), 'done'],
    [hold(on(7, 'amendment'), 1), annul(1), 'done'],
  ],
)

const board = { class: { name: 'Board', members: [1, 2] } }
testMeetings('a joint vote drops none of the terms of its items', start, [
  [put(both()), asks({ text: '1.1 pay: We pay.\n1.2 owe: We owe.' })],
  [prepare(3, { barred: [2, 3] }), put(both({ barred: [2] })), 'ownVoteNeeded'],
  ...[{ barred: [2, 3] }, { manner: 'paper' }, { majority: 'statutes' }, board].flatMap((terms) => [
    [prepare(3, terms), put(both()), 'ownVoteNeeded'],
    [prepare(3, terms), put(both({ ...terms, fewAgree: true })), 'done'],
  ]),
  [prepare(1, { mode: 'secret' }), put(both()), 'ownVoteNeeded'],
  [prepare(3, { majority: 'ordinary' }), put(both()), 'done'],
  [prepare(3, { kind: 'choice' }), put(both()), 'ownVoteNeeded'],
  [motion('beg', { parent: 3 }), put(both()), 'ownVoteNeeded'],
  [edit(3, { state: 'postponed' }), put(both()), 'itemSettled'],
  [hold(both(), 0), put(both()), 'itemSettled'],
  [hold(both(), 0), put(both({ repeats: 1 })), 'done'],
  [hold(both(), 1), put(both()), 'done'],
  [put(both({ declared: { result: 'carried' } })), put(both()), 'done'],
  [amend(3), put(both()), 'amendmentFirst'],
  [put(both({ text: 'We pay.' })), 'motionChanged'],
  [put({ item: 1, items: [2, 3] }), 'done'],
  [put({ item: 1, items: [2, 2] }), 'invalid'],
  [put({ item: null, items: [2, 3] }), 'invalid'],
  [put({ item: 1, items: [2, 3], bloc: ['Bob'] }), 'invalid'],
  [put({ ...rivals, items: [4, 5, 5] }), 'invalid'],
  [put({ item: 1, items: [1, 4] }), 'noItem'],
  [[2, 3].map((id) => edit(id, { text: 'x'.repeat(24_000) })), put(both()), 'jointTooLong'],
  [[2, 3].map((id) => edit(id, { text: 'x'.repeat(24_000) })), put(on(1)), 'jointTooLong'],
])

const needsFive = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails', leastCast: { persons: 5 } }
testMeetings('everybody is told the outcome that stands on an item', start, [
  [hold(on(4), 0), outcome(4, 'carried')],
  [hold(on(4), 0), hold(on(4), 1), outcome(4, 'rejected')],
  [hold(on(4), 0, 1), outcome(4, 'tied')],
  [hold(on(4), 0, 1), { type: 'tiebreak', poll: 1, answer: 0 }, outcome(4, 'carried')],
  [hold(on(4, 'motion', { text: 'We let.' }), 0), outcome(4, 'carried', { words: 'We let.' })],
  [hold(on(4, 'motion', { majority: needsFive }), 0), outcome(4, 'undecided')],
  [
    hold(on(4, 'choice', { ...choice, wordings: ['a', 'b'] }), 1),
    outcome(4, 'chosen', { names: ['B'], words: 'b' }),
  ],
  [hold(rivals, 1), outcome(5, 'carried')],
  [hold(rivals, 1), outcome(4, 'rejected')],
  [hold(rivals, 0, 1), outcome(5, 'undecided')],
  [hold(on(4, 'side'), 0), item(4, { voted: false, outcome: undefined })],
  [hold(both(), 0), item(1, { voted: false, outcome: undefined })],
  [hold(both(), 0), outcome(3, 'carried', { whole: 'undecided' })],
  [hold(both(), 0), hold(on(1), 0), outcome(3, 'carried', { whole: 'included' })],
  [hold(both(), 0), hold(on(1), 1), outcome(3, 'carried', { whole: 'failed' })],
  [hold(on(1), 0), item(2, { voted: true })],
  [put(on(4)), { type: 'abortpoll' }, outcome(4, 'undecided')],
  [
    put(on(4, 'motion', { declared: { result: 'disposed', words: 'Referred' } })),
    outcome(4, 'disposed', { isDeclared: true, how: 'Referred' }),
  ],
  [edit(4, { kind: 'other' }), hold(on(5), 0), put(on(4)), 'done'],
  [edit(1, { kind: 'other' }), hold(on(2), 0), outcome(2, 'carried')],
])

const annulItem = (id) => ({ type: 'annul', item: id, reason: 'Slip' })
const amended = [amend(4), hold(on(6, 'amendment'), 0), edit(4, { text: 'We wait.' })]
testMeetings('an annulment takes back one result, and what followed from it', start, [
  [
    hold(on(4), 0),
    annul(1),
    { ...outcome(4, 'annulled'), result: like({ annulled: { by: 'Ada', reason: 'Slip' } }) },
  ],
  [hold(on(4), 0), { ...annul(1), isSlip: true }, { result: like({ annulled: like({ slipBy: 1 }) }) }],
  [hold(on(4), 0), hold(on(4), 1), annulItem(4), outcome(4, 'carried')],
  [hold(on(4), 0), hold(on(4, 'side'), 1), annulItem(4), { standing: [2] }],
  [hold({ item: 4, bloc: ['Bob'] }, 0), annulItem(4), { standing: [] }],
  [hold(on(4), 0), annul(1), annul(1), 'nothingToAnnul'],
  [annulItem(4), 'nothingToAnnul'],
  [annulItem(9), 'noItem'],
  [hold(on(4), 0), put(on(1)), annul(1), 'pollUnderWay'],
  [hold(on(4), 0), { ...annul(1), as: 2 }, 'notPermitted'],
  [hold(both(), 0), hold(on(1), 0), annul(1), 'wholeDecided'],
  [hold(on(2, 'clause'), 0), hold(on(1), 0), annul(1), 'wholeDecided'],
  [hold(on(5), 1), hold(on(4), 0), annul(1), 'done'],
  [amended, hold(on(4), 0), annul(1), 'motionDecided'],
  [
    amended,
    annul(1),
    { ...item(4, { text: 'We sell.', amended: false }), lines: like({ itemRestored: { item: '2' } }) },
  ],
  [amended, annul(1), { writes: [like({ assembly: like({ annul: like({ poll: 1, motion: 4 }) }) })] }],
  [
    amended,
    { ...amend(4), text: 'We go.' },
    hold(on(7, 'amendment'), 1),
    annul(2),
    item(4, { text: 'We wait.' }),
  ],
  [
    amended,
    { ...amend(4), text: 'We go.' },
    hold(on(7, 'amendment'), 0),
    annul(2),
    item(4, { text: 'We sell.', amended: true }),
  ],
])

const carry = (id) => hold(on(id, 'amendment'), 0)
const confirm = edit(4, { text: 'We wait.\nWe go.' })

testMeetings(
  'a motion knows which carried amendments its text lacks',
  [
    start,
    edit(4, { text: 'We sell.\nWe go.' }),
    { ...amend(4), text: 'We wait.\nWe go.' },
    { ...amend(4), text: 'We sell.\nWe stay.' },
  ],
  [
    [carry(7), carry(6), item(4, { unconfirmed: [7, 6] })],
    [carry(6), confirm, item(4, { unconfirmed: [] })],
    [carry(6), confirm, carry(7), item(4, { unconfirmed: [7] })],
    [carry(6), confirm, carry(7), annul(2), item(4, { unconfirmed: [6] })],
  ],
)
