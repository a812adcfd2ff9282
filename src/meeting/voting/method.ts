// How a poll meets its voting method. Pages import this file, so it must import nothing server-only.

import type { Fault, Layout, Method, Weighted } from '../../counting/method.ts'
import { methods } from '../../counting/methods.ts'
import type { Choice, Election, Role } from '../assembly/data.ts'

/** What a poll asks. A plain poll is counted like a choice. */
export type Asked = Readonly<{
  answers: { length: number }
  election?: Election | undefined
  roles?: readonly Role[] | null
}>

export const methodOf = ({ election, roles }: Asked): Method =>
  methods[election?.method ?? (roles ? 'motion' : 'choice')]

export const layoutOf = ({ answers, election }: Asked): Layout => ({
  answers: answers.length,
  seats: election?.seats ?? 1,
})

/** What is wrong with a choice, or null. A blank ballot is null, except in an election, where it has marks too. */
export function faultIn(asked: Asked, choice: Choice | null): Fault | null {
  const read = methodOf(asked).read(layoutOf(asked), choice)
  return 'fault' in read ? read.fault : null
}

export const isChoice = (asked: Asked, choice: Choice | null): boolean => faultIn(asked, choice) === null

/** Each vote has the weight 1. */
export const papersOf = <One>(choices: readonly One[]): Weighted<One>[] =>
  choices.map((paper) => ({ paper, weight: 1n }))

/** Counts heads, without deciding anything. */
export function countChoices(
  asked: Asked,
  choices: readonly (Choice | null)[],
): { yes: number[]; no: number[]; blank: number } {
  const { yes, no, blank } = methodOf(asked).count(layoutOf(asked), papersOf(choices))
  return { yes: yes.map(Number), no: no.map(Number), blank: Number(blank) }
}
