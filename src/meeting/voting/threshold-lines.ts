import { inShares } from '../../counting/shares.ts'
import { countedIn, isQuorate } from './census.ts'
import { sharesCounted } from './needed.ts'
import type { Census, Outcome, QuestionTerms } from '../assembly/data.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'

/** The line on the attendance, if the quorum counts shares. */
export function sharesCensusLine(census: Census): SystemLine | null {
  const { entitled, needed, quorate, shares } = census
  if (!shares?.quorum) return null
  return systemLine('sharesCensus', {
    ...{ here: countedIn(census), entitled, needed },
    ...{ shares: inShares(sharesCounted(census)), all: shares.entitled, ...shares.quorum },
    standing: !quorate ? 'missed' : isQuorate(census) ? 'met' : 'holds',
  })
}

/** The shares for each answer, how each threshold was met, and what follows. */
export function thresholdLines(
  { number, majority, roles }: Pick<QuestionTerms, 'number' | 'majority' | 'roles'>,
  answers: readonly string[],
  { shares, thresholds = [], minimum, yes: heads, carried, tied, winner }: Outcome,
): SystemLine[] {
  const verdict = (): SystemLine => {
    if (winner !== null) return systemLine('chosenByThresholds', { answer: answers[winner] ?? '' })
    if (!roles) return systemLine('noneByThresholds')
    if (tied) return systemLine('tiedByThresholds', { decider: majority?.tie === 'lot' ? 'lot' : 'chair' })
    return systemLine(carried ? 'carriedByThresholds' : 'notCarriedByThresholds')
  }
  return [
    ...(shares?.tally ?? []).map((one, n) =>
      systemLine('sharesFor', { answer: answers[n] ?? '', shares: one }),
    ),
    ...thresholds.map(({ by: measure, yes, of, reach, limit, met }) =>
      systemLine('threshold', { number, measure, yes, of, reach, limit, success: met ? 'met' : 'missed' }),
    ),
    ...(minimum ? [systemLine('minimum', { yes: heads, needed: minimum.needed })] : []),
    verdict(),
  ]
}
