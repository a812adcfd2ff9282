import { testRows } from '../../../test/support/rows.ts'
import { keepsFirstPreferences } from './ranked-margin.ts'

function isSafe(tally: number[], touched: number[], terms = {}, more = {}): boolean {
  const [counted, absent, unlisted] = touched.map((heads) => ({ heads: BigInt(heads), shares: 0n }))
  const election = { method: 'scottish', seats: 1, ...terms }
  const outcome = { tally, election: { elected: [0] }, ...more }
  return keepsFirstPreferences({ terms: { election, census: {} }, outcome } as never, {
    counted,
    absent,
    unlisted,
  })
}

testRows('a winner is safe who keeps more than half of the first preferences', isSafe, [
  [[9, 2, 2], [2, 0, 0], true],
  [[8, 2, 2], [2, 0, 0], false],
  [[8, 2, 2], [0, 2, 1], true],
  [[8, 2, 2], [0, 2, 2], false],
  [[9, 0], [1, 0, 0], { method: 'schulze' }, true],
  [[9, 0], [1, 0, 0], { method: 'schulze', unranked: 'no-opinion' }, false],
  [[9, 0], [1, 0, 0], { method: 'borda' }, false],
  [[9, 0], [1, 0, 0], { seats: 2 }, false],
  [[9, 0], [1, 0, 0], {}, { shares: {} }, false],
  [[9, 0], [1, 0, 0], {}, { leastCast: {} }, false],
])
