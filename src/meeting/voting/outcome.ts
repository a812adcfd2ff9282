import type { Ties } from '../../counting/majority.ts'
import { byThresholds, type Weights } from './thresholds.ts'
import { hasThresholds } from './needed.ts'
import type { Question } from '../model/question.ts'
import type { Choice, Outcome, Tiebreak } from '../assembly/data.ts'
import { type Asked, countChoices, layoutOf, methodOf } from './method.ts'

/** The fields needed to decide a question. */
type DecidingTerms = Asked &
  Pick<Question, 'roles' | 'majority' | 'census'> &
  Readonly<{ barred: { length: number }; electors: { size: number } }>

/** Counts a question's readable choices, and decides it by its method. */
export function outcomeOf(
  question: DecidingTerms,
  choices: readonly (Choice | null)[],
  ties: Ties = 'deciding',
  weights?: Weights,
): Outcome {
  const { roles, majority, election, census, barred, electors } = question
  const count = countChoices(question, choices)
  const terms = { ...election, ...layoutOf(question), roles, majority, ties }
  const basis = {
    electors: electors.size,
    entitled: census.entitled - barred.length + (census.barredGuests ?? 0),
  }
  const outcome = {
    ...methodOf(question).decide(terms, count, basis),
    tally: count.yes,
    blank: count.blank,
    notVoted: electors.size - count.papers,
    electors: electors.size,
    base: majority?.base ?? null,
    need: majority?.need ?? null,
    atLeast: majority?.atLeast ?? false,
    tiebreak: null,
  }
  if (election || !hasThresholds(majority)) return outcome
  return byThresholds(outcome, { majority, roles, entitled: basis.entitled }, choices, weights)
}

/** Adds unreadable papers to an outcome: their voters have voted, but the papers do not count. */
export const withUnread = (outcome: Outcome, unread: number): Outcome =>
  unread === 0 ? outcome : { ...outcome, notVoted: outcome.notVoted - unread, unread }

/** The outcome after a tie has been broken. */
export const breakTie = (
  outcome: Outcome,
  { roles }: Pick<Question, 'roles'>,
  tiebreak: Tiebreak,
): Outcome => ({
  ...outcome,
  carried: roles?.[tiebreak.answer] === 'yes',
  tiebreak,
})
