import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { testRows } from '../../../../test/support/rows.ts'
import { castersIn, shortfallsAt } from './attendance.ts'

const votes = [
  { id: 1, by: null },
  { id: 2, by: 'Cleo' },
]
const electors = [
  { id: 1, holder: null },
  { id: 2, holder: 'Cleo' },
]

testRows('a vote from a device was cast by its member, or by the holder of their proxy', castersIn, [
  [{ votes }, [1, 'Cleo']],
  [{ votes: null, electors, ballots: { papers: [{ id: 1 }, { id: 2 }] } }, [1, 'Cleo']],
  [{ votes, hall: { voters: [1] }, advance: { voters: [2] } }, []],
  [{ votes, decision: { manner: 'hands' } }, []],
])

/** Four are present and one is represented. Four have voted, and three are a quorum. */
const { facts } = minutesOf()
const [poll] = facts.polls
const about = (value: string) => ({ field: 'about', value })
const struck = (id: number) => ({ field: 'presence', id, sealed: 'present', value: '' })
const having = (terms) => ({ decision: { ...poll.decision, ...terms } })

testRows(
  'only a decision that stands can lack voters or its quorum',
  (fields, change) => shortfallsAt(facts, { ...poll, ...fields }, [change]),
  [
    [{}, about('3'), []],
    [{}, about('2'), ['figures']],
    [{}, about('1'), ['figures', 'quorum']],
    [{ annulled: { by: 'Ada' } }, about('1'), []],
    [having({ outcome: null }), about('1'), []],
    [having({ outcome: { ...poll.decision.outcome, assent: true } }), about('1'), ['quorum']],
    [{ electors, votes }, struck(1), ['figures']],
    [{ electors, votes }, struck(3), ['figures']],
    [{ electors, votes, advance: { voters: [1] } }, struck(1), []],
  ],
)

const shares = { entitled: '20', present: '12', represented: '0', quorum: { reach: 'atLeast', limit: '10' } }
const byShares = { ...poll, ...having({ census: { ...poll.decision.census, needed: 0, shares } }) }
const attendance = facts.attendance.map((one, n) => ({ ...one, weight: ['2', '3', '7'][n] }))

testRows(
  'a quorum of 10 shares, with 12 present, follows the shares of those struck and added',
  (changes) => shortfallsAt({ ...facts, attendance }, byShares, changes),
  [
    [[struck(1)], []],
    [[struck(1), struck(4)], []],
    [[struck(2)], ['quorum']],
    [[struck(2), { field: 'presence', id: 9, value: 'present', weight: '1' }], []],
  ],
)
