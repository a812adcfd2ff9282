// An amendment's change in a few words. Pages import this file, so it must import nothing server-only.

import { wordsOf } from './edits.ts'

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

/** The change in no language, from the first word that differs to the last: "120 → 110". Null if none does. */
export function changeOf(before: string, after: string): string | null {
  const [old, edited] = [wordsOf(before), wordsOf(after)]
  const shorter = Math.min(old.length, edited.length)
  let [head, tail] = [0, 0]
  while (head < shorter && old[head] === edited[head]) head++
  while (head + tail < shorter && old.at(-1 - tail) === edited.at(-1 - tail)) tail++
  const [struck, added] = [old, edited].map((words) => quoted(words.slice(head, words.length - tail)))
  if (struck && added) return replacement(struck, added)
  return struck ? `− ${struck}` : added ? `+ ${added}` : null
}
