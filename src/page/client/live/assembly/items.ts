import type { AgendaData, DeskData, ItemData } from '../../../../meeting/parts/agenda/data.ts'
import { amendedMotion, isAmendment, levelOf, maxLevels } from '../../../../meeting/parts/agenda/tree.ts'

/** Only chairs and secretaries get notes and prepared questions. */
export type Item = ItemData & Partial<DeskData>

/** Applies an update of items or their order to the agenda. */
export function takeItems(known: readonly Item[], { items, order }: AgendaData): readonly Item[] {
  const all = new Map(known.map((item) => [item.id, item]))
  for (const item of items) all.set(item.id, { ...all.get(item.id), ...item } as Item)
  return (order ?? known.map(({ id }) => id)).flatMap((id) => all.get(id) ?? [])
}

export const carriedAmendments = (agenda: readonly Item[], motion: Item): Item[] =>
  agenda.filter((item) => amendedMotion(item) === motion.id && item.outcome?.verdict === 'carried')

/** The classes that indent an item in a list of these items. */
export const indentOf = (items: readonly Item[], item: Item): string =>
  ['', 'under'][levelOf(items, item) - 1] ?? 'under deep'

export const takesSubItems = (agenda: readonly Item[], item: Item): boolean =>
  !isAmendment(item) &&
  !item.isTask &&
  !item.proposed &&
  item.state !== 'withdrawn' &&
  levelOf(agenda, item) < maxLevels
