// Which pasted lines begin an item: as they were read, and as somebody has ticked them.

import type { Invitation } from '../../../../meeting/parts/agenda/invitation/invitation.ts'
import { isNumberedMotion } from '../../../../meeting/parts/agenda/invitation/labels.ts'
import { type Line, lineOf, linesOf } from '../../../../meeting/parts/agenda/invitation/lines.ts'
import { isWrapped } from '../../../../meeting/parts/agenda/invitation/lists.ts'
import {
  beginsAnew,
  isBareNumber,
  lookOf,
  outlineOf,
  type Place,
  placed,
  type PlacedLine,
} from '../../../../meeting/parts/agenda/invitation/outline.ts'
import { isLabel } from '../../../../meeting/parts/agenda/invitation/words.ts'
import { maxLevels } from '../../../../meeting/parts/agenda/tree.ts'
import { goesOn, withLastText } from './pasted-end.ts'
import { furtherItems, linesAtGaps } from './pasted-further.ts'
import type { Corrections } from './pasted-items.ts'
import { isItem, type PastedLine, placeLines } from './pasted-lines.ts'

/** One line of the text, even if it was read as the rest of the line before it. */
export type Row = Readonly<{
  key: string
  source: Line
  /** Null unless it was read as an item. */
  level: number | null
  /** Set if a person has to say whether it begins an item. */
  isDoubtful: boolean
}>

/** `rows` are by the numbers of their lines. `isRead`: an agenda was found. */
export type Outline = Readonly<{
  lines: readonly PlacedLine[]
  rows: ReadonlyMap<number, Row>
  isRead: boolean
}>

/** Makes keys that stay the same while other lines are typed. */
function keyMaker(): (words: string) => string {
  const times = new Map<string, number>()
  return (words) => {
    times.set(words, (times.get(words) ?? 0) + 1)
    return `${times.get(words)} ${words}`
  }
}

function keyed(lines: readonly PlacedLine[]): PastedLine[] {
  const keyOf = keyMaker()
  return lines.map((line) => ({ ...line, key: keyOf(line.title) }))
}

/** Without an invitation, no line begins an item yet. Null if there are more than `maxLines` rows. */
export function pastedOutline(
  text: string,
  invitation: Invitation | null,
  maxLines = Infinity,
): Outline | null {
  const lines = withLastText(outlineOf(text, invitation ?? { items: [], from: 1, to: 0, leftOut: 0 }))
  const sources = linesOf(text)
  const sourcesOf = ({ line, end, written }: PlacedLine): Line[] => {
    const own = sources.slice(line - 1, end).filter((source) => source.text !== '')
    // The foot of a page was read as an empty line.
    return own.length > 0 ? own : [lineOf(written, line)]
  }
  if (lines.flatMap(sourcesOf).length > maxLines) return null
  const arranged = placeLines(keyed(lines), () => ({}))
  const further = [...furtherItems(lines, arranged, sources), ...linesAtGaps(lines, sources)]
  const keyOf = keyMaker()
  const rows = lines.flatMap((line, at) => {
    const level = [arranged[at], line].find(isItem)?.place ?? null
    return sourcesOf(line).map((source, part) => ({
      key: `line ${keyOf(source.text)}`,
      source,
      level: part === 0 ? level : null,
      isDoubtful: !invitation || further.includes(source),
    }))
  })
  return { lines, rows: new Map(rows.map((row) => [row.source.number, row])), isRead: invitation !== null }
}

const rowsOf = ({ rows }: Outline, { line, end }: PlacedLine): Row[] =>
  Array.from({ length: end - line + 1 }, (_, at) => rows.get(line + at) ?? []).flat()

/** A line that its ticks have changed comes apart into its rows. Each that begins an item is a `head`. */
function splitByTicks(outline: Outline, corrections: Corrections): { line: PlacedLine; head?: Line }[] {
  return outline.lines.flatMap((line) => {
    const rows = rowsOf(outline, line)
    const places = rows.map(({ key }, at): Place => {
      const begins = corrections[key]?.begins
      if (at === 0 && isItem(line)) return begins === false ? 'text' : line.place
      return begins || (at === 0 ? line.place : 'text')
    })
    if (places.every((place, at) => place === (at === 0 ? line.place : 'text'))) return { line }
    return rows.map(({ source }, at) => {
      const part = placed(source, [], places[at] ?? 'text')
      return isItem(part) ? { line: part, head: source } : { line: part }
    })
  })
}

/** An item with the lines of `below` that its title runs on in. */
function wholeItem({ rows }: Outline, head: Line, place: Place, below: readonly PlacedLine[]): PlacedLine {
  const { marker } = head
  const wrapped: Line[] = []
  for (const { line } of below) {
    const [before, source] = [wrapped.at(-1) ?? head, rows.get(line)?.source]
    if (!source) break
    const runsOn = line === before.number + 1 && isWrapped(before, source) && !beginsAnew(before, source)
    if (!runsOn && before.marker?.rest !== '') break
    wrapped.push(source)
  }
  // "50 years" keeps its number, unless other lines count like it.
  const counts = [...rows.values()].some(
    ({ source }) =>
      source.marker?.style === marker?.style &&
      Math.abs(Number(source.marker?.value) - Number(marker?.value)) === 1,
  )
  const titled = marker?.rest === '' && wrapped.length > 0 ? { ...head, text: '' } : head
  return placed(titled, wrapped, place, counts || !isBareNumber(head) ? marker?.style : undefined)
}

/** Left-out lines stay out. Only a line that was left out itself takes along those that go on from it, as a last item does. */
function withOwnText(item: PlacedLine, below: readonly PlacedLine[]): PlacedLine[] {
  const end = below.findIndex(
    (line, at) =>
      !goesOn(below[at - 1] ?? item, line) || isNumberedMotion(line.written) || isLabel(line.written),
  )
  return below.map((line, at) => (end === -1 || at < end ? { ...line, place: 'text' } : line))
}

/** The lines with the places that their ticks give them. */
export function keyedLines(outline: Outline, corrections: Corrections): PastedLine[] {
  const parts = splitByTicks(outline, corrections)
  const lines = parts.map(({ line }) => line)
  for (const { line, head } of parts) {
    if (!head) continue
    const at = lines.indexOf(line)
    const next = lines.findIndex((one, index) => index > at && isItem(one))
    const below = lines.slice(at + 1, next === -1 ? undefined : next)
    const item = wholeItem(outline, head, line.place, below)
    const rest = below.filter((one) => one.line > item.end)
    const wasOut = outline.lines.some((one) => one.line === line.line && one.place === 'out')
    // If no agenda was found, nothing between two items was left out.
    const texts =
      !outline.isRead && next !== -1
        ? rest.map((one) => ({ ...one, place: 'text' as const }))
        : wasOut
          ? withOwnText(item, rest)
          : rest
    lines.splice(at, below.length + 1, item, ...texts)
  }
  return keyed(lines)
}

/** A letter or a bullet in an item's text begins a sub-item, so that the items below keep their numbers. */
function levelOfNew({ marker, number }: Line, lines: readonly PastedLine[]): number {
  const isText = lines.find(({ end }) => end >= number)?.place === 'text'
  const above = lines.filter(isItem).findLast(({ line }) => line < number)
  return above && isText && marker && !marker.isArabic ? Math.min(above.place + 1, maxLevels) : 1
}

/** Ticks a row, or takes its tick away. `arrange` gives the lines that the preview shows for some corrections. */
export function withTickChanged(
  outline: Outline,
  corrections: Corrections,
  { key, source, level }: Row,
  arrange: (corrections: Corrections) => readonly PastedLine[],
): Corrections {
  const lines = arrange(corrections)
  const items = lines.filter(isItem)
  const isAlike = ({ line }: PastedLine): boolean =>
    line < source.number && lookOf(outline.rows.get(line)?.source ?? source) === lookOf(source)
  const wasTicked = items.some(({ line }) => line === source.number)
  const begins = !wasTicked && (level ?? items.findLast(isAlike)?.place ?? levelOfNew(source, lines))
  const changed: Corrections = { ...corrections, [key]: { ...corrections[key], begins } }
  const shown = arrange(changed).find(({ line }) => line === source.number)
  if (!shown || isItem(shown) !== wasTicked) return changed
  // The tick outranks the line's labels, the item above it, and an earlier move.
  return { ...changed, [shown.key]: { ...changed[shown.key], place: begins || 'text' } }
}

/** The rows in doubt that nobody has looked at yet. */
export const unseenRows = ({ rows }: Outline, corrections: Corrections): Row[] =>
  [...rows.values()].filter(({ key, isDoubtful }) => isDoubtful && !corrections[key]?.isSeen)
