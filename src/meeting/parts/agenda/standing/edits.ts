import { diffArrays } from 'diff'

/** A stretch of a text that stays, and the change that follows it. */
export type Piece = { kept: string; struck: string; added: string }

/** Comparing texts that share little takes long, and their few common words would tell a reader nothing. */
const maxEditLength = 600

/** A number such as 1,200.50 is one word, so that a changed amount is shown whole. */
const wordsOf = (text: string): string[] =>
  text.match(/(?:\p{N}[.,](?=\p{N})|[\p{L}\p{M}\p{N}])+|\s+|[^]/gu) ?? []

/** How `before` becomes `after`. Changes with only a space between them are one. */
export function piecesOf(before: string, after: string): Piece[] {
  const parts = diffArrays(wordsOf(before), wordsOf(after), { maxEditLength })
  if (!parts) return [{ kept: '', struck: before, added: after }]
  let piece: Piece = { kept: '', struck: '', added: '' }
  const pieces = [piece]
  for (const [at, { value, added, removed }] of parts.entries()) {
    const text = value.join('')
    const isGap = text === ' ' && at > 0 && at < parts.length - 1
    if (removed || (isGap && !added)) piece.struck += text
    if (added || (isGap && !removed)) piece.added += text
    if (added || removed || isGap) continue
    if (at === 0) piece.kept = text
    else pieces.push((piece = { kept: text, struck: '', added: '' }))
  }
  return pieces
}
