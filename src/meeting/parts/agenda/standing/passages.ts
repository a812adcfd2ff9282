// An amendment as the passages that it changes. Pages import this file, so it must import nothing server-only.

import { compare, isAddition, type Run, runsOf } from './comparison.ts'
import type { Place } from './data.ts'
import { markedPieces, type Piece } from './edits.ts'
import { hasNumbers, isParagraph, type NumberedText, numbersOf, paragraphsOf } from './paragraphs.ts'
import { placedIn } from './placing.ts'
import { remembered } from './remembered.ts'
import type { Amendment } from './since.ts'

/** `numbers` are those of the paragraphs of `original`. */
export type NumberedAmendment = Amendment & Readonly<{ numbers?: string | undefined }>

/** A motion as it stands, and the amendments that were `carried` to make it so. */
export type PresentMotion = NumberedText & Pick<Amendment, 'carried'>

/** `place` is null in a text without numbers. An addition `follows` a paragraph, unless a passage shows that already. */
export type Passage = Readonly<{
  place: Place | null
  pieces: readonly Piece[]
  follows?: Readonly<{ number: string; words: string }>
}>

/** So many characters stay on each side of a change. */
const usualContext = 200

/** Older minutes have no numbers, and keep the passages that a comparison of lines gives. */
const runsByLine = /* @__PURE__ */ remembered((original, text): Run[] => {
  const [before, after] = [original.split('\n'), text.split('\n')]
  const counted = (lines: string[], end: number): number => lines.slice(0, end).filter(isParagraph).length
  return runsOf(before, after).flatMap((run) => {
    const [from, to] = [counted(before, run.from), counted(before, run.to)]
    const [start, end] = [counted(after, run.start), counted(after, run.end)]
    if (to - from !== end - start) return { from, to, start, end }
    return Array.from({ length: to - from }, (_, n) => ({
      from: from + n,
      to: from + n + 1,
      start: start + n,
      end: start + n + 1,
    }))
  })
})

const stepsOf = ({ original = '', text, numbers }: NumberedAmendment): readonly Run[] =>
  numbers ? compare(original, text).changes : runsByLine(original, text)

export function placeOf({ from, to }: Run, numbers: readonly string[]): Place {
  const kind = to === 0 ? 'first' : from === to ? 'after' : from + 1 === to ? 'one' : 'several'
  return { kind, from: numbers[from] ?? '', to: numbers[to - 1] ?? '0' }
}

/** Empty in a text without numbers. */
export function placesOf(amendment: NumberedAmendment): Place[] {
  const base = { text: amendment.original ?? '', numbers: amendment.numbers }
  if (!hasNumbers(base)) return []
  const numbers = numbersOf(base)
  return stepsOf(amendment).map((step) => placeOf(step, numbers))
}

/** The numbers of the paragraphs that an amendment changes or strikes. */
export function numbersChangedBy(amendment: NumberedAmendment): string[] {
  const base = { text: amendment.original ?? '', numbers: amendment.numbers }
  if (!hasNumbers(base)) return []
  const numbers = numbersOf(base)
  return stepsOf(amendment).flatMap(({ from, to }) => numbers.slice(from, to))
}

const headOf = (words: string, context: number): string => words.slice(0, context).replace(/\s\S*$/, '')
const tailOf = (words: string, context: number): string => words.slice(-context).replace(/^\S*\s/, '')

function shortenedAround(pieces: readonly Piece[], context: number): Piece[] {
  return pieces.map((piece, n) => {
    const { kept, struck, added } = piece
    const [followsChange, leadsToChange] = [n > 0, struck + added !== '']
    if (kept.length <= context * (1 + Number(followsChange) + Number(leadsToChange))) return piece
    const head = followsChange ? `${headOf(kept, context)} ` : ''
    const tail = leadsToChange ? ` ${tailOf(kept, context)}` : ''
    return { ...piece, kept: `${head}…${tail}` }
  })
}

/** By the start of each of an amendment's changes, the paragraph of the present text that stays before it. */
function paragraphsBefore(
  amendment: Amendment,
  present: PresentMotion,
  context: number,
): Map<number, Passage['follows']> {
  const [paragraphs, numbers] = [paragraphsOf(present.text), numbersOf(present)]
  const placed = placedIn(present.text, { ...amendment, carried: present.carried ?? [] })
  return new Map(
    placed.flatMap(({ from, start }, n) => {
      const [number, whole] = [numbers[from - 1], paragraphs[from - 1]]
      if (!number || !whole || placed[n - 1]?.to === from) return []
      const words = whole.length > context * 2 ? `${headOf(whole, context * 2)} …` : whole
      return [[start, { number, words }] as const]
    }),
  )
}

/**
 * The changed paragraphs, with their struck and added words. Of a long paragraph only the `context` of each change is
 * kept. `present` is the text into which the amendment would go.
 */
export function passagesOf(
  amendment: NumberedAmendment,
  context = usualContext,
  present?: PresentMotion,
): Passage[] {
  const { original = '', text } = amendment
  const marked = (before: string, after: string): Piece[] =>
    shortenedAround(markedPieces(before, after), context)
  if (!hasNumbers({ text: original, numbers: amendment.numbers }))
    return [{ place: null, pieces: marked(original, text) }]
  const [before, after, places] = [paragraphsOf(original), paragraphsOf(text), placesOf(amendment)]
  const steps = stepsOf(amendment)
  const leads = present && steps.some(isAddition) ? paragraphsBefore(amendment, present, context) : undefined
  return steps.map((step, n) => {
    const follows = isAddition(step) && leads?.get(step.start)
    return {
      place: places[n] ?? null,
      pieces: marked(
        before.slice(step.from, step.to).join('\n'),
        after.slice(step.start, step.end).join('\n'),
      ),
      ...(follows && { follows }),
    }
  })
}

/** A whole text with its changes marked, as a change of the club rules needs it. */
export function oldAndNew(old: string, text: string): Passage {
  const [before, after] = [paragraphsOf(old), paragraphsOf(text)]
  const unchanged = (from: number, to?: number): Piece[][] =>
    before.slice(from, to).map((kept) => [{ kept, struck: '', added: '' }])
  const { steps } = compare(old, text)
  const lines = [
    ...steps.flatMap(({ from, to, start, end }, n) => [
      ...unchanged(steps[n - 1]?.to ?? 0, from),
      markedPieces(before.slice(from, to).join('\n'), after.slice(start, end).join('\n')),
    ]),
    ...unchanged(steps.at(-1)?.to ?? 0),
  ]
  const pieces = lines.flatMap((line, n) =>
    line.map((piece, k) => (n > 0 && k === 0 ? { ...piece, kept: `\n${piece.kept}` } : piece)),
  )
  return { place: null, pieces }
}

/** A place in no language: "¶ 3", "¶ 3–5", or "¶ 3+" for what is added after it. */
export const placeSign = ({ kind, from, to }: Place): string =>
  `¶ ${kind === 'one' ? from : kind === 'several' ? `${from}–${to}` : `${to}+`}`

/** A passage in no language: "¶ 3 It spends [30 → 45] a year." */
export function passageText({ place, pieces }: Passage): string {
  const marked = pieces.map(({ kept, struck, added }) => {
    if (struck && added) return `${kept}[${struck} → ${added}]`
    return struck ? `${kept}[− ${struck}]` : added ? `${kept}[+ ${added}]` : kept
  })
  return `${place ? `${placeSign(place)} ` : ''}${marked.join('')}`
}
