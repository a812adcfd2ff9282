import { inShares } from '../../counting/shares.ts'
import { countedIn, isQuorate } from './census.ts'
import { sharesCounted } from './needed.ts'
import type { Census, Outcome, QuestionTerms } from '../assembly/data.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'
import { type Verdict, verdictOf } from './verdict.ts'
import { shownOf } from './withheld.ts'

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

/** The shares for each answer that are not withheld. */
export const sharesLines = (answers: readonly string[], outcome: Outcome): SystemLine[] =>
  shownOf(outcome.shares?.tally ?? [], outcome).flatMap((shares, n) =>
    shares === null ? [] : [systemLine('sharesFor', { answer: answers[n] ?? '', shares })],
  )

/** How each name of an election has fared at each threshold. */
export const nameThresholdLines = (
  number: number,
  answers: readonly string[],
  outcome: Outcome,
): SystemLine[] =>
  shownOf(outcome.election?.thresholds ?? [], outcome).flatMap((thresholds, n) =>
    (thresholds ?? []).map(({ by: measure, yes, of, reach, limit, met }) =>
      systemLine('thresholdOf', {
        number,
        name: answers[n] ?? '',
        measure,
        yes,
        of,
        reach,
        limit,
        success: met ? 'met' : 'missed',
      }),
    ),
  )

/** The shares for each answer, how each threshold was met, and what follows. */
export function thresholdLines(
  { number, kind, majority }: Pick<QuestionTerms, 'number' | 'kind' | 'majority'>,
  answers: readonly string[],
  outcome: Outcome,
): SystemLine[] {
  const { thresholds = [], minimum, yes: heads } = outcome
  const lineOf = (verdict: Verdict): SystemLine => {
    if (verdict.type === 'chosen')
      return systemLine('chosenByThresholds', { answer: answers[verdict.answer] ?? '' })
    if (verdict.type === 'none') return systemLine('noneByThresholds')
    if (verdict.type === 'tied')
      return systemLine('tiedByThresholds', { decider: majority?.tie === 'lot' ? 'lot' : 'chair' })
    return systemLine(verdict.type === 'carried' ? 'carriedByThresholds' : 'notCarriedByThresholds')
  }
  return [
    ...sharesLines(answers, outcome),
    ...thresholds.map(({ by: measure, yes, of, reach, limit, met }) =>
      systemLine('threshold', { number, measure, yes, of, reach, limit, success: met ? 'met' : 'missed' }),
    ),
    ...(minimum ? [systemLine('minimum', { yes: heads, needed: minimum.needed })] : []),
    lineOf(verdictOf({ kind }, outcome)),
  ]
}
