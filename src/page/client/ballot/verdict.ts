import { lacksTurnout, verdictOf as verdictIn } from '../../../meeting/voting/verdict.ts'
import type { Outcome } from '../live/assembly/protocol.ts'
import type { Result } from '../live/protocol.ts'
import { sumOf } from '../live/results.ts'
import { sharesTurnout, thresholdSentence } from './shares.tsx'
import { isUncounted } from '../../../meeting/voting/declaration.ts'
import { answersOf, onlySentences } from './terms.ts'
import { reasonTexts, t } from './texts.ts'
import { isByHand } from '../../../meeting/voting/parts.ts'
import { reasonsFor } from '../../../meeting/voting/reasons.ts'
import { reasonText } from '../../../meeting/voting/reason-words.ts'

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
      return {
        word: t(outcome.declared?.result === 'accepted' ? 'verdict.accepted' : 'verdict.carried'),
        isWon: true,
      }
    case 'disposed':
      return lost(t('verdict.disposed'))
    case 'rejected':
      return lost(t(lacksTurnout(outcome) ? 'verdict.undecided' : 'verdict.rejected'))
    case 'tied':
      return lost(t('verdict.tied'))
    case 'none':
      return lost(t(lacksTurnout(outcome) ? 'verdict.undecided' : 'verdict.noWinner'))
  }
}

/** The sentences that explain a verdict, but for its thresholds. `isFinal`: nobody can decide a tie any more. */
export function reasonsOf(result: Result, isFinal = false): string[] {
  const { outcome } = result
  if (!outcome) return [t(result.tally ? 'needs.plain' : 'result.stopped')]
  if (result.annulled) return [t('result.annulled', result.annulled)]
  const awaited = isFinal ? undefined : (result.majority?.tie ?? 'lot')
  return [
    ...(outcome.assent ? [t('result.assent')] : []),
    ...reasonsFor({ ...result, awaited }, outcome)
      .filter(({ type }) => type !== 'threshold')
      .map((one) => reasonText(one, reasonTexts)),
    ...onlySentences(result.census),
  ]
}

/** The words of a declared outcome, which no ballot has shown. */
export const declaredWording = ({ outcome, text = '', wordings }: Result): string =>
  outcome?.declared ? (wordings?.[outcome.winner ?? -1] ?? text) : ''

export const turnoutOf = (
  { electors, notVoted, blank, unread = 0, ...outcome }: Outcome,
  { invalid = 0, ...terms }: Result,
): string =>
  [
    t('result.turnout', { n: electors - notVoted + invalid, of: electors }),
    ...(blank > 0
      ? [
          t(outcome.hall && isByHand(terms) ? 'result.abstained' : 'result.blank', {
            n: blank,
          }),
        ]
      : []),
    ...(unread + invalid > 0 ? [t('result.void', { n: unread + invalid })] : []),
    ...sharesTurnout(outcome),
  ].join(' ')

/** A result for screen readers, or null if no rule decided it. */
export function spokenResult(result: Result): string | null {
  const { outcome } = result
  if (!outcome) return null
  if (outcome.assent && !result.bloc && !result.annulled) return t('result.assent')
  if (isUncounted(outcome) || result.annulled)
    return [`${verdictOf(result).word}.`, ...reasonsOf(result)].join(' ')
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
