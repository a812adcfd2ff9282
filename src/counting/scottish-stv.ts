// The single transferable vote as in the Scottish Local Government Elections Order 2007. With one seat it is the
// instant run-off.
import { sum } from './decimal.ts'
import {
  papersAStep,
  type Preferences,
  type RankedCount,
  type RankedMethod,
  type RankedTerms,
  type Steps,
} from './ranked.ts'
import { atEnd, type Ties } from './ties.ts'
import { Progress, transferable } from './transferable.ts'

/** A paper's value is cut off after five decimals. */
const places = 5
const whole = 10n ** BigInt(places)

/** A paper in a candidate's pile: `at` is that candidate's place in its order. */
type Held = Readonly<{ paper: Preferences; at: number; value: bigint }>

function* count(terms: RankedTerms, papers: readonly Preferences[], ties: Ties): Steps<RankedCount> {
  const { candidates, seats } = terms
  const valid = sum(papers.map(({ weight }) => weight))
  const quota = (valid / BigInt(seats + 1) + 1n) * whole
  const piles = Array.from({ length: candidates }, (): Held[] => [])
  const votes = piles.map(() => 0n)
  const progress = new Progress(terms, valid, places)
  const { hopeful: continuing, elected, history, stages } = progress

  /** Gives each paper to its next continuing candidate, if it has one. */
  function* handOn(pile: readonly Held[], worth: (value: bigint) => bigint): Steps<void> {
    for (const [index, held] of pile.entries()) {
      const { paper } = held
      let at = held.at + 1
      while (at < paper.order.length && !continuing.has(paper.order[at]!)) at++
      const next = paper.order[at]
      if (next !== undefined) {
        const value = worth(held.value)
        piles[next]!.push({ paper, at, value })
        votes[next]! += value * paper.weight
      }
      if (index % papersAStep === 0) yield
    }
  }

  const all = papers.map((paper) => ({ paper, at: -1, value: whole }))
  yield* handOn(all, (value) => value)
  progress.endStage({ step: 'first', candidate: null }, votes, quota)
  while (!progress.isOver) {
    const over = elected.filter((one) => votes[one]! > quota).sort((a, b) => a - b)
    if (over.length > 0) {
      const giver = ties.pick({ for: 'surplus', among: atEnd('most', over, votes) }, history)
      if (giver === null) break
      const total = votes[giver]!
      votes[giver] = quota
      yield* handOn(piles[giver]!, (value) => ((total - quota) * value) / total)
      progress.endStage({ step: 'surplus', candidate: giver }, votes, quota)
    } else {
      const loser = ties.exclude(atEnd('fewest', progress.excludable, votes), history, progress.spare)
      if (loser === null) break
      continuing.delete(loser)
      votes[loser] = 0n
      yield* handOn(piles[loser]!, (value) => value)
      progress.endStage({ step: 'exclusion', candidate: loser }, votes, quota)
    }
  }
  return { elected, stages, ...ties.report() }
}

export const scottishStv: RankedMethod = transferable(count)
