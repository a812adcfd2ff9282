import type { Outcome } from '../meeting/assembly/protocol.ts'
import { words } from '../meeting/assembly/words.ts'
import { verdictSentence } from '../meeting/election/rule.ts'
import type { Result } from '../meeting/protocol.ts'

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
