import { neededOf } from '../../counting/majority.ts'
import type { RankedCount } from '../../counting/ranked.ts'
import type { Outcome } from '../assembly/data.ts'
import type { Rules } from '../assembly/rules.ts'
import type { HallSums } from './data.ts'
import type { AdvanceSums } from './data.ts'
import { withoutHidden } from './totals.ts'

/**
 * Marks the candidates whose counts the rules withhold. The numbers are removed only on output, because a sealed urn's
 * list takes its sums from them. Candidates who may still win by run-off or lot are shown, as their counts justify
 * that.
 */
export function markWithheld(outcome: Outcome, rules: Pick<Rules, 'elections'> | undefined): Outcome {
  const { election, tally, of: papers } = outcome
  const showAll = rules?.elections?.showAll ?? true
  if (!election || showAll === true) return outcome
  const limit = showAll ? neededOf(papers, showAll) : Infinity
  const ahead = [...election.elected, ...election.runOff]
  const withheld = tally.flatMap((votes, name) =>
    ahead.includes(name) || (votes ?? 0) >= limit ? [] : [name],
  )
  return withheld.length === 0 ? outcome : { ...outcome, election: { ...election, withheld } }
}

/** Replaces the values of withheld candidates with null. */
export const shownOf = <T>(all: readonly T[], outcome: Outcome | null | undefined): (T | null)[] =>
  all.map((one, name) => (outcome?.election?.withheld?.includes(name) ? null : one))

/** An outcome in its published form. */
export function shownOutcome(whole: Outcome): Outcome {
  const outcome = withoutHidden(whole)
  if (!outcome.election?.withheld && !outcome.election?.piles) return outcome
  const { piles: _, ...election } = outcome.election
  const { withheld, counts, ranked, thresholds } = election
  const { hall, advance, shares } = outcome
  const shownPart = <Part extends AdvanceSums | HallSums>(part: Part): Part => ({
    ...part,
    tally: shownOf(part.tally, outcome),
    ...(part.against && { against: shownOf(part.against, outcome) }),
  })
  return {
    ...outcome,
    tally: shownOf(outcome.tally, outcome),
    ...(shares && {
      shares: {
        ...shares,
        tally: shownOf(shares.tally, outcome),
        ...(shares.against && { against: shownOf(shares.against, outcome) }),
        ...(shares.parts && {
          parts: {
            online: shownOf(shares.parts.online, outcome),
            paper: shownOf(shares.parts.paper, outcome),
            ...(shares.parts.advance && { advance: shownOf(shares.parts.advance, outcome) }),
          },
        }),
      },
    }),
    ...(hall && { hall: shownPart(hall) }),
    ...(advance && { advance: shownPart(advance) }),
    election: {
      ...election,
      counts: shownOf(counts, outcome),
      ...(thresholds && { thresholds: shownOf(thresholds, outcome) }),
      ...(withheld && ranked && { ranked: withoutNumbers(ranked) }),
    },
  }
}

/** A withheld number would follow from the others of a stage or a pair, so none of them is shown. */
const withoutNumbers = ({ elected, settled, tie }: RankedCount): RankedCount => ({
  elected,
  stages: [],
  settled: settled.filter(({ by }) => by === 'lot'),
  tie,
})
