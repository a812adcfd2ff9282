import { testRows } from '../../test/support/rows.ts'
import { decisivePairs } from './split-votes.ts'
import { rankedMethods } from './ranked-methods.ts'

/** A paper is written as its names, in order. */
const papersOf = (text) =>
  text
    .split(' ')
    .map((paper) => ({ paper: ['A', 'B', 'C', 'D'].map((name) => paper.indexOf(name) + 1), weight: 1n }))
const [ab, ac, bc] = [
  [0, 1],
  [0, 2],
  [1, 2],
]

testRows(
  'similar names are reported if they would change the result as one person',
  (similar, papers, lots) =>
    decisivePairs(similar, rankedMethods.schulze, { candidates: 4, seats: 1, lots }, papersOf(papers)),
  [
    [[], 'A B D', undefined],
    [[ab], 'A A B B D D D', [ab]],
    [[ab], 'A B D D', [ab]],
    [[ab], 'A B D D D', undefined],
    [[ab], 'A B B D', undefined],
    [[ab], 'A A AB B B D D D D', undefined],
    [[ab, ac, bc], 'A B C D D D', [ab, ac]],
    [[ab], 'A B D', [3], [ab]],
    [[ab], 'B D', [1], undefined],
    [[ab], 'B D', undefined],
    [[ab], 'A B C C D D', [ab]],
  ],
)
