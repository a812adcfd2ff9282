// Items within items. Pages and the minutes import this file, so it must import nothing server-only.

import { ancestorsOf, type TreeItem } from '../../voting/ancestors.ts'

export { ancestorsOf, type TreeItem }

/** An amendment is no level: a motion at the deepest one can still be amended. */
export const maxLevels = 3

export const isAmendment = ({ kind }: Pick<TreeItem, 'kind'>): boolean => kind === 'amendment'

/** The id of the motion that an item would change; null unless it is an amendment. */
export const amendedMotion = (item: TreeItem | undefined): number | null =>
  item && isAmendment(item) ? (item.parent ?? null) : null

/** The items directly under one, or with null the main items. Amendments and tasks are not among them. */
export const subItemsOf = <Item extends TreeItem>(items: readonly Item[], id: number | null): Item[] =>
  items.filter((item) => (item.parent ?? null) === id && !isAmendment(item) && !item.isTask)

/** A main item has level 1. */
export const levelOf = (items: readonly TreeItem[], item: TreeItem): number =>
  ancestorsOf(items, item).length + 1

/** All items under one, or with null all items, each followed by those under it. */
export const descendantsOf = <Item extends TreeItem>(items: readonly Item[], id: number | null): Item[] =>
  items
    .filter(({ parent = null }) => parent === id)
    .flatMap((item) => [item, ...descendantsOf(items, item.id)])

/** For a list with levels, the index of the entry that each stands under; -1 for a main item. */
export function parentIndexes(entries: readonly { level?: number }[]): number[] {
  const open: { level: number; index: number }[] = []
  return entries.map(({ level = 1 }, index) => {
    while ((open.at(-1)?.level ?? 0) >= level) open.pop()
    open.push({ level, index })
    return open.at(-2)?.index ?? -1
  })
}
