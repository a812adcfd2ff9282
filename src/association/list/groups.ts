// A member's groups are one text, such as "Board; Youth".
import type { Listed } from './types.ts'

/** `listedAs` is set for a group that an import has made. It is the name in that list, which outlasts a renaming. */
export type KnownGroup = Readonly<{ id: number; name: string; listedAs: string | null }>

/** A comma in brackets or in an amount is part of the name. Bare numbers such as "10,11" are several groups. */
function splitAtCommas(text: string): string[] {
  if (!text.includes(',')) return [text]
  const names = text.match(/(?:\([^()]*\)|\[[^[\]]*\]|\d,(?=\d{2,3}\b)|[^,]){1,1000}/g) ?? []
  return names.flatMap((name) => (/^[\d, ]+$/.test(name) ? name.split(',') : name))
}

export const groupsIn = (text: string | null | undefined): string[] =>
  text
    ?.split(/[;|]|:::/)
    .flatMap(splitAtCommas)
    .map((name) => name.trim())
    .filter(Boolean) ?? []

/** Yields the names one by one, because a list can hold millions. */
export function* namedGroups(list: readonly Listed[]): Generator<string> {
  for (const { groups } of list) yield* groupsIn(groups)
}

export const groupsText = (names: readonly string[]): string | null =>
  [...new Set(names)].sort().join('; ') || null

export const findGroup = (groups: readonly KnownGroup[], name: string): KnownGroup | undefined =>
  groups.find((one) => [one.name, one.listedAs].some((own) => own?.toLowerCase() === name.toLowerCase()))

/**
 * Returns a function that spells a row's groups as the association does, and adds those that the list cannot know: the
 * member's groups that were made by hand, and that no row names.
 */
export function regrouping(
  known: readonly KnownGroup[],
  list: readonly Listed[],
): (listed: Listed, before?: string | null) => Listed {
  const spellings = new Map<string, string>()
  for (const name of namedGroups(list))
    if (!spellings.has(name.toLowerCase()))
      spellings.set(name.toLowerCase(), findGroup(known, name)?.name ?? name)
  const governed = new Set([
    ...spellings.values(),
    ...known.flatMap(({ name, listedAs }) => (listedAs ? name : [])),
  ])
  return (listed, before = null) => {
    if (listed.groups === undefined) return listed
    const named = groupsIn(listed.groups).map((name) => spellings.get(name.toLowerCase()) ?? name)
    const groups = groupsText([...named, ...groupsIn(before).filter((name) => !governed.has(name))])
    return { ...listed, groups: groups === groupsText(groupsIn(before)) ? before : groups }
  }
}
