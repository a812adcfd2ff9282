// The elections of a vote as a list of offices that share their terms. Pure functions.

import type { DueElection } from '../../../../association/members/seat-data.ts'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import type { Rules } from '../../../../meeting/assembly/data.ts'
import { isAlike } from '../../forms/rules/rules.ts'
import { withRunOff, withSeats } from '../../forms/terms/terms.ts'
import type { Draft } from '../../live/protocol.ts'
import { type EditedQuestion, newQuestion } from './edited.ts'

export const seatsOf = ({ terms }: EditedQuestion): number => terms.election?.seats ?? 1

const withOwn = (shared: Draft, own: EditedQuestion): Draft => ({
  ...shared,
  question: own.terms.question,
  answers: own.terms.answers,
  ...(shared.election && { election: { ...shared.election, seats: seatsOf(own) } }),
})

/** Whether the questions are elections that differ in nothing that the list would hide. */
export const areOffices = (questions: readonly EditedQuestion[]): boolean =>
  questions.every(
    (one, _, [first = one]) =>
      one.terms.election &&
      one.text === '' &&
      !one.nominations === !first.nominations &&
      isAlike(withOwn(first.terms, one), one.terms),
  )

/** Its terms stand for all, because a method that fits the most seats fits fewer too. */
export const largestOffice = (offices: readonly EditedQuestion[]): EditedQuestion =>
  offices.reduce((most, one) => (seatsOf(one) > seatsOf(most) ? one : most))

export const withSharedTerms = (offices: readonly EditedQuestion[], shared: Draft): EditedQuestion[] =>
  offices.map((one) => ({ ...one, terms: withOwn(shared, one) }))

export function withOfficeSeats(
  offices: readonly EditedQuestion[],
  office: EditedQuestion,
  seats: number,
  rules: Rules,
): EditedQuestion[] {
  const terms = withSeats(office.terms, seats, rules)
  const all = withSharedTerms(offices.with(offices.indexOf(office), { ...office, terms }), terms)
  return withSharedTerms(all, withRunOff(largestOffice(all).terms, rules))
}

export function newOffice({ terms, nominations }: EditedQuestion): EditedQuestion {
  const blank = newQuestion()
  return {
    ...blank,
    terms: { ...withOwn(terms, blank), answers: [] },
    nominations: nominations && { nominees: [], struck: [] },
  }
}

/** An office for each election that is due, with its seats, and otherwise like `model`. */
export function dueOffices(
  model: EditedQuestion,
  due: readonly DueElection[],
  rules: Rules,
): EditedQuestion[] {
  const offices = due.map(({ name, holders }) => {
    const office = newOffice(model)
    const seats = Math.min(holders.length, maxNames)
    return { ...office, terms: withSeats({ ...office.terms, question: name }, seats, rules) }
  })
  return withSharedTerms(offices, largestOffice(offices).terms)
}
