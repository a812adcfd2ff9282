import { lacksTurnout, verdictOf as verdictIn } from '../../../meeting/voting/verdict.ts'
import type { Outcome } from '../live/assembly/protocol.ts'
import type { Result } from '../live/protocol.ts'
import { sumOf } from '../live/results.ts'
import { sharesTurnout, thresholdSentence } from './shares.tsx'
import { isAgreement, isUncounted } from '../../../meeting/voting/declaration.ts'
import { answersOf, onlySentences } from './terms.ts'
import { outcomeTexts, reasonTexts, t } from './texts.ts'
import { isBlankAbstention } from '../../../meeting/voting/parts.ts'
import { reasonsFor } from '../../../meeting/voting/reasons.ts'
import { type Reason, reasonText } from '../../../meeting/voting/reason-words.ts'
import { type MotionOutcome, outcomeWord } from '../../../meeting/documents/decision/outcome-word.ts'
import type { Item } from '../live/assembly/items.ts'
import { putAs } from './words.ts'
import { isOutranked } from './outranked.ts'
import { noQuorumTexts } from '../../../meeting/documents/minutes/no-quorum.ts'

/** `isWon`: something was carried, chosen or elected. */
export type Verdict = { word: string; isWon: boolean }

export const namesIn = ({ answers }: Pick<Result, 'answers'>, indexes: readonly number[]): string =>
  t.list(indexes.map((index) => answers[index] ?? ''))

type PutVote = Pick<Result, 'purpose' | 'item' | 'items' | 'question' | 'text'>

function putIn(
  { purpose, item, items, question, text }: PutVote,
  agenda: readonly Item[],
): MotionOutcome['on'] {
  if (purpose === 'clause') return purpose
  if (purpose === 'side') return 'motion'
  const put = agenda.filter(({ id }) => (items ?? [item]).includes(id))
  const [first] = put
  // A vote without a meeting has items, but no agenda.
  if (!first) return text || item ? 'motion' : 'step'
  if (items) return put.every(({ kind }) => kind === 'report') ? 'approval' : 'motion'
  return putAs(first, text || question)
}

/** What a vote for or against some words has come to. */
export function motionVerdict(
  vote: PutVote,
  { carried, declared }: Outcome,
  agenda: readonly Item[],
): Verdict {
  const { result, words: how } = declared ?? {}
  const verdict = result === 'accepted' || result === 'disposed' ? result : carried ? 'carried' : 'rejected'
  return {
    word: outcomeWord({ verdict, on: putIn(vote, agenda), how }, outcomeTexts),
    isWon: carried === true,
  }
}

/** What came of a vote, in a word or a few. A vote without a meeting has no `agenda`. */
export function verdictOf(result: Result, agenda: readonly Item[] = []): Verdict {
  const { outcome, tally, kind = 'choice' } = result
  const lost = (word: string): Verdict => ({ word, isWon: false })
  const elected = (names: string, n: number): Verdict => ({
    word: outcomeTexts('elected', { names, n, answer: 'none' }),
    isWon: true,
  })
  const undecided = lost(outcomeTexts('undecided'))
  if (!outcome)
    return tally ? { word: t('verdict.votes', { n: sumOf(tally) }), isWon: true } : lost(t('verdict.stopped'))
  const verdict = verdictIn({ ...result, kind }, outcome)
  if (verdict.type !== 'annulled' && isOutranked(result, agenda)) return undecided
  switch (verdict.type) {
    case 'annulled':
      return lost(outcomeTexts('annulled'))
    case 'bloc':
      return verdict.elected.length > 0
        ? elected(t.list(verdict.elected), verdict.elected.length)
        : lost(outcomeTexts('nobody'))
    case 'elected':
      if (verdict.names.length > 0) return elected(namesIn(result, verdict.names), verdict.names.length)
      return lost(outcome.tied ? t('verdict.tied') : outcomeTexts('nobody'))
    case 'chosen':
      if (result.wordings?.[verdict.answer])
        return { word: outcomeWord({ verdict: 'carried', on: 'motion' }, outcomeTexts), isWon: true }
      return {
        word: outcomeTexts('chosen', { answer: answersOf(result)[verdict.answer] ?? '' }),
        isWon: true,
      }
    case 'carried':
    case 'assented':
    case 'disposed':
    case 'rejected':
      return lacksTurnout(outcome) ? undecided : motionVerdict(result, outcome, agenda)
    case 'tied':
      return lost(t('verdict.tied'))
    case 'none':
      return lacksTurnout(outcome) ? undecided : lost(t('verdict.noWinner'))
  }
}

/** It is empty unless a result had no quorum. */
export function quorumNoteOf(result: Result, agenda: readonly Item[] = []): string {
  const { census, outcome, annulled } = result
  if (!census || !outcome || annulled) return ''
  const voters = isUncounted(outcome) ? 0 : outcome.electors - outcome.notVoted
  const note = noQuorumTexts(census, outcome, voters, outcomeTexts).join('')
  return isOutranked(result, agenda) ? `${note} ${t('result.yields')}` : note
}

/** A count that leaves an earlier election standing empties no seat. */
export const untrueReasons = (result: Result, agenda: readonly Item[] = []): Reason['type'][] =>
  isOutranked(result, agenda) ? ['empty'] : []

/** The sentences that explain a verdict, but for its thresholds and those `leftOut`. `isFinal`: nobody can decide a tie any more. */
export function reasonsOf(
  result: Result,
  isFinal = false,
  leftOut: readonly Reason['type'][] = [],
): string[] {
  const { outcome } = result
  if (!outcome) return [t(result.tally ? 'needs.plain' : 'result.stopped')]
  if (result.annulled)
    return [t('result.annulled', { by: result.annulled.by, reason: result.annulled.reason })]
  const awaited = isFinal ? undefined : (result.majority?.tie ?? 'lot')
  return [
    ...(outcome.assent ? [t('result.assent')] : []),
    ...reasonsFor({ ...result, awaited }, outcome)
      .filter(({ type }) => type !== 'threshold' && !leftOut.includes(type))
      .map((one) =>
        one.type === 'declared' && isAgreement(outcome.declared, result.answers)
          ? t('result.agreed')
          : reasonText(one, reasonTexts),
      ),
    ...onlySentences(result.census),
    ...(outcome.attendance ? [outcomeTexts('withoutGone', { n: outcome.attendance.gone.length })] : []),
  ]
}

export const turnoutOf = (outcome: Outcome, { invalid = 0, ...terms }: Result): string => {
  const { electors, notVoted, blank, unread = 0 } = outcome
  return [
    t('result.turnout', { n: electors - notVoted + invalid, of: electors }),
    ...(blank > 0
      ? [
          t(isBlankAbstention({ ...terms, outcome }) ? 'result.abstained' : 'result.blank', {
            n: blank,
          }),
        ]
      : []),
    ...(unread + invalid > 0 ? [t('result.void', { n: unread + invalid })] : []),
    ...sharesTurnout(outcome),
  ].join(' ')
}

/** A result for screen readers, or null if no rule decided it. */
export const spokenResult = (result: Result, agenda: readonly Item[] = []): string | null =>
  result.outcome
    ? `${spokenOutcome(result, result.outcome, agenda)} ${quorumNoteOf(result, agenda)}`.trim()
    : null

function spokenOutcome(result: Result, outcome: Outcome, agenda: readonly Item[]): string {
  if (outcome.assent && !result.bloc && !result.annulled) return t('result.assent')
  if (isUncounted(outcome) || result.annulled)
    return [`${verdictOf(result, agenda).word}.`, ...reasonsOf(result)].join(' ')
  const sums = outcome.election
    ? []
    : answersOf(result).map((answer, index) => `${answer} ${outcome.tally[index] ?? 0}.`)
  return [
    `${verdictOf(result, agenda).word}.`,
    ...sums,
    ...(outcome.thresholds ?? []).map(thresholdSentence),
    ...reasonsOf(result, false, untrueReasons(result, agenda)),
    turnoutOf(outcome, result),
  ].join(' ')
}
