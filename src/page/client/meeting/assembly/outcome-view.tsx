import type { JSX } from 'preact'
import type { Result } from '../protocol.ts'
import { Meter } from './meter.tsx'
import type { Outcome } from './protocol.ts'
import { RecountView } from './recount-view.tsx'
import { Elected } from '../election/elected.tsx'
import { RankedResult } from '../election/ranked-result.tsx'
import { verdictSentence } from '../election/rule.ts'
import { words } from './words.ts'

/** Returns a question's outcome for screen readers, or null if no rule decided it. */
export function spokenResult(result: Result): string | null {
  const verdict = verdictSentence(result)
  return verdict === null || !result.outcome ? null : `${verdict} ${turnoutOf(result.outcome)}`
}

export const turnoutOf = ({ electors, notVoted, blank, unread = 0 }: Outcome): string =>
  [
    words.turnout(electors - notVoted, electors),
    ...(blank > 0 ? [words.blank(blank)] : []),
    ...(unread > 0 ? [words.secret.seal.unread(unread)] : []),
  ].join(' ')

/** Formats the votes for each answer as one line. */
export const sumsOf = (answers: readonly string[], tally: Outcome['tally']): string =>
  answers.map((answer, index) => words.answers(answer, tally[index] ?? 0)).join(' · ')

type OutcomeProps = { result: Result; isSmall: boolean }

/** Shows a question's outcome, its arithmetic, and a bar that marks the required majority. */
export function OutcomeView({ result, isSmall }: OutcomeProps): JSX.Element | null {
  const { kind, answers, outcome, election } = result
  if (!kind || !outcome) return null
  const { yes, of, needed, base, tally } = outcome
  const ranked = outcome.election?.ranked
  const isMotion = kind === 'motion'
  return (
    <div class="outcome">
      <p class="verdict">{verdictSentence(result)}</p>
      {!isSmall && ranked && <RankedResult poll={result.id} answers={answers} count={ranked} />}
      {!isSmall && election && !ranked && <Elected answers={answers} election={election} outcome={outcome} />}
      {!isSmall && isMotion && base && of > 0 && <Meter value={yes} of={of} mark={needed} />}
      {!isSmall && (
        <p>
          {isMotion && `${sumsOf(answers, tally)} – `}
          {turnoutOf(outcome)}
        </p>
      )}
      {result.mode === 'secret' && <RecountView result={result} isSmall={isSmall} />}
    </div>
  )
}
