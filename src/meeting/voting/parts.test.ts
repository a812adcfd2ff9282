import { like, testRows } from '../../../test/support/rows.ts'
import { isBlankAbstention, partsIn } from './parts.ts'
import { decide } from './outcome.ts'
import { moreThanHalf } from './needed.ts'
import { shownOutcome } from './withheld.ts'
import { choiceText } from './marks.ts'

const terms = {
  answers: ['A', 'B'],
  election: { method: 'each', seats: 1 },
  majority: { ...moreThanHalf, by: 'shares' },
  barred: [],
  census: { entitled: 9, shares: { entitled: '30' } },
}
const ballots = [
  ['online', [1, 1]],
  ['online', [0, 0]],
  ['hall', [1, -1]],
  ['hall', [0, 0]],
  ['advance', [1, -1]],
].map(([source, choice], n) => ({ source, choice, weight: BigInt(n + 1) * 1_000_000n }))
const counted = ({ isHidden = false, showAll = true, cast = ballots } = {}) =>
  decide(
    terms,
    cast,
    { heads: 6, shares: 20_000_000n, hall: { voters: 2, isHidden } },
    { rules: { elections: { showAll } } },
  )
const advance = { name: 'advance', tally: [1, 0], against: [0, 1], blank: 0 }
const online = { name: 'online', tally: [1, 1], against: [0, 0], blank: 1 }
const paper = { ...advance, name: 'paper', blank: 1 }
const cast = ballots.slice(0, 4)

testRows('a result is split by channel, unless it has only one or one must stay hidden', partsIn, [
  [counted(), [advance, online, paper]],
  [counted(), 'hands', [advance, paper]],
  [counted({ cast }), [online, paper]],
  [counted({ cast }), 'hands', []],
  [counted({ cast, isHidden: true }), []],
  [{}, []],
  [
    shownOutcome(counted({ cast, showAll: false })),
    [like({ tally: [1, null], against: [0, null] }), like({})],
  ],
])

const withheld = like({ tally: [1, null], against: [0, null] })
testRows('what is withheld or hidden shows in no part of a result', shownOutcome, [
  [counted(), like({ shares: like({ against: ['0', '8'], blank: '6', notVoted: '5' }) })],
  [
    counted({ showAll: false }),
    like({
      hall: withheld,
      advance: withheld,
      election: like({ thresholds: [[like({ yes: '9', reach: 'above', limit: '4.5' })], null] }),
      shares: like({
        tally: ['9', null],
        against: ['0', null],
        parts: { online: ['1', null], paper: ['3', null], advance: ['5', null] },
      }),
    }),
  ],
  [
    counted({ isHidden: true }),
    like({
      hall: { voters: 2, cast: 2, tally: [null, null], blank: null, isHidden: true },
      shares: like({ parts: undefined }),
    }),
  ],
  [
    { tally: [], election: { counts: [], piles: [] } },
    { tally: [], election: { counts: [] } },
  ],
  [
    {
      tally: [],
      election: {
        counts: [],
        withheld: [1],
        ranked: { stages: [{}], pairs: [], settled: [{ by: 'lot' }, { by: 'order' }] },
      },
    },
    like({ election: like({ ranked: like({ stages: [], pairs: undefined, settled: [{ by: 'lot' }] }) }) }),
  ],
])

testRows(
  'a blank is an abstention where hands are counted, and on a ballot with yes or no to one name',
  (more) => isBlankAbstention({ outcome: { hall: {} }, ...more }),
  [
    [{}, true],
    [{ manner: 'hands' }, true],
    [{ manner: 'paper' }, false],
    [{ mode: 'secret' }, false],
    [{ election: { method: 'meek' } }, false],
    [{ outcome: null }, false],
    [{ election: { method: 'each' }, outcome: { election: { counts: [{}] } } }, true],
    [{ election: { method: 'each' }, outcome: { election: { counts: [{}, {}] } } }, false],
    [{ election: { method: 'limited' }, outcome: { election: { counts: [{}] } } }, false],
  ],
)

testRows(
  'the record names what a voter has marked',
  (choice, method) => choiceText(['A', 'B', 'C'], choice, { method }),
  [
    [1, 'B'],
    [[0, 0, 0], 'meek', 'blank'],
    [[2, 0, 1], 'meek', '1. C, 2. A'],
    [[1, 0, -1], 'each', 'A (yes), C (no)'],
    [[1, 0, 1], 'approval', 'A, C'],
  ],
)
