// The single transferable vote as in the Scottish Local Government Elections Order 2007. With one seat it is the
// instant run-off.
import { decimal, sum } from './decimal.ts'
import {
  papersAStep,
  type Preferences,
  preferencesOf,
  type RankedCount,
  type RankedMethod,
  type RankedTerms,
  type Stage,
  standingIn,
  type Steps,
} from './ranked.ts'
import { atEnd, countPastIdleTies, type Ties } from './ties.ts'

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
  const continuing = new Set(standingIn(terms))
  const elected: number[] = []
  const history: bigint[][] = []
  const stages: Stage[] = []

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

  function endStage(step: Stage['step'], candidate: number | null): void {
    const areLast = valid > 0n && continuing.size <= seats - elected.length
    const reached = [...continuing]
      .filter((one) => areLast || votes[one]! >= quota)
      .sort((a, b) => Number(votes[b]! - votes[a]!))
    for (const one of reached) continuing.delete(one)
    elected.push(...reached)
    history.push([...votes])
    const written = (amount: bigint): string => decimal(amount, places + (terms.places ?? 0))
    stages.push({
      step,
      candidate,
      votes: votes.map(written),
      exhausted: written(valid * whole - sum(votes)),
      quota: written(quota),
      elected: reached,
    })
  }

  const all = papers.map((paper) => ({ paper, at: -1, value: whole }))
  yield* handOn(all, (value) => value)
  endStage('first', null)
  while (valid > 0n && elected.length < seats && continuing.size > 0) {
    const over = elected.filter((one) => votes[one]! > quota).sort((a, b) => a - b)
    if (over.length > 0) {
      const giver = ties.pick({ for: 'surplus', among: atEnd('most', over, votes) }, history)
      if (giver === null) break
      const total = votes[giver]!
      votes[giver] = quota
      yield* handOn(piles[giver]!, (value) => ((total - quota) * value) / total)
      endStage('surplus', giver)
    } else {
      const spare = continuing.size - (seats - elected.length)
      const loser = ties.exclude(atEnd('fewest', [...continuing], votes), history, spare)
      if (loser === null) break
      continuing.delete(loser)
      votes[loser] = 0n
      yield* handOn(piles[loser]!, (value) => value)
      endStage('exclusion', loser)
    }
  }
  return { elected, stages, ...ties.report() }
}

export const scottishStv: RankedMethod = {
  equalRanks: false,
  *count(terms, papers) {
    const valid = yield* preferencesOf(terms, papers)
    return yield* countPastIdleTies((ties) => count(terms, valid, ties), terms.lots ?? [], valid.length)
  },
}
