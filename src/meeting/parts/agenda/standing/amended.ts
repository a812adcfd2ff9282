import { piecesOf } from './edits.ts'

export type Edit = { from: number; to: number; added: string }

export function editsOf(before: string, after: string): Edit[] {
  let to = 0
  return piecesOf(before, after).flatMap(({ kept, struck, added }) => {
    const from = to + kept.length
    to = from + struck.length
    return struck === '' && added === '' ? [] : [{ from, to, added }]
  })
}

/**
 * A motion's text with an amendment worked in. The text may have changed since the amendment was moved. Null if both
 * changed the same words, or the amendment is no edited text: then a person has to word it.
 */
export function asAmended(
  current: string,
  { text, original }: { text: string; original?: string },
): string | null {
  if (original === undefined) return null
  if (original === current) return text
  const earlier = editsOf(original, current)
  const isMade = (edit: Edit): boolean =>
    earlier.some(({ from, to, added }) => from === edit.from && to === edit.to && added === edit.added)
  const edits = [...earlier, ...editsOf(original, text).filter((edit) => !isMade(edit))]
  let [merged, end] = ['', -1]
  for (const { from, to, added } of edits.sort((one, other) => one.from - other.from)) {
    if (from <= end) return null
    merged += original.slice(Math.max(end, 0), from) + added
    end = to
  }
  return merged + original.slice(Math.max(end, 0))
}
