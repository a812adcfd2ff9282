// Says in a few words how two texts differ.

import { diffArrays } from 'diff'

export type Passage = Readonly<{ before: string; after: string }>

const context = 2
const maxWords = 12
/** The work grows with the square of the changed words. */
const maxEditLength = 200

const wordsIn = (text: string): string[] => text.split(/\s+/).filter(Boolean)

/** Where a passage begins and ends in each text. */
type Span = { before: [number, number]; after: [number, number] }

function spansOf(before: string[], after: string[]): Span[] {
  const changes = diffArrays(before, after, { maxEditLength })
  if (!changes) return [{ before: [0, before.length], after: [0, after.length] }]
  const spans: Span[] = []
  let was = 0
  let is = 0
  for (const { count, added, removed } of changes) {
    const last = spans.at(-1)
    const isNear = last !== undefined && was - last.before[1] <= 2 * context
    if ((added || removed) && !isNear) spans.push({ before: [was, was], after: [is, is] })
    if (!added) was += count
    if (!removed) is += count
    const span = spans.at(-1)
    if (!span || !(added || removed)) continue
    span.before[1] = was
    span.after[1] = is
  }
  return spans
}

function quoted(words: readonly string[], [from, to]: [number, number]): string {
  const start = Math.max(from - context, 0)
  const end = Math.min(to + context, start + maxWords, words.length)
  return `${start > 0 ? '…' : ''}${words.slice(start, end).join(' ')}${end < words.length ? '…' : ''}`
}

/** Each changed passage with the words around it. A long one is cut. */
export function changedPassages(change: Passage): Passage[] {
  const before = wordsIn(change.before)
  const after = wordsIn(change.after)
  return spansOf(before, after).map((span) => ({
    before: quoted(before, span.before),
    after: quoted(after, span.after),
  }))
}

/** Whether only spacing differs, or two neighbouring small letters of one word are swapped. Any other typo can change the meaning. */
export function isSlip(change: Passage): boolean {
  const before = wordsIn(change.before).join(' ')
  const after = wordsIn(change.after).join(' ')
  if (before === after) return true
  let at = 0
  while (before[at] === after[at]) at++
  const [one = '', other = ''] = before.slice(at, at + 2)
  return (
    /^\p{Ll}{2}$/u.test(one + other) && after === before.slice(0, at) + other + one + before.slice(at + 2)
  )
}
