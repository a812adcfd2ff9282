// An outcome that the chair declares without a count. Pages import this file, so it must import nothing server-only.

import type { Declaration, Election, Outcome } from '../assembly/data.ts'
import { namesOn } from './marks.ts'
import type { Reason } from './reason-words.ts'

export const maxDeclaredWords = 500

export const declaredResults = ['carried', 'rejected', 'accepted', 'disposed', 'chosen', 'elected'] as const

type DeclaredQuestion = Readonly<{
  kind?: string | undefined
  answers: readonly string[]
  election?: Election | undefined
  bloc?: readonly string[] | undefined
}>

/** What can be declared of a question. */
export function resultsFor({ kind, bloc }: DeclaredQuestion): Declaration['result'][] {
  if (kind !== 'motion') return [kind === 'election' ? 'elected' : 'chosen']
  return bloc ? ['carried', 'rejected'] : ['carried', 'rejected', 'accepted', 'disposed']
}

export function fitsQuestion({ result, winners, words }: Declaration, question: DeclaredQuestion): boolean {
  if (!resultsFor(question).includes(result) || (result === 'disposed' && !words)) return false
  if (question.kind === 'motion') return winners === undefined
  if (!winners?.length || winners.length > (question.election?.seats ?? 1)) return false
  return namesOn(question).filter((_, index) => winners.includes(index)).length === winners.length
}

/** It has the fields of every outcome, on which clients rely. Those that cannot be null are zero, and mean nothing. */
export function declaredOutcome(
  declared: Declaration,
  { answers, election }: DeclaredQuestion,
  electors: number,
): Outcome {
  const { result, winners = [] } = declared
  const noFigures = answers.map(() => null)
  return {
    declared,
    carried: election ? winners.length === election.seats : result !== 'rejected' && result !== 'disposed',
    winner: result === 'chosen' ? (winners[0] ?? null) : null,
    ...(election && { election: { elected: winners, drawn: [], runOff: [], counts: noFigures } }),
    electors,
    tally: noFigures,
    ...{ tied: false, tiebreak: null, base: null, need: null, atLeast: false, minimum: null },
    ...{ yes: 0, no: 0, abstain: 0, blank: 0, notVoted: 0, of: 0, needed: 0 },
  }
}

/** Whether an outcome has no figures to show. */
export const isUncounted = (outcome: Pick<Outcome, 'assent' | 'declared'> | null | undefined): boolean =>
  Boolean(outcome?.assent ?? outcome?.declared)

/** With words of the chair's own, such as "by a majority", not all may have agreed. */
export function isAgreement(declared: Declaration | undefined, answers: readonly unknown[]): boolean {
  const { result, words, winners } = declared ?? {}
  const isUncontested = result === 'elected' && winners?.length === answers.length
  return (result === 'carried' || isUncontested) && !words
}

export const declaredReason = ({ words }: Declaration): Reason =>
  words ? { type: 'declared.words', values: { words } } : { type: 'declared' }
