import { testRows } from '../../../test/support/rows.ts'
import { papersRefusal } from './several-papers.ts'
import { findMembers, isEntitled, isVoteless, packRoll, rollOf } from './roll.ts'

const times = (count, weight) =>
  Array.from({ length: count }, () => ({ weight: BigInt(weight) * 1_000_000n, by: null }))
const asked = (method, manner?) => ({
  answers: ['A', 'B'],
  election: { method, seats: 1 },
  manner,
  census: { shares: { perPaper: '1' } },
})
const oneHeavy = [...times(6, 1), ...times(1, 2)]

testRows('several papers each are refused where they would give a voter away', papersRefusal, [
  [asked('single'), oneHeavy, null],
  [asked('approval'), oneHeavy, 'pilesGiveAway'],
  [asked('approval', 'paper'), oneHeavy, null],
  [asked('meek', 'paper'), oneHeavy, 'pilesGiveAway'],
  [asked('approval'), [...times(2, 1), ...times(5, 2)], null],
  [asked('single'), times(6, 1).map((one, n) => ({ ...one, by: n < 4 ? 1 : n })), 'totalsGiveAway'],
])

testRows(
  'a roll keeps each member’s weight and right when it is packed',
  (entry) => {
    const roll = rollOf(packRoll(rollOf([[1, 'Ada', ...entry]])))
    return [isEntitled(roll, 1), isVoteless(roll, 1), findMembers(roll, [], '', true).people[0].weight]
  },
  [
    [[false], [true, false, '1']],
    [
      [true, '2.5'],
      [false, false, '2.5'],
    ],
    [
      [true, '2', true],
      [false, true, '2'],
    ],
    [
      [false, '1', true],
      [true, false, '1'],
    ],
  ],
)
