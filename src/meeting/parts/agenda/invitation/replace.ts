// What an import that replaces the agenda keeps. The desk shows it beforehand.
import type { ItemData } from '../data.ts'
import { ancestorsOf, isAmendment, parentIndexes, subItemsOf } from '../tree.ts'

type Listed = { title: string; level?: number }

const keyOf = ({ title }: { title: string }): string => title.normalize('NFC').toLowerCase()

/** For each imported item, the item of the agenda that has its title, under the same item. */
export function pairUp<Item extends ItemData>(
  agenda: readonly Item[],
  imported: readonly Listed[],
): (Item | undefined)[] {
  const parents = parentIndexes(imported)
  const twins: (Item | undefined)[] = []
  for (const [at, item] of imported.entries()) {
    const above = parents[at] ?? -1
    const parent = above === -1 ? null : twins[above]?.id
    const siblings = parent === undefined ? [] : subItemsOf(agenda, parent)
    twins.push(siblings.find((one) => !one.proposed && keyOf(one) === keyOf(item) && !twins.includes(one)))
  }
  return twins
}

/**
 * The items that stay: those that are imported again with their amendments, and proposals that wait for the chair.
 * A list without levels says nothing about sub-items, so they stay with their main item.
 */
export function keptItems<Item extends ItemData>(
  agenda: readonly Item[],
  imported: readonly Listed[],
): Item[] {
  const twins = pairUp(agenda, imported)
  const isFlat = imported.every(({ level }) => level === undefined)
  const stays = (item: Item): boolean =>
    twins.includes(item) || item.proposed || isAmendment(item) || (isFlat && item.parent !== null)
  return agenda.filter((item) => [item, ...ancestorsOf(agenda, item)].every(stays))
}
