// The terms that stay chosen for an item. Pages import this file, so it must import nothing server-only.

import type { ChosenElection, Terms } from '../assembly/terms.ts'
import { isSecretBallot } from './data.ts'

export type { ChosenElection }

type Election = NonNullable<Terms['election']>

/** Each of these is chosen, and changed by an edit, apart from the others. */
export type Chosen = Partial<{
  secrecy: Partial<Pick<Terms, 'mode' | 'manner' | 'seal' | 'signers'>>
  barred: number[]
  class: NonNullable<Terms['class']> | null
  seats: number
  method: Omit<Election, 'seats'>
  majority: { majority: Terms['majority']; isMajorityChosen?: true }
  question: string
  minutes: number
}>

export type TermName = keyof Chosen

export const termNames = [
  'secrecy',
  'barred',
  'class',
  'seats',
  'method',
  'majority',
  'question',
  'minutes',
] as const satisfies TermName[]

/** The terms that take the place of the prepared ones, by item. */
export type NextTerms = Readonly<Record<number, Chosen>>

export function chosenIn(terms: Partial<Omit<Terms, 'kind'>> & { isMajorityChosen?: boolean }): Chosen {
  const { mode, manner, seal, signers, election, majority = null, isMajorityChosen, question = '' } = terms
  const chosen: Chosen = {
    secrecy: {
      ...(mode && { mode }),
      ...(manner && { manner }),
      ...(seal && { seal }),
      ...(signers && { signers }),
    },
    barred: (terms.barred ?? []).toSorted((one, other) => one - other),
    class: terms.class ?? null,
    majority: { majority, ...(isMajorityChosen && { isMajorityChosen }) },
    question,
    ...(terms.minutes !== undefined && { minutes: terms.minutes }),
  }
  if (!election) return chosen
  const { seats, ...method } = election
  return { ...chosen, seats, method }
}

export const namesOf = (chosen: Chosen): TermName[] => Object.keys(chosen) as TermName[]

export const onlyTerms = (chosen: Chosen, isKept: (name: TermName) => boolean): Chosen =>
  Object.fromEntries(namesOf(chosen).flatMap((name) => (isKept(name) ? [[name, chosen[name]]] : [])))

/** These fit any question on an item, and pass to the proposals below it. */
export const isSecrecyOrBar = (name: TermName): boolean => ['secrecy', 'barred', 'class'].includes(name)

const degreeOf = (secrecy: Chosen['secrecy'] = {}): number =>
  isSecretBallot(secrecy) ? 2 : Number(secrecy.mode === 'hidden')

/** What a proposal with the terms `own` gets from an item above it: it hides no less, and lets nobody more vote. */
export function passedDown(own: Chosen, { secrecy, barred = [], class: voters }: Chosen): Chosen {
  const allBarred = new Set([...(own.barred ?? []), ...barred])
  return {
    ...(secrecy && degreeOf(secrecy) > degreeOf(own.secrecy) && { secrecy }),
    ...(barred.length > 0 && { barred: [...allBarred] }),
    ...(voters && { class: voters }),
  }
}
