// Reads what packed.ts has written. Every member's page imports this file, so it compares nothing.

import type { AgendaData, ItemNews } from '../data.ts'
import type { Edit } from './edits.ts'

/** Makes the text that `editsByLine` was given second. */
export function withEdits(original: string, edits: readonly Edit[]): string {
  const edited = edits.reduceRight(
    (text, { from, to, added }) => text.slice(0, from) + added + text.slice(to),
    `${original}\n`,
  )
  return edited.slice(0, -1)
}

export const unpacked = ({ items, bases = [] }: AgendaData): ItemNews[] =>
  items.map(({ change, ...item }) => {
    const original = change && bases[change.base]
    return change && original ? { ...item, original, text: withEdits(original, change.edits) } : item
  })
