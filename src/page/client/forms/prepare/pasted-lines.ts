// Gives each pasted line its final place, by its labels and by what somebody has chosen in the preview.

import {
  beginsWithLabel,
  findMotion,
  hasLabel,
  isNumberedMotion,
  namesMover,
} from '../../../../meeting/parts/agenda/invitation/labels.ts'
import { withPossiblePlaces } from '../../../../meeting/parts/agenda/invitation/levels.ts'
import type { Place, PlacedLine } from '../../../../meeting/parts/agenda/invitation/outline.ts'
import { maxLevels } from '../../../../meeting/parts/agenda/tree.ts'
import type { Kind } from '../../../../meeting/voting/item-kinds.ts'
import { announcesMotions, kindByWords } from './pasted-kinds.ts'
import { namesCandidates } from './pasted-names.ts'
import { allWordsOf } from './pasted-words.ts'

export type PastedLine = PlacedLine &
  Readonly<{
    /** It stays the same while other lines are typed. */
    key: string
    /** The kind that it takes from the item above, if its own words suggest none. */
    kindAbove?: Kind
    kind?: Kind
    /** Set if the lines below it have become motions or elections. */
    isHeading?: boolean
    /** Set if the preview asks whether those lines are one decision or several. */
    asksOf?: 'motion' | 'election'
  }>

export type Choices = Readonly<{ place?: Place; kind?: Kind; isSeveral?: boolean }>

/** An item's line, and those of its text and its sub-items. */
type Block = readonly [head: PastedLine, ...below: PastedLine[]]

export const isItem = <Line extends PlacedLine>(line: Line | undefined): line is Line & { place: number } =>
  typeof line?.place === 'number'

const lettered = /^\(?[a-z][.)]\s/i
const maxOffice = 40

function blockAt(lines: readonly PastedLine[], head: PastedLine): Block {
  const { place: level } = head
  if (typeof level !== 'number') return [head]
  const after = lines.slice(lines.indexOf(head) + 1)
  const end = after.findIndex(({ place }) => typeof place === 'number' && place <= level)
  return [head, ...(end === -1 ? after : after.slice(0, end))]
}

/** The lines below an item go with it: otherwise its wording would join the item above. */
function moved([head, ...below]: Block, to: Place): Block {
  const follow = (place: Place): Place => {
    if (typeof to !== 'number') return place === 'out' ? place : to
    return typeof place === 'number' ? Math.min(place + to - Number(head.place), maxLevels) : place
  }
  return [{ ...head, place: to }, ...below.map((line) => ({ ...line, place: follow(line.place) }))]
}

function textLinesOf(below: readonly PastedLine[]): PastedLine[] {
  const end = below.findIndex(({ place }) => typeof place === 'number')
  return (end === -1 ? below : below.slice(0, end)).filter(({ place }) => place === 'text')
}

const textOf = (lines: readonly PastedLine[]): string => lines.map(({ written }) => written).join('\n')

/** Makes `parts` items of this kind. */
const withItems = (
  below: readonly PastedLine[],
  parts: readonly PastedLine[],
  place: number,
  kindAbove: Kind,
): PastedLine[] =>
  below.map((line) =>
    parts.includes(line) ? { ...line, place: Math.min(place, maxLevels), kindAbove } : line,
  )

function letteredParts(below: readonly PastedLine[], level: number): PastedLine[] {
  const texts = textLinesOf(below)
  const isInWording = (at: number): boolean =>
    !hasLabel(texts.slice(0, at).findLast(({ written }) => beginsWithLabel(written))?.written ?? '', 'reason')
  const subItems = below.filter(({ place }) => place === level + 1)
  return subItems.length > 0
    ? subItems
    : texts.filter(({ written }, at) => lettered.test(written) && isInWording(at))
}

/** `parts` are lines of one motion, until somebody says that they are several. */
function asMotion(
  [head, ...below]: Block,
  parts: readonly PastedLine[],
  level: number,
  isSeveral: boolean,
): Block {
  if (parts.length === 0) return [head, ...below]
  const asked = { ...head, asksOf: 'motion', isHeading: isSeveral } as const
  if (isSeveral) return [asked, ...withItems(below, parts, level + 1, 'motion')]
  return [asked, ...moved([head, ...below], 'text').slice(1)]
}

/** An office can have its candidates after a colon. */
function mayBeOffice({ written, title }: PastedLine): boolean {
  const [office = ''] = title.split(':')
  return (
    office.length <= maxOffice && !office.includes('.') && !namesCandidates(written) && !namesMover(written)
  )
}

/** Short lines under an election are its candidates, or further offices. Only a person can tell. */
function asElection([head, ...below]: Block, level: number, isSeveral: boolean): Block {
  const texts = textLinesOf(below)
  const isList = texts.length > 1 && texts.every(mayBeOffice)
  const isOffice = head.kindAbove === 'election'
  const subItems = below.filter(({ place }) => place === level + 1)
  // "1. Vorsitzender" and "2. Vorsitzender" differ only in what was read as their numbers.
  const offices = withItems(below, subItems, level + 1, 'election').map((line) =>
    subItems.some(({ key, title }) => key !== line.key && title === line.title)
      ? { ...line, title: line.written }
      : line,
  )
  if (!isList) return [namesCandidates(textOf(texts)) ? { ...head, kind: 'election' } : head, ...offices]
  const asked = { ...head, asksOf: 'election' } as const
  return [asked, ...(isSeveral ? withItems(below, texts, isOffice ? level : level + 1, 'election') : below)]
}

function arranged(block: Block, level: number, { kind: chosen, isSeveral = false }: Choices): Block {
  const [head, ...below] = block
  const texts = textLinesOf(below)
  const words = `${allWordsOf(head)}\n${textOf(texts)}`
  const suggested = kindByWords(head.title, textOf(texts), head.kindAbove)
  const numbered = texts.filter(({ written }) => isNumberedMotion(written))
  const hasMotion = hasLabel(words, 'motion') || numbered.length > 1
  const kind = chosen ?? (suggested !== 'election' && hasMotion ? 'motion' : suggested)
  const motions = below.filter(
    (line, at) =>
      (line.place === level + 1 || texts.includes(line)) &&
      hasLabel(line.written, 'motion') &&
      findMotion(`${allWordsOf(line)}\n${textOf(below.slice(at + 1))}`)?.above === '',
  )
  if (kind === 'motion' && numbered.length > 1 && numbered.some((line) => !motions.includes(line)))
    return asMotion([{ ...head, kind }, ...below], numbered, level, isSeveral)
  const hasOwn = findMotion(words)?.above.includes('\n') === false
  if (motions.length > (kind === 'motion' && !hasOwn ? 1 : 0) && (kind === 'motion' || !chosen))
    return [
      { ...head, kind, isHeading: kind === 'motion' && !hasOwn },
      ...withItems(below, motions, level + 1, 'motion'),
    ]
  if (kind === 'motion')
    return asMotion([{ ...head, kind }, ...below], letteredParts(below, level), level, isSeveral)
  if (kind === 'report') return [{ ...head, kind }, ...below]
  if (kind === 'election') return asElection(block, level, isSeveral)
  const subItems = below.filter(({ place }) => place === level + 1)
  if (subItems.length === 0 || !announcesMotions(head.title)) return block
  return [{ ...head, isHeading: true }, ...withItems(below, subItems, level + 1, 'motion')]
}

export function placeLines(
  read: readonly PastedLine[],
  choicesOn: (line: PastedLine) => Choices,
): PastedLine[] {
  const lines = [...read]
  // Each line is placed by the items above it first, and then by what was chosen for itself.
  for (const [at, line] of lines.entries()) {
    const { place = line.place, ...choices } = choicesOn(line)
    const block = moved(blockAt(lines, line), place)
    lines.splice(at, block.length, ...(typeof place === 'number' ? arranged(block, place, choices) : block))
  }
  return withPossiblePlaces(lines)
}
