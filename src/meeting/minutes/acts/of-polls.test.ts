import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { outcomeOf } from '../../../../test/support/outcome.ts'
import { like, testRows } from '../../../../test/support/rows.ts'
import { anyResult } from '../../voting/count-change.ts'
import { actsOfPolls } from './of-polls.ts'

const [sample] = minutesOf().facts.polls
const items = [
  { id: 1, kind: 'motion' },
  { id: 2, kind: 'motion' },
  { id: 3, kind: 'amendment', parent: 2 },
  { id: 4, kind: 'motion', parent: 2, relation: 'clause' },
]
const having = (poll, terms) => ({ ...poll, decision: { ...poll.decision, ...terms } })
const voted = (cast: number[]) =>
  having(sample, {
    outcome: outcomeOf({ ...sample.decision, answers: sample.answers, electors: { size: 5 } }, cast),
  })
const carried = voted([0, 0, 0, 0, 1])
const rejected = voted([0, 1, 1, 1, 1])
const stopped = { ...having(sample, { outcome: null }), ending: 'aborted' }
const annulled = { ...carried, annulled: { by: 'Ada' } }

/** Numbers the polls from 1. They are on item 2, unless they name another. */
const actsOf = (polls, stored = [], facts = {}) =>
  actsOfPolls({ items, rules: {}, polls: polls.map((poll, n) => ({ ...poll, id: n + 1 })), ...facts }, stored)
const told = (kind: string, poll: number, former = 1) => [like({ kind, former, polls: [poll] })]
const leaningTo = (leaning: string) => [{ kind: 'stopped', former: 1, leaning }]

testRows('a stop is irregular if totals could be seen, and no repeat agrees with them', actsOf, [
  [[carried], []],
  [[stopped], told('stopped', 1)],
  [[{ ...stopped, voters: 0 }], told('stoppedUnseen', 1)],
  [[having(stopped, { mode: 'hidden' }), carried], told('stoppedUnseen', 1)],
  [[having(stopped, { manner: 'assent' })], []],
  [[{ ...stopped, decision: undefined }], []],
  [[stopped], [], { long: {} }, []],
  [[stopped, carried], leaningTo('false'), told('stopped', 2)],
  [[stopped, carried], leaningTo('true'), told('repeatedAlike', 2)],
  [[stopped, carried], leaningTo(anyResult), told('repeatedAlike', 2)],
  [[stopped], leaningTo(anyResult), told('stopped', 1)],
])

testRows('an annulment is told at the decision that stands in its place', actsOf, [
  [[annulled], told('annulled', 1)],
  [[annulled, carried], told('repeatedAlike', 2)],
  [[annulled, rejected], told('annulled', 2)],
  [[carried, annulled, rejected, carried], told('annulled', 3, 2)],
  [[rejected, annulled], told('annulled', 1, 2)],
  [[annulled, { ...rejected, item: 1 }], told('annulled', 1)],
  [[annulled, having({ ...rejected, item: 1 }, { repeats: 1 })], told('annulled', 2)],
  [[annulled, having({ ...rejected, item: 1 }, { items: [1, 2] })], told('annulled', 2)],
  [[annulled, { ...rejected, item: null }], told('annulled', 2)],
  [[{ ...annulled, item: null }, rejected], told('annulled', 2)],
  [[annulled, having({ ...rejected, question: 'Break?' }, { purpose: 'side' })], told('annulled', 1)],
  [[{ ...annulled, item: 3 }, carried], told('annulled', 2)],
  [[annulled, rejected], [], { mendedEntries: [1] }, told('repeatedAlike', 1)],
  [[{ ...carried, annulled: { replacedBy: 2 } }, rejected], []],
  [
    [annulled],
    [
      { former: 9, byId: 7 },
      { former: 1, byId: 8 },
    ],
    [like({ by: 'Ada', byId: 8 })],
  ],
])

const standings = { votes: [{ poll: 2 }, { poll: 1, replacedBy: 2 }] }
const elected = (...names: number[]) =>
  having(
    { ...sample, answers: ['Bo', 'Cy'] },
    { kind: 'election', election: { seats: 1 }, outcome: { election: { elected: names, runOff: [] } } },
  )
const chosen = (winner: number | null) => having(sample, { kind: 'choice', outcome: { winner } })
const answered = (id: number, accepts: boolean) => ({ items: [{ id, acceptances: [{ accepts }] }] })
const reversal = [{ kind: 'reversed', by: 'Ada', byId: 1, at: sample.opened, former: 1, polls: [2] }]

testRows(
  'a repeat reverses only a count that had settled the same question',
  (first, repeat, facts = {}) => actsOf([first, repeat], [], { standings, ...facts }),
  [
    [carried, rejected, reversal],
    [carried, carried, []],
    [carried, rejected, { standings: { votes: [] } }, []],
    [carried, rejected, { standings: { votes: [{ poll: 1, replacedItems: [{ by: 2 }] }] } }, reversal],
    [voted([0, 1]), carried, []],
    [having(carried, { census: { quorate: false } }), rejected, []],
    [having(carried, { outcome: { carried: true, assent: true } }), rejected, []],
    [chosen(0), chosen(1), reversal],
    [chosen(null), chosen(1), []],
    [rejected, chosen(1), []],
    [elected(), elected(1), []],
    [elected(0), elected(1), answered(2, true), reversal],
    [elected(0), elected(1), answered(2, false), []],
    [elected(0), elected(1), answered(1, false), reversal],
    [having(rejected, { bloc: ['Bo'] }), having(carried, { bloc: ['Cy'] }), []],
    [having(carried, { bloc: ['Bo'] }), having(carried, { bloc: ['Cy'] }), reversal],
  ],
)

/** A new entry that has moved so many votes from no to yes. */
const moved = (votes: number, kind = 'recounted') => ({
  kind,
  polls: [1],
  change: { votes, shift: { yes: [-votes, votes, 0], no: [], blank: 0, papers: 0 } },
})

testRows(
  'a new entry of a count, now 4 to 1, is judged by what the earlier one gave',
  (stored) => actsOf([carried], stored).map(({ kind }) => kind),
  [
    [[moved(1)], ['ownCorrection']],
    [[moved(1, 'countChanged')], ['countChanged']],
    [[moved(2)], ['countReversed']],
    [
      [moved(1), moved(1)],
      ['countReversed', 'ownCorrection'],
    ],
    [
      [moved(1), moved(2)],
      ['ownCorrection', 'countReversed'],
    ],
    [[{ ...moved(2), change: { votes: 2 } }], ['recounted']],
    [[{ ...moved(2), polls: [2] }], []],
    [[{ ...moved(2), polls: undefined, items: [2] }], ['countReversed']],
  ],
)

const inHall = { ...carried, hall: { voters: [5], enteredBy: 'Bo', confirmedBy: 'Cy' } }
const counters = [{ kind: 'papersCounted', by: 'Bo', confirmedBy: 'Cy', polls: [1] }]
const advance = { lapsed: [], replaced: [5] }
const gaveWay = [{ kind: 'advanceReplaced', member: 5, polls: [1] }]
const byPost = { ...carried, totals: { post: { rankings: [[1], [1]], invalid: 1 } } }
const divided = { items: items.with(1, { ...items[1], separately: true }) }

testRows(
  'a decision tells who counted its papers, which votes it lacks, and what it was divided from',
  (poll, facts) => actsOf([poll], [], facts),
  [
    [having(inHall, { manner: 'paper' }), counters],
    [having(inHall, { mode: 'secret' }), counters],
    [having(inHall, { manner: 'hands' }), []],
    [having({ ...carried, hall: { enteredBy: 'Bo', confirmedBy: 'Bo' } }, { manner: 'paper' }), []],
    [byPost, { long: { voted: { onPaper: 3 } } }, []],
    [byPost, { long: { voted: { onPaper: 5 } } }, [{ kind: 'papersMissing', count: 2, polls: [1] }]],
    [{ ...carried, advance: { lapsed: [4, 5] } }, [{ kind: 'advanceLapsed', count: 2, polls: [1] }]],
    [{ ...carried, advance }, []],
    [{ ...inHall, advance }, gaveWay],
    [{ ...carried, advance }, { rules: { advance: { replacedBy: 'attending' } } }, gaveWay],
    [{ ...carried, item: 4 }, divided, [{ kind: 'divided', motion: 2, polls: [1] }]],
    [{ ...carried, item: 3 }, divided, []],
    [{ ...carried, item: 4 }, []],
  ],
)
