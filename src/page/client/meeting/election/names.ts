import type { Item } from '../agenda/items.ts'
import type { Rules } from '../assembly/protocol.ts'

/** Words that follow a last name without being one. */
const suffix = /^(?:[js]r\.?|jun\.|sen\.|ph\.?d\.?|m\.d\.|[ivx]{2,3}|\P{L}+)$/iu

/** The last word of a name, less what tells namesakes apart: "Cy Berg (Lund)", "Cy Berg, Lund" and "Cy Berg Jr.". */
function lastNameOf(name: string): string {
  const [own = ''] = name.replace(/[([].*?[)\]]/gu, ' ').split(/,|\s[-–—]\s/u)
  const parts = own.trim().split(/\s+/u)
  // "Xi" is a name, and "XI" is not.
  const isSuffix = (part: string): boolean => suffix.test(part) && !/^[IVX][ivx]+$/.test(part)
  return parts.findLast((part) => !isSuffix(part)) ?? name
}

/** Compares names by their last name, as most ballot papers do, in the collation of the reader's language. */
export const byLastName = (one: string, other: string): number =>
  lastNameOf(one).localeCompare(lastNameOf(other)) || one.localeCompare(other)

/** The names in random order. */
export function shuffled(names: readonly string[]): string[] {
  const drawn = names.map((name) => ({ name, at: crypto.getRandomValues(new Uint32Array(1))[0] ?? 0 }))
  return drawn.sort((a, b) => a.at - b.at).map(({ name }) => name)
}

export const isDrawn = (rules: Rules | undefined): boolean => rules?.elections?.order === 'drawn'

/** An item's candidates, and the nominees who have not answered. */
export function candidatesOf({ candidates }: Pick<Item, 'candidates'>): {
  standing: string[]
  waiting: string[]
} {
  const namesOf = (isOne: boolean): string[] =>
    candidates.filter(({ stands }) => stands === isOne).map(({ name }) => name)
  return { standing: namesOf(true), waiting: namesOf(false) }
}

/** Returns the candidates in the order that the rules require. A random order is drawn again on every call. */
export function paperOf(item: Pick<Item, 'candidates'>, rules: Rules | undefined): string[] {
  const { standing } = candidatesOf(item)
  return isDrawn(rules) ? shuffled(standing) : standing.toSorted(byLastName)
}
