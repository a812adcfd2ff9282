// Gives each pasted line a place. Items are made of these lines alone, so a preview of them hides nothing.

import { kindOf } from '../../../voting/item-kinds.ts'
import { maxLevels } from '../tree.ts'
import type { Invitation } from './invitation.ts'
import { type Invited, itemOf, unwrapped } from './items.ts'
import { beginsWithLabel, namesMover } from './labels.ts'
import { type Line, lineBreak, linesOf, shown } from './lines.ts'
import { isWrapped } from './lists.ts'
import { isUnfinished } from './words.ts'

/** The level of an item, or the text of the item above, or left out. */
export type Place = number | 'text' | 'out'

/** A line, joined with those up to `end` if it was wrapped. As an item it has `title` and `text`; otherwise it is `written`. */
export type PlacedLine = Readonly<{
  line: number
  end: number
  place: Place
  written: string
  title: string
  text: string
  /** Such as "3", "3.1" or "3a". */
  number: string | null
  hasMarker: boolean
}>

/** Such as "2.1", "2.1.3", "2 a)" or "TOP 2a". */
const partNumber = /^\D{0,20}(\d+(?:(?:\.\d+)+|\.? ?[a-z](?=[.):\s])))[.):]?\s*/

const partNumberOf = ({ marker }: Line): string | null =>
  (marker?.style === 'part' && partNumber.exec(marker.rest)?.[1]) || null

/** Entries of one level have the same look. */
export function lookOf(line: Line): string {
  if (line.level > 0) return `heading ${line.level}`
  if (line.marker?.style !== 'part') return line.marker?.style ?? 'plain'
  return `part ${partNumberOf(line)?.match(/\.\d/g)?.length ?? 0}`
}

/** "50 years" and "§ 5" begin a text, unless the items are numbered like that. */
export const isBareNumber = ({ marker }: Line): boolean => marker?.style === '1' || marker?.style === '§'

function titleOf(line: Line, mainStyle?: string): string {
  const { marker, text } = line
  if (!marker || (isBareNumber(line) && marker.style !== mainStyle)) return text
  return (marker.style === 'part' ? marker.rest.replace(partNumber, '') : marker.rest) || text
}

export function placed(head: Line, wrapped: readonly Line[], place: Place, mainStyle?: string): PlacedLine {
  const whole = unwrapped([titleOf(head, mainStyle), ...wrapped.map(({ text }) => text)])
  const { title, text } = itemOf(head, whole, [], null)
  const isCounted = head.marker?.isArabic && head.marker.style === mainStyle
  return {
    line: head.number,
    end: (wrapped.at(-1) ?? head).number,
    place,
    written: [head, ...wrapped].map(shown).join('\n'),
    title,
    text,
    number: isCounted ? String(head.marker?.value) : partNumberOf(head),
    hasMarker: head.marker !== null,
  }
}

/** `main` is the number of its main item. `isVotedOn`: it is a motion or an election, or stands under one. */
type Parent = Readonly<{
  head: Line
  level: number
  main: number | null
  isVotedOn: boolean
  /** Its own line gives it a text, as with a link or a title that is cut. */
  hasText: boolean
  isForScript: boolean
}>

const namesVote = (title: string): boolean => ['motion', 'election'].includes(kindOf(title))

/** "12.50 for juniors" is no sub-item of item 2. */
export function isAmount(line: Line, main: number | null): boolean {
  const number = partNumberOf(line) ?? ''
  return /\.\d\d$/.test(number) && Number.parseInt(number, 10) !== main
}

/** A Swedish motion's clauses begin with a small "att", which is then no sign of a wrapped line. */
const beginsClause = (before: Line, line: Line): boolean =>
  line.text.startsWith('att ') && !isWrapped(before, { ...line, text: `A${line.text.slice(1)}` })

const sentenceStart =
  /^(?:Th(?:e|is|at)|We|It|Der|Die|Das|Wir|Es|Les?|La|Nous|El|Los|Se|De[nt]|Vi|Styrelsen) |^\p{Lu}[^:]{1,30}:/u

/** Whether a line's first words show that it is not the rest of a long line before it. */
export function beginsAnew(before: Line, line: Line): boolean {
  if (beginsWithLabel(line.text) || beginsClause(before, line)) return true
  return !isUnfinished(before.text) && (sentenceStart.test(line.text) || namesMover(line.text))
}

/** On a page, a line that begins a wording, such as "Motion: …", is never the rest of a long title. */
function restOfTitle(head: Line, wrapped: readonly Line[], isForScript: boolean): readonly Line[] {
  if (isForScript) return wrapped
  const end = wrapped.findIndex((line, at) => beginsAnew(wrapped[at - 1] ?? head, line))
  return end === -1 ? wrapped : wrapped.slice(0, end)
}

/** Under a motion or an election, bullets are its terms or its candidates. */
function beginsSubItems(line: Line, { head, level, main, isVotedOn, hasText, isForScript }: Parent): boolean {
  const { marker } = line
  if (level >= maxLevels || (hasText && isForScript)) return false
  if (line.level > 0) return true
  if (marker?.style === 'part') return isForScript || !isAmount(line, main)
  if (marker && marker.value !== null) return (marker.value === 1 || isForScript) && !isBareNumber(line)
  if (isVotedOn && !isForScript) return false
  if (marker) return true
  return !head.marker && head.level === 0 && line.indent > head.indent + 1 && !line.text.endsWith('.')
}

/** The lines under an item. A list that a sentence leads to is part of its text. */
function placeBody(body: readonly Line[], parent: Parent): PlacedLine[] {
  const filled = body.filter(({ text }) => text !== '')
  const [first] = filled
  if (!first || !beginsSubItems(first, parent)) return filled.map((line) => placed(line, [], 'text'))
  const starts = body.flatMap((line, at) =>
    line.text !== '' && lookOf(line) === lookOf(first) && line.indent <= first.indent + 1 ? [at] : [],
  )
  return starts.flatMap((start, n) => {
    const [head = first, ...below] = body.slice(start, starts[n + 1])
    const end = below.findIndex((line, at) => !isWrapped(below[at - 1] ?? head, line))
    const wrapped = restOfTitle(head, end === -1 ? below : below.slice(0, end), parent.isForScript)
    const part = partNumberOf(head)
    const main = part === null || parent.main === null ? parent.main : Number.parseInt(part, 10)
    // "3a" is no part of item 2, even if no line has the 3.
    const level = main === parent.main || parent.isForScript ? parent.level + 1 : 1
    const entry = placed(head, wrapped, level)
    const isVotedOn = namesVote(entry.title) || (level > 1 && parent.isVotedOn)
    return [
      entry,
      ...placeBody(below.slice(wrapped.length), {
        ...parent,
        head,
        level,
        main,
        isVotedOn,
        hasText: entry.text !== '',
      }),
    ]
  })
}

function placeItem(
  item: Invited,
  level: number,
  head: Line,
  below: readonly Line[],
  isForScript: boolean,
): PlacedLine[] {
  const { titleEnd, number: main } = item
  const inTitle = below.filter(({ number }) => number <= titleEnd)
  const wrapped = head.marker?.rest ? restOfTitle(head, inTitle, isForScript) : inTitle
  // A heading between the entries of a list names a section, and belongs to no item.
  const body = below.slice(wrapped.length).filter((line) => line.level === 0 || head.level > 0)
  const entry = placed(head, wrapped, level, head.marker?.style)
  const hasText = entry.text !== ''
  const { title } = wrapped.length < inTitle.length ? entry : item
  return [
    { ...entry, title, number: main === null ? null : String(main) },
    ...placeBody(body, { head, level, main, isVotedOn: namesVote(title), hasText, isForScript }),
  ]
}

/** Every line of a text that has a letter or a digit, in their order. With `isForScript` every list under an item gives its sub-items. */
export function outlineOf(
  text: string,
  { items, from, to }: Invitation,
  { isForScript = false } = {},
): PlacedLine[] {
  const lines = linesOf(text)
  let headings: number[] = []
  const taken = items.flatMap((item, at) => {
    const [head, ...below] = lines.slice(item.line - 1, (items[at + 1]?.line ?? to + 1) - 1)
    if (!head) return []
    headings = [...headings.filter((level) => level < head.level), head.level]
    return placeItem(item, Math.min(headings.length, maxLevels), head, below, isForScript)
  })
  const used = new Set(taken.flatMap(({ line, end }) => lines.slice(line - 1, end)))
  const sources = text.split(lineBreak)
  const leftOut = lines.flatMap((line, at) => {
    const source = sources[at]?.trim() ?? ''
    if (used.has(line) || !/[\p{L}\p{N}]/u.test(source)) return []
    // Comments and the feet of pages were read as empty lines.
    const restored = line.text === '' ? { ...line, raw: source, text: source } : line
    return placed(restored, [], 'out', lines[from - 1]?.marker?.style)
  })
  return [...taken, ...leftOut].sort((one, other) => one.line - other.line)
}
