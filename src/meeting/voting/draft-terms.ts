// The terms of a prepared question, as its form saves them. Pages import this file.

import { secrecyFields } from './item-terms.ts'

type Draft = Readonly<Record<string, unknown>>

/** Each term's fields are saved together, as a mix of two people's settings can be invalid. */
export const draftTerms = {
  question: ['question'],
  ballot: ['kind', 'answers', 'roles', 'election'],
  majority: ['majority'],
  secrecy: [...secrecyFields, 'hallTotals'],
  barred: ['barred', 'barredGroup'],
  class: ['class'],
  minutes: ['minutes'],
  office: ['office'],
} as const

export type DraftTerm = keyof typeof draftTerms

/** Each term of a draft, as an object with those of its fields that are set. */
export const termsIn = (draft: Draft | null): Record<DraftTerm, Draft> =>
  Object.fromEntries(
    Object.entries<readonly string[]>(draftTerms).map(([term, fields]) => [
      term,
      Object.fromEntries(Object.entries(draft ?? {}).filter(([field]) => fields.includes(field))),
    ]),
  ) as Record<DraftTerm, Draft>

/** The terms under the names that they have in a `base`. */
export const stampedTerms = (draft: Draft | null): Record<string, Draft> =>
  Object.fromEntries(Object.entries(termsIn(draft)).map(([term, fields]) => [`draft.${term}`, fields]))
