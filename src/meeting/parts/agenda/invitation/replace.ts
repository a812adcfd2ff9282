// What an import that replaces the agenda keeps. The desk shows it beforehand.
import type { ItemData } from '../data.ts'

const keyOf = ({ title }: { title: string }): string => title.normalize('NFC').toLowerCase()

/** For each imported item, the item of the agenda that has its title. */
export function pairUp<Item extends ItemData>(
  agenda: readonly Item[],
  imported: readonly { title: string }[],
): (Item | undefined)[] {
  const free = agenda.filter(({ parent, proposed }) => parent === null && !proposed)
  return imported.map((item) => {
    const at = free.findIndex((one) => keyOf(one) === keyOf(item))
    return at === -1 ? undefined : free.splice(at, 1)[0]
  })
}

/** Whether an item stays: it is among `twins`, amends one of them, or is a proposal that waits for the chair. */
export const isKept = (
  { id, parent, proposed }: ItemData,
  twins: readonly (ItemData | undefined)[],
): boolean => (proposed && parent === null) || twins.some((twin) => twin?.id === (parent ?? id))
