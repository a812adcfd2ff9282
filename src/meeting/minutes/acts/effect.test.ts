import { like, testRows } from '../../../../test/support/rows.ts'
import { effectsOn, reaching } from './effect.ts'

const at = (time: string): string => `2026-03-14T${time}:00Z`
const items = [
  { id: 1, kind: 'other' },
  { id: 2, kind: 'motion', parent: 1 },
  { id: 3, kind: 'amendment', parent: 2 },
  { id: 4, kind: 'motion', parent: 2, relation: 'clause' },
  { id: 5, kind: 'motion' },
]
const facts = { items, mandates: [], attendance: [], rules: {}, bars: new Map() }
const decided = (terms = {}) => ({ decision: { purpose: 'motion', census: {}, ...terms } })
const poll = { id: 7, item: 2, opened: at('19:10'), ended: at('19:20'), ...decided() }
const long = { long: {} }
const reaches = (act, ofPoll = {}, ofFacts = {}): boolean =>
  reaching({ ...facts, ...ofFacts }, { ...poll, ...ofPoll })(act)

testRows(
  'a vote puts the words of its item, its headings and its clauses, but an amendment only its own',
  (ofPoll) => items.map(({ id }) => id).filter((id) => reaches({ kind: 'words', items: [id, 99] }, ofPoll)),
  [
    [{}, [1, 2, 4]],
    [{ item: 3 }, [3]],
    [{ item: 5 }, [5]],
    [decided({ items: [2, 5] }), [1, 2, 5]],
    [decided({ purpose: 'side' }), []],
  ],
)

testRows('an act after a vote reaches it only if it is irregular, or names that vote', reaches, [
  [{ kind: 'given', afterPoll: 6 }, true],
  [{ kind: 'given', afterPoll: 7 }, false],
  [{ kind: 'given', afterPoll: 7, polls: [7] }, true],
  [{ kind: 'restored', afterPoll: 7 }, true],
  [{ kind: 'restored', polls: [6] }, false],
])

const byHand = decided({ manner: 'hands' })
const inAdvance = { advance: { voters: [1], lapsed: [2] } }
const voting = { electors: [{ id: 1, holder: null }] }

testRows(
  'an act on links reaches a vote only if a link could have played a part',
  (ofPoll, ofFacts) =>
    ['readdressed', 'accountChanged', 'linksExported', 'replaced'].filter((kind) =>
      reaches({ kind }, ofPoll, ofFacts),
    ).length,
  [
    [{}, 4],
    [byHand, 0],
    [{ ...voting, hall: { voters: [1] } }, 0],
    [{ ...voting, hall: { voters: [] } }, 4],
    [{ ...byHand, ...inAdvance }, 4],
    [byHand, { mandates: [{ source: 'chair' }] }, 0],
    [byHand, { mandates: [{ source: 'chair' }, { source: 'self' }] }, 4],
  ],
)

testRows(
  'an act on a vote in advance depends on whether the question has that vote',
  (kind, ofFacts) => [1, 2, 3].filter((member) => reaches({ kind, member }, inAdvance, ofFacts)),
  [
    ['advanceDropped', [3]],
    ['advanceLapsed', [3]],
    ['advanceKept', [1, 2]],
    ['paper', [1, 2]],
    ['paper', long, [1, 2, 3]],
  ],
)

testRows(
  'changed shares reach only a vote in which shares count',
  (terms) => reaches({ kind: 'reweighed' }, decided(terms)),
  [
    [{}, false],
    [{ majority: { by: 'shares' } }, true],
    [{ census: { shares: { quorum: {} } } }, true],
  ],
)

/** All acts concern member 1. */
const effectsOf = (acts, ofPoll = {}, ofFacts = {}) =>
  effectsOn(
    { ...facts, ...ofFacts },
    { ...poll, ...ofPoll },
    acts.map((act, index) => ({ member: 1, index, ...act })),
  )
const remaining = (acts, ofPoll, ofFacts): number[] =>
  effectsOf(acts, ofPoll, ofFacts).flatMap((effect) => effect.acts.map(({ index }) => index))
const taken = { kind: 'taken', before: '1', after: null }
const given = { kind: 'given', before: null, after: '1' }
const paper = { kind: 'paper' }
const uninvited = { kind: 'uninvited' }
const entered = { kind: 'proxyEntered', holder: 'Bo', byId: 8 }
const ended = { ...entered, kind: 'proxyEnded' }
const early = (act) => ({ ...act, isBeforeOpening: true })
const quorumAtOpening = { rules: { quorum: { at: 'opening' } } }
const staying = (stay = {}) => ({
  attendance: [{ id: 1, stays: [{ came: at('19:10'), went: null, via: null, ...stay }] }],
})

testRows('what was put right before the question has no effect, and one loss is told once', remaining, [
  [[taken, given, paper], voting, [2]],
  [[taken, { ...given, duringPoll: 7 }], voting, [0, 1]],
  [[taken, { ...given, after: '2' }], voting, [0, 1]],
  [[early(taken), given], voting, long, [0, 1]],
  [[early(taken), early(given)], voting, long, []],
  [[{ kind: 'removed' }], [0]],
  [[{ kind: 'removed' }, { kind: 'holderGone' }], voting, []],
  [[{ kind: 'removed', duringPoll: 7 }], voting, [0]],
  [[{ kind: 'advanceDropped' }, { kind: 'advanceLapsed' }], [0]],
  [[{ kind: 'checkInUndone' }], [0]],
  [[{ kind: 'checkInUndone' }, { kind: 'enteredVoteDropped' }], [1]],
])

testRows('the last act on a proxy counts, unless it only takes back a typing mistake', remaining, [
  [
    [paper, entered, entered],
    [0, 2],
  ],
  [[early(entered), early(ended)], []],
  [[early(entered), early(entered)], [1]],
  [[early(ended)], [0]],
  [[early(entered), ended], [1]],
  [[early(entered), early({ ...ended, byId: 9 })], [1]],
  [[early(entered), early(ended)], {}, { mandates: [{ principalId: 1, source: 'self' }] }, [1]],
  [
    [early(entered), early(ended)],
    {},
    {
      mandates: [
        { principalId: 1, source: 'chair' },
        { principalId: 2, source: 'self' },
      ],
    },
    [],
  ],
  [[early(entered), ended], {}, quorumAtOpening, [0, 1]],
])

testRows(
  'a member who was there for the whole vote needed no invitation or proxy',
  (stay) => remaining([uninvited, ended, paper], voting, staying(stay)),
  [
    [{}, [2]],
    [{ went: at('19:20') }, [2]],
    [{ went: at('19:19') }, [0, 1, 2]],
    [{ came: at('19:11') }, [0, 1, 2]],
    [{ via: 'Bo' }, [0, 1, 2]],
    [{ undone: { by: 'Ada' } }, [0, 1, 2]],
  ],
)

const counted = like({ place: 'counted', isInQuorum: true })
const absent = like({ place: 'absent', isInQuorum: false })
const unlisted = like({ place: 'unlisted', isInQuorum: false })
const ofOtherClass = decided({ census: { class: { members: [2] } } })

testRows('a touched vote was counted, absent or off the list, unless it had no say anyway', effectsOf, [
  [[given], voting, [counted]],
  [[given], [absent]],
  [[taken, paper], [unlisted]],
  [[taken], voting, [counted]],
  [[given], ofOtherClass, []],
  [[given], {}, { bars: new Map([[7, [1]]]) }, []],
  [[given], decided({ census: { presiding: { member: 1 } } }), []],
  [[{ kind: 'regrouped' }], ofOtherClass, [unlisted]],
  [[{ kind: 'regrouped' }], [absent]],
  [[given], {}, long, [counted]],
  [[uninvited], {}, long, [absent]],
  [[{ kind: 'notReinvited' }], {}, long, [absent]],
  [[uninvited, paper], {}, long, [counted]],
  [[given], {}, quorumAtOpening, [absent]],
  [[entered], {}, quorumAtOpening, [like({ place: 'absent', isInQuorum: true })]],
  [[given], {}, { ...quorumAtOpening, ...staying() }, [like({ place: 'absent', isInQuorum: true })]],
  [[taken], {}, { ...quorumAtOpening, ...staying() }, [unlisted]],
])

const logged = { circumstances: { touched: { weights: { 1: '3' } } } }

testRows(
  'a member weighs what they had in the vote, or else what is on record',
  (ofPoll, ofFacts) => effectsOf([given], ofPoll, ofFacts)[0].shares,
  [
    [{ electors: [{ id: 1, weight: '2.5' }] }, logged, 2_500_000n],
    [{}, logged, 3_000_000n],
    [{}, { attendance: [{ id: 1, weight: '4' }] }, 4_000_000n],
    [{}, {}, null],
  ],
)

testRows('an act without names stands for its number of votes', (act) => effectsOn(facts, poll, [act]), [
  [paper, [counted]],
  [taken, [unlisted]],
  [uninvited, [absent]],
  [{ kind: 'ticksTakenBack' }, [absent]],
  [{ kind: 'advanceLapsed' }, [absent]],
  [{ ...paper, count: 3, weight: '6' }, [like({ heads: 3, shares: 6_000_000n })]],
  [{ kind: 'replaced', count: null }, [like({ heads: null, shares: null })]],
  [{ kind: 'countChanged', change: { votes: 2 } }, [like({ heads: 2, isInQuorum: false })]],
])
