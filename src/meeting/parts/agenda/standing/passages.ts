// An amendment as the passages that it changes. Pages import this file, so it must import nothing server-only.

import { diffArrays } from 'diff'
import { type Edit, editsOf } from './amended.ts'
import { type Piece, piecesOf } from './edits.ts'

/** The paragraphs `from` to `to` of a long text. For new ones `to` is the paragraph before them, and `from` the next. */
export type Place = Readonly<{ from: number; to: number }>

/** `place` is null in a text without numbers. */
export type Passage = Readonly<{ place: Place | null; pieces: Piece[] }>

/** Lines that were replaced. `at` is their offset, and `number` that of their first paragraph. */
type Run = { at: number; number: number; struck: string; added: string }

const leastNumbered = { paragraphs: 3, characters: 400 }

/** So many characters stay on each side of a change. */
const usualContext = 200

const isParagraph = (line: string): boolean => line.trim() !== ''

export const paragraphsOf = (text: string): string[] => text.split('\n').filter(isParagraph)

/** Whether its paragraphs have numbers. They stand in the margin, and are no part of the text. */
export const isNumbered = (text: string): boolean =>
  text.length >= leastNumbered.characters && paragraphsOf(text).length >= leastNumbered.paragraphs

/** Each ends with its line break, the last one too. */
const linesOf = (text: string): string[] => text.split('\n').map((line) => `${line}\n`)

function runsOf(before: string, after: string): Run[] {
  const runs: Run[] = []
  let [at, number] = [0, 1]
  let run: Run | null = null
  for (const { value, added, removed } of diffArrays(linesOf(before), linesOf(after))) {
    const text = value.join('')
    if (!added && !removed) run = null
    else if (!run) runs.push((run = { at, number, struck: '', added: '' }))
    if (run) run[added ? 'added' : 'struck'] += text
    if (added) continue
    at += text.length
    number += value.filter(isParagraph).length
  }
  return runs
}

/** Like `editsOf`, for texts that end with a further line break. It compares the words of changed lines only. */
export const editsByLine = (before: string, after: string): Edit[] =>
  runsOf(before, after).flatMap(({ at, struck, added }) =>
    editsOf(struck, added).map((edit) => ({ ...edit, from: at + edit.from, to: at + edit.to })),
  )

/** Makes the text that `editsByLine` was given as `after`. */
export function withEdits(before: string, edits: readonly Edit[]): string {
  const edited = edits.reduceRight(
    (text, { from, to, added }) => text.slice(0, from) + added + text.slice(to),
    `${before}\n`,
  )
  return edited.slice(0, -1)
}

function shortenedAround(pieces: readonly Piece[], context: number): Piece[] {
  return pieces.map((piece, n) => {
    const { kept, struck, added } = piece
    const [followsChange, leadsToChange] = [n > 0, struck + added !== '']
    if (kept.length <= context * (1 + Number(followsChange) + Number(leadsToChange))) return piece
    const head = followsChange ? `${kept.slice(0, context).replace(/\s\S*$/, '')} ` : ''
    const tail = leadsToChange ? ` ${kept.slice(-context).replace(/^\S*\s/, '')}` : ''
    return { ...piece, kept: `${head}…${tail}` }
  })
}

function passagesIn({ number, ...run }: Run): Passage[] {
  const [struck, added] = [paragraphsOf(run.struck), paragraphsOf(run.added)]
  if (struck.length === added.length)
    return struck.map((paragraph, n) => ({
      place: { from: number + n, to: number + n },
      pieces: piecesOf(paragraph, added[n] ?? ''),
    }))
  const place = { from: number, to: number + struck.length - 1 }
  return [{ place, pieces: piecesOf(struck.join('\n'), added.join('\n')) }]
}

/** The changed paragraphs, with their struck and added words. Of a long paragraph only the `context` of each change is kept. */
export function passagesOf(before: string, after: string, context = usualContext): Passage[] {
  const passages = isNumbered(before)
    ? runsOf(before, after).flatMap(passagesIn)
    : [{ place: null, pieces: piecesOf(before, after) }]
  return passages.map(({ place, pieces }) => ({ place, pieces: shortenedAround(pieces, context) }))
}

/** The places by which the motion book names an amendment's `passages` in the present text. Empty if they do not pair. */
export function placesAsMoved(
  passages: readonly Passage[],
  { original = '', text }: Readonly<{ original?: string | undefined; text: string }>,
): (Place | null)[] {
  const places = passagesOf(original, text).map(({ place }) => place)
  return places.length === passages.length ? places : []
}

/** For the texts that name a place. */
export function placeValues({ from, to }: Place): Record<string, string | number> {
  const kind = from === to ? 'one' : from < to ? 'several' : to === 0 ? 'first' : 'after'
  return { kind, from, to }
}

/** A passage in no language: "¶ 3 It spends [30 → 45] a year." */
export function passageText({ place, pieces }: Passage): string {
  const marked = pieces.map(({ kept, struck, added }) => {
    if (struck && added) return `${kept}[${struck} → ${added}]`
    return struck ? `${kept}[− ${struck}]` : added ? `${kept}[+ ${added}]` : kept
  })
  return `${place ? `¶ ${Math.min(place.from, place.to + 1)} ` : ''}${marked.join('')}`
}

/** The offsets of the lines of `after` from the first changed one to the last. */
export function changedLinesIn(before: string, after: string): { from: number; to: number } {
  const runs = runsOf(before, after)
  const last = runs.at(-1)
  const rest = last ? before.length - last.at - last.struck.length + 1 : 0
  const from = runs[0]?.at ?? 0
  return { from, to: Math.max(from, after.length - rest) }
}
