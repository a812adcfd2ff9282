// Pages and the minutes import this file, so it must import nothing server-only.

export type TreeItem = { id: number; kind: string; parent?: number | null; isTask?: true }

/** The items above one, nearest first. In a circle, it ends once it has gone round. */
export function ancestorsOf<Item extends TreeItem>(
  items: readonly Item[],
  item: TreeItem | undefined,
): Item[] {
  const parentOf = (child: TreeItem | undefined): Item | undefined =>
    child?.parent ? items.find(({ id }) => id === child.parent) : undefined
  const ancestors: Item[] = []
  for (let above = parentOf(item); above && !ancestors.includes(above); above = parentOf(above))
    ancestors.push(above)
  return ancestors
}
