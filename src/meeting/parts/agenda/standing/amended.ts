// An amendment in a text that may have changed since it was moved. The unit is the paragraph, and no words are merged.
// Pages import this file, so it must import nothing server-only.

import { compare, growthOf, isAddition, isStriking, movesIn, type Run } from './comparison.ts'
import { isParagraph, keysOf } from './paragraphs.ts'
import { type PlacedChange, placedIn, placeNow } from './placing.ts'
import { type Amendment, comparedSince } from './since.ts'

/** `gap` is the line break before it, with any blank lines. */
type Paragraph = Readonly<{ gap: string; words: string }>

function withGaps(text: string): Paragraph[] {
  const paragraphs: Paragraph[] = []
  let gap = '\n'
  for (const words of text.split('\n')) {
    if (isParagraph(words)) paragraphs.push({ gap, words })
    gap = isParagraph(words) ? '\n' : `${gap}\n`
  }
  // The first has no gap of its own, and needs one once something stands before it.
  return paragraphs.map((one, n) => (n === 0 ? { ...one, gap: paragraphs[1]?.gap ?? '\n' } : one))
}

const joined = (paragraphs: readonly Paragraph[]): string =>
  paragraphs.map(({ gap, words }, n) => (n === 0 ? words : gap + words)).join('')

const isWithin = (step: Run, change: Run): boolean =>
  change.from <= step.from && step.to <= change.to && change.start <= step.start && step.end <= change.end

/** The steps by which an amendment that is not overtaken changes the present text. */
export function stepsIn(present: string, amendment: Amendment): Run[] {
  const { steps } = compare(amendment.original ?? present, amendment.text)
  const placed = placedIn(present, amendment)
  return placed.flatMap((change, n) => {
    const shift = change.from - (change.asMoved[0]?.from ?? 0)
    const shiftAfter = change.from + growthOf(placed.slice(0, n)) - change.start
    return steps
      .filter((step) => change.asMoved.some((own) => isWithin(step, own)))
      .map(({ from, to, start, end }) => ({
        from: from + shift,
        to: to + shift,
        start: start + shiftAfter,
        end: end + shiftAfter,
      }))
  })
}

/** Whether a paragraph of an amendment has changed since it was moved. Then a person has to word it, or let it fall. */
export const isOvertaken = (present: string, amendment: Amendment): boolean =>
  Boolean(amendment.original) &&
  amendment.original !== present &&
  placedIn(present, amendment).some(({ isClash }) => isClash)

export const clashesIn = (present: string, amendment: Amendment): PlacedChange[] =>
  placedIn(present, amendment).filter(({ isClash }) => isClash)

/** What an addition brings: its new paragraphs, and the present words of those that it moves. */
function broughtBy({ start, end }: Run, present: string, amendment: Amendment): Paragraph[] {
  const own = compare(amendment.original ?? present, amendment.text)
  const since = comparedSince(present, amendment)
  const paragraphs = withGaps(present)
  const sources = new Map(Array.from(movesIn(own), ([source, target]) => [target, source]))
  const brought = withGaps(amendment.text).flatMap((paragraph, n) => {
    if (n < start || n >= end) return []
    const source = sources.get(n)
    if (source === undefined) return since.after.includes(own.after[n] ?? '') ? [] : [paragraph]
    const { from, to } = placeNow(source, since)
    return paragraphs.slice(from, to)
  })
  return Array.from(new Set(brought))
}

/** What stands at each clash before a person has worded it: the present paragraphs, or what an addition brings. */
export function wordsAtClashes(present: string, amendment: Amendment): string[] {
  const paragraphs = withGaps(present)
  return clashesIn(present, amendment).map((clash) =>
    joined(
      clash.asMoved.every(isAddition)
        ? broughtBy(clash, present, amendment)
        : paragraphs.slice(clash.from, clash.to),
    ),
  )
}

/** The text that an amendment was moved on, with only some of its changes. */
export function withOnly({ text, original = text }: Amendment, changes: readonly Run[]): string {
  const [had, moved] = [withGaps(original), withGaps(text)]
  return joined(
    changes.reduceRight(
      (all, { from, to, start, end }) => all.toSpliced(from, to - from, ...moved.slice(start, end)),
      had,
    ),
  )
}

/** The present text with an amendment's changes, and with these words at its clashes. */
export function asWorded(present: string, amendment: Amendment, atClashes: readonly string[]): string {
  const [paragraphs, moved, typed] = [withGaps(present), withGaps(amendment.text), atClashes.map(withGaps)]
  const worded: Paragraph[] = []
  let at = 0
  let nextGap: string | undefined
  function add([first, ...others]: readonly Paragraph[]): void {
    if (!first) return
    worded.push({ gap: nextGap ?? first.gap, words: first.words }, ...others)
    nextGap = undefined
  }
  for (const { from, to, start, end, isClash } of placedIn(present, amendment)) {
    const added = isClash ? (typed.shift() ?? []) : moved.slice(start, end)
    const [gapBefore = '', gapAfter = ''] = [paragraphs[from]?.gap, paragraphs[to]?.gap]
    add(paragraphs.slice(at, from))
    if (isClash) nextGap = gapBefore || paragraphs.at(-1)?.gap
    add(added)
    // A struck paragraph leaves no blank line, and takes none away that set off its section.
    if (added.length === 0) nextGap = gapBefore.length > gapAfter.length ? gapBefore : gapAfter
    else if (!isClash) nextGap = moved[end]?.gap
    at = to
  }
  add(paragraphs.slice(at))
  return joined(worded)
}

/** A motion's text with an amendment worked in. Null if it is overtaken, or is no edited text: then a person has to word it. */
export function asAmended(present: string, amendment: Amendment): string | null {
  const { original, text } = amendment
  if (original === undefined || isOvertaken(present, amendment)) return null
  const isAsMoved = original === present && !compare(original, text).changes.some(isStriking)
  return isAsMoved ? text : asWorded(present, amendment, [])
}

/** Whether a rewording touches a paragraph that the amendment leaves alone, or brings more paragraphs than it does. */
export function goesBeyond(present: string, amendment: Amendment, text: string): boolean {
  const [had, worded, placed] = [keysOf(present), keysOf(text), placedIn(present, amendment)]
  const sizeOf = (change: PlacedChange): number =>
    Math.max(growthOf([change]), isAddition(change) ? broughtBy(change, present, amendment).length : 0)
  const room = placed.reduce((sum, change) => sum + sizeOf(change), had.length)
  const linesOf = (keys: readonly string[]): string => `\n${keys.map((key) => `${key}\n`).join('')}`
  const between = [...placed, { from: had.length }].map(({ from }, n) =>
    linesOf(had.slice(placed[n - 1]?.to ?? 0, from)),
  )
  const lines = linesOf(worded)
  let at = 0
  for (const kept of between) {
    const found = lines.indexOf(kept, at)
    if (found === -1) return true
    at = found + kept.length - 1
  }
  return worded.length > room || !lines.startsWith(between[0] ?? '') || !lines.endsWith(between.at(-1) ?? '')
}

/** Whether a person who had to write an amendment into the present text has left one of its places as it was. */
export function isLeftOut(present: string, amendment: Amendment, text: string): boolean {
  const typed = compare(present, text).changes
  const meets = (one: Run, other: Run): boolean =>
    isAddition(one) || isAddition(other)
      ? one.from <= other.to && other.from <= one.to
      : one.from < other.to && other.from < one.to
  if (!amendment.original) return typed.length === 0
  return placedIn(present, amendment).some((place) => !typed.some((change) => meets(change, place)))
}
