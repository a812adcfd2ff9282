// Says in a few words how two texts differ.

import { diffArrays } from 'diff'
import { wordsOf } from '../parts/agenda/standing/edits.ts'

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

/** Takes in the words around a passage until it stands only once in the text. An addition at the end needs none. */
function located(before: string[], after: string[], span: Span): Passage {
  const text = ` ${before.join(' ')} `
  for (let margin = 0; ; margin = margin * 2 || 1) {
    const [from, to] = span.before
    const widened = (words: string[]): string =>
      [...before.slice(Math.max(from - margin, 0), from), ...words, ...before.slice(to, to + margin)].join(
        ' ',
      )
    const old = widened(before.slice(from, to))
    const bare = ` ${old.replace(/[.,;]$/, '')}`
    const isUnique = old !== '' && text.indexOf(bare) === text.lastIndexOf(bare)
    if (isUnique || from === before.length || margin >= maxWords)
      return { before: old, after: widened(after.slice(...span.after)) }
  }
}

/** Each changed passage in full, without a closing sign that stays. */
export function replacementsIn(change: Passage): Passage[] {
  const was = wordsOf(change.before)
  const is = wordsOf(change.after)
  return spansOf(was, is).map((span) => {
    const { before, after } = located(was, is, span)
    const keepsSign = /.[.,;]$/.test(before) && after.length > 1 && before.at(-1) === after.at(-1)
    return keepsSign ? { before: before.slice(0, -1), after: after.slice(0, -1) } : { before, after }
  })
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
