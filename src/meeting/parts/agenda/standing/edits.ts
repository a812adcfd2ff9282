import { diffArrays } from 'diff'
import { asRead } from './paragraphs.ts'
import { remembered } from './remembered.ts'

/** A stretch of a text that stays, and the change that follows it. */
export type Piece = { kept: string; struck: string; added: string }

/** Comparing texts that share little takes long, and their few common words would tell a reader nothing. */
const maxEditLength = 600

/** A digit and the space that sets off the thousands after it, as in 1 200. */
const thousands = String.raw`\d[^\S\n\t](?=\d{3}(?!\d))`
const token = new RegExp(String.raw`(?:${thousands}|\p{N}[.,](?=\p{N})|[\p{L}\p{M}\p{N}])+|\s+|[^]`, 'gu')

/** Words, signs and spaces. A number such as 1,200.50 or 1 200 is one word, so that a changed amount is shown whole. */
export const tokensOf = (text: string): string[] => text.match(token) ?? []

/** What stands between spaces, except for those within a number. */
export const wordsOf = (text: string): string[] =>
  (text.match(new RegExp(`(?:${thousands}|\\S)+`, 'g')) ?? []).map((word) => word.replace(/\s/g, ' '))

/** How `before` becomes `after`. Changes with only a space between them are one. Words with the same `keyOf` are the same. */
export function piecesOf(before: string, after: string, keyOf = (word: string): string => word): Piece[] {
  const [old, edited] = [tokensOf(before), tokensOf(after)]
  const parts = diffArrays(old.map(keyOf), edited.map(keyOf), { maxEditLength })
  if (!parts) return [{ kept: '', struck: before, added: after }]
  let piece: Piece = { kept: '', struck: '', added: '' }
  const pieces = [piece]
  let [inOld, inEdited] = [0, 0]
  for (const [at, { count, added, removed }] of parts.entries()) {
    const text = (removed ? old.slice(inOld, inOld + count) : edited.slice(inEdited, inEdited + count)).join(
      '',
    )
    if (!added) inOld += count
    if (!removed) inEdited += count
    const isGap = text === ' ' && at > 0 && at < parts.length - 1
    if (removed || (isGap && !added)) piece.struck += text
    if (added || (isGap && !removed)) piece.added += text
    if (added || removed || isGap) continue
    if (at === 0) piece.kept = text
    else pieces.push((piece = { kept: text, struck: '', added: '' }))
  }
  return pieces
}

const isBlank = (words: string): boolean => words !== '' && words.trim() === ''

/** The pieces that a reader is shown. Nobody sees a mark on a space, so that takes in the words beside it. */
export const markedPieces = /* @__PURE__ */ remembered((before, after): readonly Piece[] => {
  const pieces = piecesOf(before, after, asRead)
  for (const [n, piece] of pieces.entries()) {
    if (!isBlank(piece.struck) && !isBlank(piece.added)) continue
    const next = pieces[n + 1]
    const head = piece.kept.split(/\s/).at(-1) ?? ''
    const tail = next?.kept.match(/^\S*/)?.[0] ?? ''
    piece.kept = piece.kept.slice(0, piece.kept.length - head.length)
    piece.struck = head + piece.struck + tail
    piece.added = head + piece.added + tail
    if (next) next.kept = next.kept.slice(tail.length)
  }
  return pieces
})

export type Edit = { from: number; to: number; added: string }

export function editsOf(before: string, after: string): Edit[] {
  let to = 0
  return piecesOf(before, after).flatMap(({ kept, struck, added }) => {
    const from = to + kept.length
    to = from + struck.length
    return struck === '' && added === '' ? [] : [{ from, to, added }]
  })
}

/** Whether two wordings of a text have changed it at the same place. */
export function changeSameWords(original: string, one: string, other: string): boolean {
  const edits = editsOf(original, one)
  return editsOf(original, other).some(({ from, to }) =>
    edits.some((edit) => from <= edit.to && edit.from <= to),
  )
}
