import { diffArrays } from 'diff'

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

/** How `before` becomes `after`. Changes with only a space between them are one. */
export function piecesOf(before: string, after: string): Piece[] {
  const parts = diffArrays(tokensOf(before), tokensOf(after), { maxEditLength })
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
