// Who is still to be elected on an item. Pages import this file.

import type { Candidate, ItemOutcome } from './data.ts'

type Election = Readonly<{ candidates: readonly Candidate[]; outcome?: ItemOutcome | null | undefined }>

/** An item's candidates, less those whom an earlier ballot has elected. */
export const candidatesLeft = ({ candidates, outcome }: Election): Candidate[] =>
  candidates.filter(({ name, accepts }) => accepts === undefined && !outcome?.names.includes(name))

/** The names for an item's next ballot. */
export const namesIn = (item: Election): string[] =>
  candidatesLeft(item).flatMap(({ name, stands }) => (stands ? [name] : []))
