// An agenda whose amendments are edits of texts that it has once. Pages import this file, so it must import nothing server-only.

import type { AgendaData, ItemNews } from '../data.ts'
import { editsByLine, withEdits } from './passages.ts'

export function packed(data: AgendaData): AgendaData {
  const bases: string[] = []
  const items = data.items.map((item): ItemNews => {
    const { text, original, ...rest } = item
    if (item.kind !== 'amendment' || text === undefined || !original) return item
    if (!bases.includes(original)) bases.push(original)
    return { ...rest, change: { base: bases.indexOf(original), edits: editsByLine(original, text) } }
  })
  return bases.length > 0 ? { ...data, items, bases } : data
}

export const unpacked = ({ items, bases = [] }: AgendaData): ItemNews[] =>
  items.map(({ change, ...item }) => {
    const original = change && bases[change.base]
    return change && original ? { ...item, original, text: withEdits(original, change.edits) } : item
  })
