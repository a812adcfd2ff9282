// The forms that a difference can have. A rule joins one of them with a cause.

import { isDeepStrictEqual } from 'node:util'
import type { Answers } from '../answers.ts'
import { isDone, ItemHistory, type Moment } from '../history.ts'
import type { Case } from '../judge.ts'

export type Cause = (item: ItemHistory, question: Moment) => boolean

/** The codes that a rule is about, by their field. */
export type Codes = Readonly<{ warnings?: string[]; remarks?: string[]; incidents?: string[] }>

export const gains = ({ field, now }: Case, codes: Codes): boolean => codes[field]?.includes(now) ?? false

export const loses = ({ field, was }: Case, codes: Codes): boolean => codes[field]?.includes(was) ?? false

export const isUnlisted = ({ kind, field, was }: Case, ...verdicts: string[]): boolean =>
  kind === 'decision' && field === '' && verdicts.includes(was?.verdict)

export const isTakenByBoth = ({ was, now }: Moment): boolean => isDone(was) && isDone(now)

/** The list has an entry for the meeting as a whole if it has no other. */
function isPlaceholder({ item, field, was, now, answers }: Case): boolean {
  const listed = (all: Answers): string[] => Object.keys(all).filter((entry) => entry.startsWith('listed'))
  const isAlone = listed(was ? answers.was : answers.now).length === 1
  return !item.at() && field === '' && (was ?? now).verdict === 'none' && isAlone
}

/** The meeting's questions that have this cause, up to the step of the difference. */
const questionsWith = ({ item: { moments }, moment }: Case, hasCause: Cause): Moment[] =>
  moments
    .slice(0, moment && moments.indexOf(moment) + 1)
    .filter(
      (one) => one.step.type === 'put' && hasCause(new ItemHistory(one.step.command.item, moments), one),
    )

/**
 * Whether it comes from a question that only one build has taken, for this cause. From that step on, the votes on the
 * question's items cannot be compared. Those on all other items still are.
 */
export function followsFromRefusal(found: Case, hasCause: Cause): boolean {
  const { item, kind, field } = found
  const causes = questionsWith(found, hasCause).filter(({ was, now }) => isDone(was) !== isDone(now))
  // The format depends on the kinds of vote that were taken.
  if (field === 'format' || isPlaceholder(found)) return causes.length > 0
  if (field === 'terms' || (kind === 'item' && ['label', 'parent', 'text'].includes(field))) return false
  return causes.some((one) => item.questions.includes(one))
}

function isOfTurnedResult({ item, field, was, now }: Case, causes: Moment[]): boolean {
  const resultOf = ({ pollend: { outcome } }: Moment['was']) => [
    outcome?.carried,
    outcome?.tied,
    outcome?.winner,
  ]
  const isTurned = (one: Moment): boolean => !isDeepStrictEqual(resultOf(one.was), resultOf(one.now))
  const isOfResult = field === 'verdict' || (field === 'remarks' && (was ?? now) === 'tie.fails')
  return isOfResult && causes.some((one) => item.questions.includes(one) && isTurned(one))
}

const majorityFields =
  /^pollend\.(majority\.(need|atLeast)|outcome\.(need|atLeast|needed|carried|tied|winner))$/

/** Whether it comes from a question that has the same votes and another majority, for this cause. */
export function followsFromMajority(found: Case, hasCause: Cause): boolean {
  const causes = questionsWith(found, hasCause).filter(isTakenByBoth)
  if (found.moment) return causes.includes(found.moment) && majorityFields.test(found.field)
  return isOfTurnedResult(found, causes)
}

const totalFields =
  /^pollend\.(tally|census\.advance.*|outcome\.(advance|tally|yes|no|of|electors|needed|carried|tied))$/

/** Whether it comes from a question whose votes in advance only one build has counted, for this cause. The hall's part is still compared. */
export function followsFromAdvance(found: Case, countedBy: 'was' | 'now', hasCause: Cause): boolean {
  const { item, moment, field, was, now } = found
  const held = ({ pollend }: Moment['was']): number => pollend.census?.advanceVotes?.held ?? 0
  const causes = questionsWith(found, hasCause).filter(
    (one) => isTakenByBoth(one) && held(one[countedBy]) > 0 && held(one.was) !== held(one.now),
  )
  if (moment) return causes.includes(moment) && totalFields.test(field)
  if (field === 'format') return causes.length > 0
  const isOfTotal = field === 'score' || field === 'bars' || (was ?? now) === 'advanceLeftOut'
  return isOfTotal ? causes.some((one) => item.questions.includes(one)) : isOfTurnedResult(found, causes)
}
