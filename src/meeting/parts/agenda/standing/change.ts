// An amendment's change in a few words. Pages import this file, so it must import nothing server-only.

import type { Place } from './data.ts'
import { wordsOf } from './edits.ts'
import { keysOf } from './paragraphs.ts'
import { type NumberedAmendment, placesOf } from './passages.ts'
import { remembered } from './remembered.ts'

const maxQuoted = 40

export function quoted(words: readonly string[], max = maxQuoted): string {
  const letters = Array.from(words.join(' '))
  return (letters.length > max ? [...letters.slice(0, max - 1), '…'] : letters).join('')
}

/** Punctuation that ends both passages is no part of the change. */
function replacement(struck: string, added: string): string {
  const hasSameEnd =
    [struck, added].every((words) => /\S[.,;:!?]$/.test(words)) && struck.at(-1) === added.at(-1)
  return hasSameEnd ? `${struck.slice(0, -1)} → ${added.slice(0, -1)}` : `${struck} → ${added}`
}

/** A text's words, with a sign between its paragraphs: splitting one is a change too. */
const wordsByParagraph = (text: string): string[] => wordsOf(keysOf(text).join(' ¶ '))

/** The struck and the added words, from the first word that differs to the last. */
function differing(old: string[], edited: string[]): [string[], string[]] {
  const shorter = Math.min(old.length, edited.length)
  let [head, tail] = [0, 0]
  while (head < shorter && old[head] === edited[head]) head++
  while (head + tail < shorter && old.at(-1 - tail) === edited.at(-1 - tail)) tail++
  return [old.slice(head, old.length - tail), edited.slice(head, edited.length - tail)]
}

function quotedChange(sides: readonly string[][]): string | null {
  const [struck, added] = sides.map((words) => quoted(words))
  if (struck && added) return replacement(struck, added)
  return struck ? `− ${struck}` : added ? `+ ${added}` : null
}

const described = /* @__PURE__ */ remembered((before, after) => {
  const sides = differing(wordsByParagraph(before), wordsByParagraph(after))
  const isQuotedWhole = (words: string[]): boolean =>
    words.length > 0 && !words.includes('¶') && quoted(words) === words.join(' ')
  const inWords = quotedChange(differing(wordsOf(before), wordsOf(after)))
  const change = quotedChange(sides)
  return { change: change && (inWords ?? change), isShortReplacement: sides.every(isQuotedWhole) }
})

/** The change in no language: "120 → 110". Null if no reader would see one. */
export const changeOf = (before: string, after: string): string | null => described(before, after).change

/**
 * The paragraphs by which an amendment is named, with its mover. Null if it keeps its title: somebody has written that, or
 * it quotes one short replacement. Any other quotation would tell only a part of the change.
 */
export function namingPlaces(item: NumberedAmendment & { kind: string; title: string }): Place[] | null {
  const { kind, title, text, original } = item
  if (kind !== 'amendment' || original === undefined) return null
  const { change, isShortReplacement } = described(original, text)
  const isQuoting = change !== null && (title === change || title.endsWith(`: ${change}`))
  return isQuoting && !isShortReplacement ? placesOf(item) : null
}
