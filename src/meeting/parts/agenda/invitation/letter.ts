import type { Invitation } from './invitation.ts'
import { linesOf, shown } from './lines.ts'
import { isAnnex, isGreeting, isLabel, isPostscript, isSignature, isTableHead } from './words.ts'

/** A longer line is a sentence, even if it begins with "Der Vorstand". */
const maxSigning = 60

export const signs = (line: string): boolean =>
  line.length <= maxSigning &&
  !/\p{Ll}{4}\.$/u.test(line) &&
  (isGreeting(line) || isSignature(line)) &&
  !isPostscript(line)

const joined = (lines: readonly string[]): string =>
  lines
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .trim()

/** Splits lines into the text, the signature, and what follows that. `from` is the first that may sign. */
function aroundSignature(lines: readonly string[], from: number): [string[], string[], string[]] {
  const start = lines.findIndex((line, at) => at >= from && signs(line))
  if (start === -1) return [[...lines], [], []]
  const end = lines.findIndex(
    (line, at) => at > start && (isPostscript(line) || isAnnex(line) || line.length > maxSigning * 2),
  )
  return [
    lines.slice(0, start),
    lines.slice(start, end === -1 ? undefined : end),
    end === -1 ? [] : lines.slice(end),
  ]
}

/** The convener's words around the agenda of an invitation. The letter's head, above the greeting, is left out. */
export function letterOf(
  text: string,
  { from, to }: Pick<Invitation, 'from' | 'to'>,
): Record<'opening' | 'closing' | 'signature', string> {
  const lines = linesOf(text).map((line) => (line.text === '' ? '' : shown(line)))
  const above = lines.slice(0, from - 1).filter((line) => !isLabel(line) && !isTableHead(line))
  const greeting = above.findIndex(isGreeting)
  const start = greeting === -1 ? above.findIndex((line) => line.length > maxSigning) : greeting
  // The agenda may be an annex of a letter that is signed already.
  const [opening, signedAbove, between] = aroundSignature(start === -1 ? [] : above.slice(start), 1)
  const below = lines.slice(to)
  const [closing, signature, rest] =
    signedAbove.length > 0 ? [between, signedAbove, below] : aroundSignature(below, 0)
  return {
    opening: joined(opening),
    closing: joined([...closing, '', ...rest]),
    signature: joined(signature),
  }
}
