import { verdictOf as verdictIn } from '../../../meeting/voting/verdict.ts'
import type { Outcome } from '../live/assembly/protocol.ts'
import type { Result } from '../live/protocol.ts'
import { sumOf } from '../live/results.ts'
import { sharesTurnout, thresholdSentence } from './shares.tsx'
import { answersOf, onlySentences, shareOf } from './terms.ts'
import { t } from './texts.ts'

/** `isWon`: something was carried, chosen or elected. */
export type Verdict = { word: string; isWon: boolean }

export const namesIn = ({ answers }: Pick<Result, 'answers'>, indexes: readonly number[]): string =>
  t.list(indexes.map((index) => answers[index] ?? ''))

/** What came of a vote, in a word or a few. */
export function verdictOf(result: Result): Verdict {
  const { outcome, tally, kind = 'choice' } = result
  const lost = (word: string): Verdict => ({ word, isWon: false })
  if (!outcome)
    return tally ? { word: t('verdict.votes', { n: sumOf(tally) }), isWon: true } : lost(t('verdict.stopped'))
  const verdict = verdictIn({ ...result, kind }, outcome)
  switch (verdict.type) {
    case 'annulled':
      return lost(t('verdict.annulled'))
    case 'bloc':
      return verdict.elected.length > 0
        ? { word: t('verdict.elected', { names: t.list(verdict.elected) }), isWon: true }
        : lost(t('verdict.nobody'))
    case 'elected':
      return verdict.names.length > 0
        ? { word: t('verdict.elected', { names: namesIn(result, verdict.names) }), isWon: true }
        : lost(t(outcome.tied ? 'verdict.tied' : 'verdict.nobody'))
    case 'chosen':
      return { word: t('verdict.chosen', { answer: answersOf(result)[verdict.answer] ?? '' }), isWon: true }
    case 'carried':
    case 'assented':
      return { word: t('verdict.carried'), isWon: true }
    case 'rejected':
      return lost(t('verdict.rejected'))
    case 'tied':
      return lost(t('verdict.tied'))
    case 'none':
      return lost(t('verdict.noWinner'))
  }
}

/** The arithmetic of a motion or a choice, and what became of a tie. */
function decisionSentences(result: Result, outcome: Outcome): string[] {
  const { carried, of, need, atLeast, needed, minimum, tiebreak } = outcome
  if (tiebreak)
    return [
      t(`tie.broken.${tiebreak.by}`, {
        name: tiebreak.name,
        answer: answersOf(result)[tiebreak.answer] ?? '',
      }),
    ]
  if (outcome.assent) return [t('result.assent')]
  if (of === 0 && !outcome.thresholds) return [t('result.nobodyVoted')]
  if (carried === null) return [t(result.majority?.tie === 'lot' ? 'tie.lot' : 'tie.chair')]
  return [
    ...(need && !outcome.thresholds
      ? [t('result.needed', { n: needed, share: shareOf(need, atLeast), of })]
      : []),
    ...(minimum ? [t('result.minimum', { n: minimum.needed })] : []),
  ]
}

/** What an election has left to decide, and what the lot has decided. */
function electionSentences(result: Result, { election, tied }: Outcome): string[] {
  if (!election) return []
  const { elected, drawn, runOff, ranked, reopened } = election
  const empty = (result.election?.seats ?? 0) - elected.length
  const seats = [
    ...(empty > 0 ? [t('result.empty', { n: empty })] : []),
    ...(reopened ? [t('result.reopened')] : []),
  ]
  if (ranked)
    return [
      ...ranked.settled
        .filter(({ by }) => by === 'lot')
        .map((tie) =>
          t('ranked.settled.lot', { pick: t(`ranked.${tie.for}`, { name: namesIn(result, [tie.picked]) }) }),
        ),
      ...(ranked.tie
        ? [t(`ranked.tie.${ranked.tie.for}`, { names: namesIn(result, ranked.tie.among) })]
        : seats),
    ]
  return [
    ...(drawn.length > 0 ? [t('result.byLot', { names: namesIn(result, drawn) })] : []),
    ...(runOff.length > 0
      ? [t(tied ? 'result.equal' : 'result.runOff', { names: namesIn(result, runOff) })]
      : []),
    ...seats,
  ]
}

/** The sentences that explain a verdict. */
export function reasonsOf(result: Result): string[] {
  const { outcome } = result
  if (!outcome) return [t(result.tally ? 'needs.plain' : 'result.stopped')]
  if (result.annulled) return [t('result.annulled', result.annulled)]
  const { election, leastCast } = outcome
  return [
    ...(leastCast?.met === false
      ? [t('result.fewCast', { n: leastCast.needed })]
      : (election ? electionSentences : decisionSentences)(result, outcome)),
    ...onlySentences(result.census),
  ]
}

export const turnoutOf = (
  { electors, notVoted, blank, unread = 0, ...outcome }: Outcome,
  { mode, manner }: Result,
): string =>
  [
    t('result.turnout', { n: electors - notVoted, of: electors }),
    ...(blank > 0
      ? [
          t(outcome.hall && mode !== 'secret' && manner !== 'paper' ? 'result.abstained' : 'result.blank', {
            n: blank,
          }),
        ]
      : []),
    ...(unread > 0 ? [t('result.void', { n: unread })] : []),
    ...sharesTurnout(outcome),
  ].join(' ')

/** A result for screen readers, or null if no rule decided it. */
export function spokenResult(result: Result): string | null {
  const { outcome } = result
  if (!outcome) return null
  if (outcome.assent && !result.bloc && !result.annulled) return t('result.assent')
  if (outcome.assent || result.annulled) return [`${verdictOf(result).word}.`, ...reasonsOf(result)].join(' ')
  const sums = outcome.election
    ? []
    : answersOf(result).map((answer, index) => `${answer} ${outcome.tally[index] ?? 0}.`)
  return [
    `${verdictOf(result).word}.`,
    ...sums,
    ...(outcome.thresholds ?? []).map(thresholdSentence),
    ...reasonsOf(result),
    turnoutOf(outcome, result),
  ].join(' ')
}
