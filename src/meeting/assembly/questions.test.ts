import {
  appoint,
  checkIn,
  come,
  edit,
  hold,
  motion,
  open,
  proxy,
  proxyRules,
  put,
  restart,
  rules,
  testMeetings,
  vote,
} from '../../../test/support/meeting-rows.ts'
import { like } from '../../../test/support/rows.ts'

const half = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
const byShares = { ...half, by: 'shares' }
const quorum = (fields, more?) => rules({ quorum: { at: 'vote', represented: true, ...fields }, ...more })
const fifthOfShares = { by: 'shares', need: [1, 5], atLeast: true }
const only = (...members) => ({ class: { name: 'Rowers', members } })
const census = (fields) => ({ poll: like({ census: like(fields) }) })
const election = (more?) => ({
  kind: 'election',
  answers: ['A', 'B'],
  election: { method: 'single', seats: 1, ...more },
})

testMeetings(
  'a question needs the quorum of those whom it asks',
  [],
  [
    [quorum({ persons: 4 }), open, put(), 'noQuorum'],
    [quorum({ persons: 4 }), open, put({ anyway: true }), { lines: like({ withoutQuorum: { by: 'Ada' } }) }],
    [quorum({ persons: 4, represented: false }), proxy(4, 2), open, put(), 'noQuorumPresent'],
    [quorum({ ...fifthOfShares, persons: 3 }), open, put(), 'noQuorumShares'],
    [quorum(fifthOfShares), proxy(4, 2), open, put(), 'done'],
    [
      quorum(fifthOfShares),
      open,
      put(only(2, 8)),
      census({ shares: like({ entitled: '10', present: '2' }) }),
    ],
    [
      quorum({ persons: 5 }),
      proxy(4, 1),
      open,
      put(only(2, 4)),
      census({ entitled: 2, present: 1, represented: 1, needed: 2, advance: undefined, ...only(2, 4) }),
    ],
    [quorum({ persons: 3, at: 'opening' }), open, put(only(2, 4)), 'noQuorum'],
    [open, put({ majority: { ...half, sharesQuorum: [1, 5] } }), 'noQuorumShares'],
    [
      open,
      put({ majority: { ...half, sharesQuorum: [1, 9] } }),
      census({ shares: like({ quorum: { reach: 'atLeast', limit: '5' } }) }),
    ],
    [open, put(only(8)), 'noElectors'],
  ],
)

testMeetings(
  'a question asks nobody who is barred, of another class, or has only a casting vote',
  [],
  [
    [open, put(only(1, 2)), vote(3, 0), 'mayNotVote'],
    [open, put(only(1, 2)), come(4), { electors: [1, 2] }],
    [
      proxy(4, 2),
      proxy(5, 3),
      proxy(6, 3),
      open,
      put({ barred: [2, 2, 77] }),
      {
        electors: [1, 3, 5, 6],
        lines: like({
          barred: { name: 'Bob', number: 1 },
          proxiesBarred: like({ people: like({ length: 1 }) }),
          votesHeld: { people: [{ name: 'Eve', votes: 2 }] },
        }),
      },
    ],
    [
      proxyRules({ guests: true }),
      come(10),
      proxy(4, 10),
      open,
      put({ barred: [10, 2] }),
      { electors: [1, 3], ...census({ barredGuests: 1 }) },
    ],
    [
      rules({ castingVoteOnly: true }),
      open,
      put({ majority: byShares }),
      {
        electors: [2, 3],
        ...census({ presiding: { member: 1, name: 'Ada' }, shares: like({ barred: '1' }) }),
      },
    ],
    [rules({ castingVoteOnly: true }), open, put({ barred: [1] }), census({ presiding: undefined })],
    [
      rules({ castingVoteOnly: true }),
      appoint(3, 'teller'),
      appoint(2, 'chair'),
      open,
      put(),
      { electors: [1, 3] },
    ],
  ],
  ({ poll }) => ({ electors: [...poll.ledger.entries.keys()] }),
)

const ofAllMembers = { majority: { ...half, base: 'entitled' } }
testMeetings(
  'a question is refused if it cannot be held as asked',
  [],
  [
    [rules({ secretVotes: false }), open, put({ mode: 'secret' }), 'noSecretVotes'],
    [rules({ secretVotes: false }), open, put({ manner: 'paper' }), 'noSecretVotes'],
    [open, put({ ...election(), office: 'teller' }), 'invalid'],
    [open, put({ repeats: 7 }), 'invalid'],
    [open, put({ item: 7, purpose: 'side' }), 'noItem'],
    [open, put({ ...ofAllMembers, manner: 'assent' }), 'tooFewToAssent'],
    [open, put({ ...ofAllMembers, declared: { result: 'carried' } }), 'tooFewToAssent'],
    [open, put({ ...ofAllMembers, declared: { result: 'rejected' } }), 'done'],
    [
      open,
      put({ ...ofAllMembers, ...election(), declared: { result: 'elected', winners: [1] } }),
      'tooFewToAssent',
    ],
    [open, put({ ...election(), declared: { result: 'elected', winners: [1] } }), 'done'],
    [
      open,
      put({
        ...election({ method: 'meek', leastCast: { persons: 4 } }),
        declared: { result: 'elected', winners: [1] },
      }),
      'tooFewToAssent',
    ],
    [
      open,
      put({
        ...election({ method: 'meek', leastCast: { persons: 3 } }),
        declared: { result: 'elected', winners: [1] },
      }),
      'done',
    ],
    [open, put({ answers: ['No', 'Yes'], roles: ['no', 'yes'], manner: 'assent' }), 'done'],
  ],
)

testMeetings(
  'unequal shares are counted only where they can be told apart',
  [rules({ majorities: { ordinary: byShares } }), open, come(4, 5)],
  [
    [put({ hallTotals: true }), { poll: like({ hallTotals: false }) }],
    [put({ hallTotals: true, majority: half }), { poll: like({ hallTotals: true }) }],
    [put({ hallTotals: true, majority: half, mode: 'secret' }), { poll: like({ hallTotals: undefined }) }],
    [put({ mode: 'secret' }), 'secretByShares'],
    [put({ ...election(), manner: 'hands' }), 'secretByShares'],
    [put({ kind: 'choice', answers: ['A', 'B'] }), 'mostVotesByShares'],
    [put(election()), { poll: like({ majority: byShares, election: { method: 'single', seats: 1 } }) }],
    [put(election({ method: 'meek' })), { poll: like({ election: like({ by: 'shares' }) }) }],
    [put({ ...election({ by: 'heads' }), majority: 'ordinary' }), 'invalid'],
    [put({ ...election({ leastCast: [1, 2] }), mode: 'secret' }), 'papersHaveNoHeads'],
    [
      put({ ...election(), majority: { ...byShares, leastCast: [1, 2] }, mode: 'secret' }),
      'papersHaveNoHeads',
    ],
    [put({ ...election(), mode: 'secret' }), 'totalsGiveAway'],
    [checkIn(6), put({ ...election(), mode: 'secret' }), 'papersOneWay'],
    [put(), census({ shares: { entitled: '45', present: '15', represented: '0' } })],
  ],
)

const motionAsked = (title) => ({
  title,
  text: `We ${title}.`,
  question: 'Q',
  kind: 'motion',
  answers: ['Yes', 'No', 'Abstain'],
  roles: ['yes', 'no', 'abstain'],
})
const advance = {
  days: null,
  quorum: true,
  replacedBy: 'attending',
  byHolder: true,
  amended: 'lapse',
  otherNames: 'lapse',
}
/** Member 9 has voted in advance on these items. */
const answered = (...ids) => [
  (meeting) => {
    meeting.advance = {
      voters: [9],
      given: ids.map((id) => ({ item: id, asked: motionAsked(id === 1 ? 'dig' : 'pay'), votes: [[9, 0]] })),
    }
  },
  open,
]
const takes = (size) => ({ poll: like({ ledger: like({ held: like({ size }) }) }) })
const whole = { item: 1, purpose: 'motion' }
testMeetings(
  'votes in advance count for the words that they answered, and are not passed over in silence',
  [rules({ advance }), motion('dig'), motion('pay', { parent: 1 })],
  [
    [answered(1), put(whole), { ...census({ advanceVotes: { held: 1, changed: 0, leftOut: 0 } }) }],
    [answered(1, 2), put(whole), takes(1)],
    [answered(1), put({ item: 1, purpose: 'side' }), takes(0)],
    [answered(1), put({ item: 2, purpose: 'clause' }), takes(0)],
    [answered(1), put({ item: 1, items: [2], purpose: 'clause' }), takes(0)],
    [answered(2), put({ item: 1, items: [2], purpose: 'clause' }), 'ownVoteNeeded'],
    [answered(1, 2), put({ item: 2, text: 'We pay.' }), takes(1)],
    [answered(1), edit(1, { kind: 'other' }), put({ item: 1 }), 'purposeNeeded'],
    [answered(1), edit(2, { relation: 'rival' }), put({ ...whole, item: 2 }), 'advanceOther'],
    [answered(1), edit(2, { relation: 'rival' }), hold(whole, 1, 1), put({ ...whole, item: 2 }), takes(0)],
    [answered(1), edit(2, { relation: 'independent' }), put({ ...whole, item: 2 }), takes(0)],
    [answered(1), { type: 'amend', item: 1, text: 'No' }, put({ item: 3, purpose: 'amendment' }), takes(0)],
    [answered(1), hold({ item: 2, purpose: 'clause', text: 'We owe.' }, 0), put(whole), 'advanceOther'],
    [answered(2), put(whole), 'advanceOther'],
    [answered(2), put({ ...whole, advanceKnown: true }), takes(0)],
    [answered(2), hold({ item: 2, purpose: 'clause' }, 0), put(whole), takes(0)],
    [answered(2), put({ ...whole, declared: { result: 'carried' } }), 'advanceToCount'],
    [answered(1), put({ ...whole, manner: 'paper', fewAgree: true }), 'advanceSecret'],
    [answered(1), put({ ...whole, ...only(1, 9) }), census({ advance: 1 })],
    [answered(1), put({ ...whole, barred: [9] }), 'advanceBarred'],
    [answered(1), put({ ...whole, barred: [9], advanceKnown: true }), census({ advanceVotes: undefined })],
    [answered(1), put({ ...whole, manner: 'assent' }), 'advanceUncounted'],
    [
      answered(1),
      put({ ...whole, manner: 'assent', advanceKnown: true }),
      census({ advance: undefined, advanceVotes: { held: 0, changed: 0, leftOut: 1 } }),
    ],
    [
      answered(1),
      hold({ ...whole, mode: 'hidden' }, 1),
      { lines: like({ advanceCounted: { number: 1, people: ['Member 9'] }, advanceReplaced: undefined }) },
    ],
  ],
)

testMeetings(
  'a question keeps what its item and the rules add to it',
  [rules({ elections: { method: 'single', order: 'name', showAll: false } }), motion('dig'), open],
  [
    [put({ item: 1, question: 'dig' }), restart, { poll: like({ text: 'We dig.', minutes: 5 }) }],
    [
      put({ item: 1, question: 'dig', kind: 'choice', answers: ['A', 'B'] }),
      { poll: like({ text: undefined }) },
    ],
    [
      put({ bloc: ['Jo'], manner: 'hands' }),
      {
        lines: like({
          electsBloc: { number: 1, people: ['Jo'] },
          heldInHall: { number: 1, manner: 'hands' },
          repeats: undefined,
          withoutQuorum: undefined,
        }),
      },
    ],
    [hold({}, 0), put({ repeats: 1 }), { lines: like({ repeats: { number: 2, earlier: 1 } }) }],
    [
      hold(election(), [1, 0], [0, 0]),
      {
        result: like({ outcome: like({ election: like({ withheld: [1] }) }) }),
        lines: like({ tally: undefined, blanks: { number: 1, papers: 1 } }),
      },
    ],
  ],
)
