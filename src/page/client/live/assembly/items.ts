import type { AgendaData, DeskData, ItemData } from '../../../../meeting/parts/agenda/data.ts'

/** Only chairs and secretaries get notes and prepared questions. */
export type Item = ItemData & Partial<DeskData>

/** Applies an update of items or their order to the agenda. */
export function takeItems(known: readonly Item[], { items, order }: AgendaData): readonly Item[] {
  const all = new Map(known.map((item) => [item.id, item]))
  for (const item of items) all.set(item.id, { ...all.get(item.id), ...item } as Item)
  return (order ?? known.map(({ id }) => id)).flatMap((id) => all.get(id) ?? [])
}

export const carriedAmendments = (agenda: readonly Item[], motion: Item): Item[] =>
  agenda.filter(({ parent, outcome }) => parent === motion.id && outcome?.verdict === 'carried')
