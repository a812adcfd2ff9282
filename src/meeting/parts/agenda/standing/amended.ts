// An amendment in a text that may have changed since it was moved. The unit is the paragraph, and no words are merged.
// Pages import this file, so it must import nothing server-only.

import { compare, type Comparison, isAddition, isStriking, type Run } from './comparison.ts'
import { isParagraph, keysOf } from './paragraphs.ts'

/**
 * `text` is the motion as the amendment would leave it, and `original` the text that it was moved on. One that has yet to
 * be put has the motion's `carried` amendments.
 */
export type Amendment = Readonly<{
  text: string
  original?: string | undefined
  carried?: readonly Amendment[]
}>

/** One of an amendment's changes. Here `from` and `to` count the paragraphs of the present text. */
export type PlacedChange = Run & Readonly<{ isClash: boolean }>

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

const growthOf = (runs: readonly Run[]): number =>
  runs.reduce((sum, { from, to, start, end }) => sum + end - start - (to - from), 0)

function copiesIn(keys: readonly string[]): Map<string, number> {
  const copies = new Map<string, number>()
  for (const key of keys) copies.set(key, (copies.get(key) ?? 0) + 1)
  return copies
}

/** The few paragraphs that another was moved past. They may as well have been struck or changed, and added anew beyond it. */
function passedIn({ before, after, changes }: Comparison): string[] {
  const sizeOf = ({ from, to, start, end }: Run): number => Math.max(to - from, end - start)
  const struckBy = new Map(changes.flatMap((run) => before.slice(run.from, run.to).map((key) => [key, run])))
  return changes.flatMap((adding) =>
    Array.from(new Set(after.slice(adding.start, adding.end).map((key) => struckBy.get(key)))).flatMap(
      (striking) => {
        if (!striking) return []
        const [from, to] = [Math.min(adding.to, striking.to), Math.max(adding.from, striking.from)]
        return to - from <= Math.max(sizeOf(adding), sizeOf(striking)) ? before.slice(from, to) : []
      },
    ),
  )
}

/** The paragraphs of which nobody can tell which copy is which: their number has changed, or something was moved or put between them. */
function confusableIn(comparison: Comparison): Set<string> {
  const { before, after, changes } = comparison
  const [had, has] = [copiesIn(before), copiesIn(after)]
  const struck = new Set(changes.flatMap(({ from, to }) => before.slice(from, to)))
  const isReordered = changes.some(({ start, end }) => after.slice(start, end).some((key) => struck.has(key)))
  const parted = changes.filter(
    (change) => isAddition(change) && before[change.from - 1] === before[change.to],
  )
  return new Set([
    ...before.filter((key) => had.get(key) !== has.get(key) || (isReordered && had.get(key) !== 1)),
    ...parted.flatMap(({ to }) => before[to] ?? []),
    ...passedIn(comparison),
  ])
}

/** It stands for a paragraph that is known to be gone. No text has it. */
const gone = '\0'

function keysChangedBy({ text, original = text }: Amendment): string[] {
  const { before, changes } = compare(original, text)
  return changes.flatMap(({ from, to }) => before.slice(from, to))
}

/** How the text has changed. An amendment's paragraph that a carried one has changed is gone, even if a copy has been added. */
function comparedSince(present: string, amendment: Amendment): Comparison {
  const { original = present, carried = [] } = amendment
  const since = compare(original, present)
  if (original === present || carried.length === 0) return since
  const [had, has] = [copiesIn(since.before), copiesIn(since.after)]
  const changed = new Set(carried.flatMap(keysChangedBy))
  const copied = new Set(
    keysChangedBy(amendment).filter((key) => changed.has(key) && had.get(key) === has.get(key)),
  )
  if (copied.size === 0) return since
  return compare(since.before.map((key) => (copied.has(key) ? gone : key)).join('\n'), present)
}

/** Where each change of an amendment falls in the present text. An addition follows those that were made at its place. */
export function placedIn(present: string, amendment: Amendment): PlacedChange[] {
  const { original = present, text } = amendment
  const [own, since] = [compare(original, text), comparedSince(present, amendment)]
  const confusable = confusableIn(since)
  const placed: PlacedChange[] = []
  for (const change of own.changes) {
    const touching = since.changes.filter(({ from, to }) => from <= change.to && change.from <= to)
    const overlapping = touching.filter(({ from, to }) => from < change.to && change.from < to)
    const addedThere = new Set(touching.flatMap(({ start, end }) => since.after.slice(start, end)))
    const isClash =
      overlapping.length > 0 ||
      own.before.slice(change.from, change.to).some((key) => confusable.has(key)) ||
      own.after.slice(change.start, change.end).some((key) => addedThere.has(key))
    const shift = growthOf(since.changes.filter(({ to }) => to <= change.from))
    const [first, last] = [overlapping[0], overlapping.at(-1)]
    const to = last && last.to > change.to ? last.end : change.to + shift + growthOf(overlapping)
    const from = isAddition(change)
      ? to
      : first && first.from < change.from
        ? first.start
        : change.from + shift
    // Two of its changes can fall into one passage that was rewritten.
    const earlier = from < (placed.at(-1)?.to ?? 0) ? placed.pop() : undefined
    placed.push({
      from: Math.min(from, earlier?.from ?? from),
      to,
      start: earlier?.start ?? change.start,
      end: change.end,
      isClash,
    })
  }
  return placed
}

/** The steps by which an amendment that is not overtaken changes the present text. */
export function stepsIn(present: string, amendment: Amendment): Run[] {
  const { steps, changes } = compare(amendment.original ?? present, amendment.text)
  const placed = placedIn(present, amendment)
  return steps.map(({ from, to, start, end }) => {
    const n = changes.findIndex((change) => to <= change.to && end <= change.end)
    const shift = (placed[n]?.from ?? 0) - (changes[n]?.from ?? 0)
    return { from: from + shift, to: to + shift, start: start + shift, end: end + shift }
  })
}

/** Whether a paragraph of an amendment has changed since it was moved. Then a person has to word it, or let it fall. */
export const isOvertaken = (present: string, amendment: Amendment): boolean =>
  Boolean(amendment.original) &&
  amendment.original !== present &&
  placedIn(present, amendment).some(({ isClash }) => isClash)

/** What stands at each clash before a person has worded it: the present paragraphs, or what is new in an addition. */
export function wordsAtClashes(present: string, amendment: Amendment): string[] {
  const { original = present, text } = amendment
  const { after, changes } = compare(original, text)
  const [paragraphs, moved, known] = [withGaps(present), withGaps(text), new Set(keysOf(present))]
  return placedIn(present, amendment)
    .filter(({ isClash }) => isClash)
    .map(({ from, to, start, end }) =>
      changes.some((own) => isAddition(own) && own.start === start && own.end === end)
        ? joined(moved.slice(start, end).filter((_, n) => !known.has(after[start + n] ?? '')))
        : joined(paragraphs.slice(from, to)),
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
  const room = placed.reduce((sum, change) => sum + Math.max(0, growthOf([change])), had.length)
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
