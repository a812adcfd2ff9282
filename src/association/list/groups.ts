// A member's groups are one text, such as "Board; Youth".
import { groupLimits } from '../../secretariat/group-data.ts'
import { cleaned, isError, isNothing } from './cells.ts'
import type { Note } from './remark.ts'
import type { Entry, Layout, Listed, Sheet } from './types.ts'
import { isNo, isYes } from './words.ts'

/** `listedAs` is set for a group that an import has made. It is the name in that list, which outlasts a renaming. */
export type KnownGroup = Readonly<{ id: number; name: string; listedAs: string | null }>

export const groupsIn = (text: string | null | undefined): string[] =>
  text?.split(/[,;|]/).flatMap((name) => name.trim() || []) ?? []

export const groupsText = (names: readonly string[]): string | null =>
  [...new Set(names)].sort().join('; ') || null

export const findGroup = (groups: readonly KnownGroup[], name: string): KnownGroup | undefined =>
  groups.find((one) => [one.name, one.listedAs].some((own) => own?.toLowerCase() === name.toLowerCase()))

/** Returns the reader of a row's groups. A cell names groups, or says yes or no to the one in its heading. */
export function groupsOf(
  entries: readonly Entry[],
  { rows, isOwn }: Sheet,
  { header, columns }: Layout,
  note: Note,
): (entry: Entry) => string | null | undefined {
  const headings = columns.flatMap((role, at) => (role === 'groups' ? cleaned(rows[header ?? -1]?.[at]) : []))
  if (headings.length === 0) return () => undefined
  const isTick = (cell = ''): boolean => isYes(cell) || isNo(cell) || isNothing(cell)
  const areTicks = headings.map(
    (_, at) => !isOwn && entries.every(({ cells }) => isTick(cells('groups')[at])),
  )
  const namesOf = ({ cells }: Entry): string[] =>
    cells('groups').flatMap((cell, at) =>
      groupsIn(areTicks[at] ? (isYes(cell) ? headings[at] : '') : !isOwn && isNothing(cell) ? '' : cell),
    )
  const areTooMany = new Set(entries.flatMap(namesOf)).size > groupLimits.groups - (isOwn ? 0 : 1)
  return (entry) => {
    const names = namesOf(entry)
    if (!areTooMany && !names.some((name) => name.length > groupLimits.name || isError(name)))
      return groupsText(names)
    note('badGroups', entry.row)
    return undefined
  }
}

/**
 * Returns a function that spells a row's groups as the association does, and adds those that the list cannot know: the
 * member's groups that were made by hand, and that no row names.
 */
export function regrouping(
  known: readonly KnownGroup[],
  list: readonly Listed[],
): (listed: Listed, before?: string | null) => Listed {
  const spellings = new Map<string, string>()
  for (const name of list.flatMap(({ groups }) => groupsIn(groups)))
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
