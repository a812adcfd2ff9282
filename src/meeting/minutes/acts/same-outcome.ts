import type { Majority } from '../../assembly/data.ts'
import { countedIn } from '../../voting/census.ts'
import { countsShares, hasSharesQuorum, quorumFor } from '../../voting/needed.ts'
import { decisionOn } from '../../voting/outcome.ts'
import { totalsOf } from '../../voting/totals-of-outcome.ts'
import type { MinutesPoll } from '../facts.ts'
import { finalCensus } from '../../voting/verdict.ts'

/** Whether a vote would have ended the same under another majority; null if its totals cannot tell. */
export function endsAlikeUnder(majority: Majority, { decision, answers }: MinutesPoll): boolean | null {
  const outcome = decision?.outcome
  if (!decision || !outcome || outcome.declared || outcome.assent || outcome.tied) return null
  const { census } = decision
  const lacksShares = (countsShares(majority) || hasSharesQuorum(majority)) && !outcome.shares
  if (lacksShares || census.shares?.perPaper || outcome.tally.includes(null)) return null
  const there = finalCensus(census, outcome)
  if (!quorumFor(majority, there, countedIn(there)).quorate) return false
  const { terms, counts, electorate } = totalsOf({ ...decision, answers, majority }, outcome)
  const { carried, winner } = decisionOn(terms, counts, electorate, 'deciding')
  return carried === outcome.carried && (decision.kind === 'motion' || winner === outcome.winner)
}
