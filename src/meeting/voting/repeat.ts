// Pages import this file, so it must import nothing server-only.

import type { Census, Outcome, QuestionResult, QuestionTerms } from '../assembly/data.ts'
import { millionths } from '../../counting/shares.ts'
import { runOffIn } from './seats.ts'
import type { Terms } from '../assembly/terms.ts'

export type { Terms }

/** How long an ended poll's question may not be asked again, because votes name only the question. */
export const sameQuestionMs = 10_000

/** A question that has ended. `tally` and `ending` are there because every poll's result has them. */
type Ended = QuestionTerms &
  Pick<Terms, 'question' | 'answers'> &
  Partial<Pick<QuestionResult, 'outcome' | 'annulled' | 'invalid'>> & {
    id: number
    tally?: unknown
    ending?: unknown
    present?: unknown
  }

/** The class of a census, as a question names it: by its places, whoever has them by then. */
export const termsOfClass = ({
  name,
  members = [],
  places = members,
}: Required<Census>['class']): Required<Terms>['class'] => ({
  name,
  members: places,
})

/**
 * The terms on which a question was put: its result, less what came of it. The majority is spelled out, so that no
 * default can replace it. `minutes` serves for a result that does not say for how long it was put.
 */
export function termsPut(result: Ended, minutes: number): Terms {
  const {
    id: _id,
    number: _number,
    census,
    outcome: _outcome,
    annulled: _annulled,
    invalid: _invalid,
    ...rest
  } = result
  const { tally: _tally, ending: _ending, present: _present, item = null, signers, declared, ...terms } = rest
  // What was declared is put again in order to count it.
  if (declared) delete terms.manner
  const only = census.class && { class: termsOfClass(census.class) }
  return { minutes, ...terms, ...(declared && { minutes }), item, ...(signers && { signers: true }), ...only }
}

/** The terms for voting once more on what `poll` asked. */
export const repeatOf = (terms: Terms, poll: number): Terms => ({ ...terms, repeats: poll })

/** The terms for a run-off after `poll`, for the seats that are left. Null if its outcome calls for none. */
export function runOffOf(terms: Terms, poll: number, outcome: Outcome): Terms | null {
  const { kind, answers, election } = terms
  if (outcome.leastCast?.met === false) return null
  const found = runOffIn({ ...terms, outcome })
  // If others than the tied could still win, a lot lets the count go on at once.
  if (election && found && found.answers.length === outcome.election?.runOff.length)
    return { ...repeatOf(terms, poll), answers: found.answers, election: { ...election, ...found.election } }
  const left = kind === 'choice' && !outcome.carried ? leadersIn(outcome, 2) : []
  if (left.length === 0) return null
  const isLeft = (_: unknown, n: number): boolean => left.includes(n)
  const wordings = terms.wordings?.filter(isLeft)
  const { items: all = [], ...repeated } = repeatOf(terms, poll)
  const items = all.filter(isLeft)
  return {
    ...repeated,
    answers: answers.filter(isLeft),
    ...(wordings && { wordings }),
    ...(items.length > 0 && { items }),
  }
}

/** The answers in the first `places` by their votes, and all that are level with the last of them. */
export function leadersIn({ tally, shares, thresholds }: Outcome, places: 1 | 2): number[] {
  const isByShares = shares && thresholds?.[0]?.by === 'shares'
  const votes = isByShares
    ? shares.tally.map((one) => millionths(one ?? '0'))
    : tally.map((count) => BigInt(count ?? 0))
  const [first = 0n, second = 0n] = votes.toSorted((a, b) => Number(b - a))
  const least = places === 1 ? first : second
  return first === 0n ? [] : votes.flatMap((count, answer) => (count >= least ? [answer] : []))
}
