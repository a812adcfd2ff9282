import { draw } from '../../counting/marks.ts'
import type { Election, Outcome } from '../assembly/data.ts'
import { electByRanks } from './ranked-count.ts'
import { isRanked, lotsIn } from './ranks.ts'

/** The outcome after a lot has picked `name`, one of the tied candidates. */
export function drawFor(outcome: Outcome, election: Election, name: number): Outcome {
  if (!outcome.election) return outcome
  const { method, seats } = election
  const { piles, ...before } = outcome.election
  const { ranked, counts } = before
  const { tied, ...elected } =
    isRanked(method) && ranked && piles
      ? {
          ...before,
          ...electByRanks({ ...election, method }, counts.length, piles, [...lotsIn(ranked), name]),
        }
      : draw(election, before, name)
  return { ...outcome, tied, carried: elected.elected.length === seats, election: elected }
}
