// Pages import this file, so it must import nothing server-only.

/** Words that follow a last name without being one. */
const suffix = /^(?:[js]r\.?|jun\.|sen\.|ph\.?d\.?|m\.d\.|[ivx]{2,3}|\P{L}+)$/iu

/** The last word of a name, less what tells namesakes apart: "Cy Berg (Lund)", "Cy Berg, Lund" and "Cy Berg Jr.". */
export function lastNameOf(name: string): string {
  const [own = ''] = name.replace(/[([].*?[)\]]/gu, ' ').split(/,|\s[-–—]\s/u)
  const parts = own.trim().split(/\s+/u)
  // "Xi" is a name, and "XI" is not.
  const isSuffix = (part: string): boolean => suffix.test(part) && !/^[IVX][ivx]+$/.test(part)
  return parts.findLast((part) => !isSuffix(part)) ?? name
}

/** Compares names by their last name, as ballot papers and lists do; by default in the collation of the reader's language. */
export const byLastName = (one: string, other: string, language?: string): number =>
  lastNameOf(one).localeCompare(lastNameOf(other), language) || one.localeCompare(other, language)

/** Sorts in the order of `byLastName`, and finds each last name only once. */
export function sortedByLastName<One extends { name: string }>(all: readonly One[], language: string): One[] {
  const { compare } = new Intl.Collator(language)
  return all
    .map((one) => ({ one, last: lastNameOf(one.name) }))
    .sort((a, b) => compare(a.last, b.last) || compare(a.one.name, b.one.name))
    .map(({ one }) => one)
}
