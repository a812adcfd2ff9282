// Finds lines that look like items but were not read as such. They change no reading: the page only asks about them.

import { hasLabel, isNumberedMotion } from '../../../../meeting/parts/agenda/invitation/labels.ts'
import type { Line } from '../../../../meeting/parts/agenda/invitation/lines.ts'
import {
  isAmount,
  isBareNumber,
  lookOf,
  type PlacedLine,
} from '../../../../meeting/parts/agenda/invitation/outline.ts'
import { isBusiness } from '../../../../meeting/parts/agenda/invitation/words.ts'
import { isItem, type PastedLine } from './pasted-lines.ts'

const isUsualTitle = ({ text, marker }: Line): boolean =>
  !marker && /^.{1,60}(?<![.!,:])$/.test(text) && isBusiness(text)

/** `arranged` are the lines of `read` with the places that their labels give them. */
export function furtherItems(
  read: readonly PlacedLine[],
  arranged: readonly PastedLine[],
  sources: readonly Line[],
): Line[] {
  const mainLooks = new Set(
    arranged.flatMap(({ place, line }) => (place === 1 ? sources.slice(line - 1, line).map(lookOf) : [])),
  )
  mainLooks.delete('plain')
  const hasMotionOut = arranged.some(({ place, written }) => place === 'out' && isNumberedMotion(written))
  let item: PastedLine | undefined
  return arranged.flatMap((line, at) => {
    if (isItem(line)) item = line
    const source = sources[line.line - 1]
    // A sub-item that has become part of a motion has a question of its own.
    if (!source || isItem(line) || isItem(read[at])) return []
    const { marker, text, indent } = source
    const isPart = marker?.style === 'part' && !isAmount(source, Number.parseInt(item?.number ?? '', 10))
    const isLikeItem = mainLooks.has(lookOf(source)) || (marker?.isArabic && !isBareNumber(source))
    const isFurther =
      line.place === 'out' || !item
        ? isLikeItem || isNumberedMotion(text) || hasLabel(text, 'motion') || isUsualTitle(source)
        : (isLikeItem && indent <= (sources[item.line - 1]?.indent ?? 0) + 1) ||
          (isNumberedMotion(text) &&
            !item.asksOf &&
            (item.kind !== 'motion' || hasMotionOut || isNumberedMotion(item.written)))
    return isPart || isFurther ? source : []
  })
}

/** Where the items skip a number: the lines that may hide it, or else the item after the gap. */
export function linesAtGaps(read: readonly PlacedLine[], sources: readonly Line[]): Line[] {
  const numbered = read.flatMap((item) =>
    isItem(item) && item.number !== null ? { line: item.line, value: Number.parseInt(item.number, 10) } : [],
  )
  return numbered.flatMap(({ line, value }, at) => {
    const before = numbered[at - 1] ?? { line: 1, value: 0 }
    if (value <= before.value + 1) return []
    const missing = new RegExp(`(?<![\\d.])${before.value + 1}[.)]\\s`)
    const hiding = sources.slice(before.line - 1, line - 1).filter(({ text }) => missing.test(text))
    return hiding.length > 0 ? hiding : sources.slice(line - 1, line)
  })
}
