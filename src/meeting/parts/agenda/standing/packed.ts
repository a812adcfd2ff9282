// An agenda whose amendments are edits of texts that it has once.

import type { AgendaData, ItemNews } from '../data.ts'
import { runsOf } from './comparison.ts'
import { type Edit, editsOf } from './edits.ts'
import { remembered } from './remembered.ts'

/** Each ends with its line break, the last one too. */
const linesOf = (text: string): string[] => text.split('\n').map((line) => `${line}\n`)

/** Like `editsOf`, for texts that end with a further line break. It compares the words of changed lines only. */
export const editsByLine = /* @__PURE__ */ remembered((original, text): readonly Edit[] => {
  const [before, after] = [linesOf(original), linesOf(text)]
  const offsets = [0]
  for (const line of before) offsets.push((offsets.at(-1) ?? 0) + line.length)
  return runsOf(before, after).flatMap(({ from, to, start, end }) => {
    const at = offsets[from] ?? 0
    return editsOf(before.slice(from, to).join(''), after.slice(start, end).join('')).map((edit) => ({
      ...edit,
      from: at + edit.from,
      to: at + edit.to,
    }))
  })
})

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
