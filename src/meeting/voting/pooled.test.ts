import { like, testRows } from '../../../test/support/rows.ts'
import { ballotsFor, pool, pooledElectorate } from './pooled.ts'
import { namelessCount } from './nameless-count.ts'
import { isNamelessCount } from './totals.ts'

const choice = { answers: ['A', 'B'] }
const by = (method) => ({ ...choice, election: { method, seats: 1 } })
const cast = (...choices) => choices.map((one, n) => ({ choice: one, weight: BigInt(n + 1) * 1_000_000n }))
const sums = (papers, blank, tally, against?) => ({ papers, blank, tally, ...(against && { against }) })
const [first, second] = [
  [1, 2],
  [2, 1],
]

const pools = [
  [choice, cast(1, null, 1), true, { heads: sums(3, 1, [0, 2]), shares: sums('6', '2', ['0', '4']) }],
  [by('each'), cast([1, -1], [1, 1], [-1, 0], [0, 0], [0, 1]), false, { heads: sums(5, 1, [2, 2], [1, 1]) }],
  [by('single'), cast([0, 0]), false, { heads: sums(1, 1, [0, 0]) }],
  [by('single'), cast([0, 1], [1, 0], [1, 0]), false, { heads: sums(3, 0, [2, 1]) }],
  [
    by('meek'),
    cast(second, first, second, 'unread'),
    true,
    {
      unread: 1,
      rankings: [
        { ranks: first, papers: 1, shares: '2' },
        { ranks: second, papers: 2, shares: '4' },
      ],
    },
  ],
]
testRows('pooled ballots keep only their sums or their piles', pool, [
  ...pools,
  [by('meek'), cast(first), false, { rankings: [{ ranks: first, papers: 1 }] }],
])
testRows(
  'the ballots that are dealt from a pool have its sums',
  (asked, ballots, isWeighed) => pool(asked, ballotsFor(asked, pool(asked, ballots, isWeighed)), isWeighed),
  pools,
)

const impossible = [
  [choice, sums(1, 0, [1])],
  [choice, sums(1, 0, [1, 0], [0])],
  [choice, sums(1, 0, [2, -1])],
  [choice, sums(2, 0, [1, 0])],
  [choice, sums(1, 0, [1, 0], [0, 1])],
  [by('each'), sums(1, 0, [1, 0], [1, 0])],
  [by('approval'), sums(2, 0, [1, 0])],
  [by('single'), sums(2, 0, [2, 1])],
]
const totals = sums(1, 0, [1, 0])
testRows('no ballots are dealt from a pool that none could have made', ballotsFor, [
  ...impossible.map(([asked, heads]) => [asked, { heads }, null]),
  ...[{ rankings: [] }, { unread: 1 }, { shares: sums('1', '0', ['0', '0']) }].map((more) => [
    choice,
    { heads: totals, ...more },
    null,
  ]),
  ...[{ heads: totals }, { shares: {} }, { unread: -1 }, { rankings: undefined }].map((more) => [
    by('meek'),
    { rankings: [], ...more },
    null,
  ]),
  ...[
    { ranks: first, papers: 0 },
    { ranks: [1, 1], papers: 1 },
  ].map((pile) => [by('meek'), { rankings: [{ ranks: second, papers: 1 }, pile] }, null]),
  [by('meek'), { rankings: [] }, [like({ papers: 0n, source: 'online' })]],
])

testRows(
  'a pool’s electorate is all who are entitled, or all their papers',
  (shares) =>
    pooledElectorate(
      { census: { entitled: 5, shares }, barred: [1] },
      { voted: { members: 2, shares: shares && '4' } },
    ),
  [
    [undefined, { heads: 4, shares: 0n, voted: { members: 2, shares: 0n } }],
    [
      { entitled: '20', barred: '2', perPaper: '2' },
      { heads: 9, shares: 18_000_000n, voted: { members: 2, shares: 4_000_000n } },
    ],
  ],
)

const counts = [
  ...impossible.map(([asked, given]) => [asked, { totals: given }, 'totalsImpossible']),
  [choice, { totals, invalid: 2 }, { totals, invalid: 2 }],
  [choice, {}, 'invalid'],
  [choice, { totals, rankings: [] }, 'invalid'],
  [by('meek'), {}, 'invalid'],
  [by('meek'), { totals, rankings: [] }, 'invalid'],
  [by('meek'), { rankings: [second, first, second] }, { rankings: [first, second, second] }],
  [by('meek'), { rankings: [first, [1, 3]] }, 'rankGap'],
  [by('meek'), { rankings: [[1, -1]] }, 'invalid'],
  [by('borda'), { rankings: [[1, 0]] }, 'rankAll'],
  [by('borda'), { rankings: [[0, 0]] }, { rankings: [[0, 0]] }],
]
testRows('a count without names has the form of its method', namelessCount, counts)
testRows(
  'a recount takes the same counts, of no more papers than voters',
  (asked, count) => isNamelessCount(asked, count, 3),
  [
    ...counts.map(([asked, count, taken]) => [asked, count, typeof taken === 'object']),
    ...[3, -1, 0.5].map((invalid) => [choice, { totals, invalid }, false]),
  ],
)
