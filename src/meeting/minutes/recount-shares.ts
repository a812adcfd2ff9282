import { sum } from '../../counting/decimal.ts'
import { millionths, typedWeight } from '../../counting/shares.ts'
import type { Outcome } from '../assembly/data.ts'
import { countsShares } from '../voting/needed.ts'
import { type Weights, weightsOf, withPaperShares } from '../voting/thresholds.ts'
import type { MinutesPoll } from './facts.ts'

/**
 * The weights of a poll's readable `choices`, of which those with names come first. Undefined if its majority counts no
 * shares, and null if the weights cannot be right.
 */
export function weightsIn(
  { decision, electors = [], votes }: MinutesPoll,
  choices: number,
): Weights | null | undefined {
  if (!decision || !countsShares(decision.majority)) return undefined
  if (!electors.every(({ weight = '' }) => typedWeight(weight) === weight)) return null
  const byId = new Map(electors.map(({ id, weight = '' }) => [id, millionths(weight)]))
  const all = Array.from(byId.values())
  const named = (votes ?? []).map(({ id = 0 }) => byId.get(id) ?? 0n)
  const weights = weightsOf(decision.census, all, named, choices)
  const isAmbiguous = named.length < choices && new Set(all).size > 1
  return isAmbiguous || sum(all) > weights.entitled ? null : weights
}

export function withPaperSharesIn({ electors = [], votes, hall }: MinutesPoll, outcome: Outcome): Outcome {
  if (!outcome.shares || !hall) return outcome
  const weights = new Map(electors.map(({ id, weight = '' }) => [id, millionths(weight)]))
  const onPaper = new Set(hall.voters)
  const named = (votes ?? []).flatMap(({ id = 0, answer }) =>
    onPaper.has(id) ? [{ answer, weight: weights.get(id) ?? 0n }] : [],
  )
  return withPaperShares(outcome, named)
}
