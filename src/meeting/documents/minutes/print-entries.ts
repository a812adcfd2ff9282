import type { MinutesItem } from '../../minutes/facts.ts'
import type { Block } from './block.ts'
import type { Entry } from './entries.ts'

type EntryPrinter = Readonly<{
  blocksOf: (entry: Entry) => Block[]
  /** The heading that leads back to an item, or away from all items. */
  back: (item: MinutesItem | undefined) => Block[]
  /** The item under whose heading an item is printed, if that is not its own. */
  headedBy?: (item: MinutesItem) => MinutesItem
}>

/** Prints entries so that none stands under the heading of another item. */
export function printEntries(entries: readonly Entry[], { blocksOf, back, headedBy }: EntryPrinter): Block[] {
  let current: MinutesItem | 'break' | undefined
  return entries.flatMap((entry) => {
    const blocks = blocksOf(entry)
    const { type, item } = entry
    if (type === 'break') current = 'break'
    const needsNoHeading =
      ['task', 'break', 'substitution'].includes(type) || (type === 'note' && (!item || item.isTask))
    if (blocks.length === 0 || needsNoHeading) return blocks
    const above = item && (headedBy?.(item) ?? item)
    const isPlaced = above === current || (type === 'opening' && above === item)
    current = above
    return isPlaced ? blocks : [...back(above), ...blocks]
  })
}
