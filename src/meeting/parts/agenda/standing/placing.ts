// Where an amendment's changes fall in a text that has changed. Pages import this file, so it must import nothing server-only.

import { compare, growthOf, isAddition, movesIn, positions, type Run } from './comparison.ts'
import { type Amendment, type ChangesSince, comparedSince } from './since.ts'

/** The paragraphs `from` up to `to`. */
type Span = Pick<Run, 'from' | 'to'>

/** Here `from` and `to` count the paragraphs of the present text. `asMoved` are the amendment's changes that fall there. */
export type PlacedChange = Run & Readonly<{ isClash: boolean; asMoved: readonly Run[] }>

const overlapping = ({ from, to }: Span, changes: readonly Run[]): Run[] =>
  changes.filter((change) => change.from < to && from < change.to)

/** What stands in the place of these paragraphs, with all of a passage that was rewritten. */
function inPlaceOf({ from, to }: Span, changes: readonly Run[]): Span {
  const runs = overlapping({ from, to }, changes)
  const [first, last] = [runs[0], runs.at(-1)]
  const shift = growthOf(changes.filter((change) => change.to <= from))
  return {
    from: first && first.from < from ? first.start : from + shift,
    to: last && last.to > to ? last.end : to + shift + growthOf(runs),
  }
}

/** Where these paragraphs are now. The place that they have left counts only if something was written there. */
function placesNow(span: Span, since: ChangesSince): Span[] {
  const home = inPlaceOf(span, since.changes)
  const moved = positions(span.from, span.to).flatMap((n) => since.moves.get(n) ?? [])
  const targets = new Set(since.moves.values())
  const isLeft =
    moved.length === span.to - span.from && positions(home.from, home.to).every((n) => targets.has(n))
  return [...(isLeft ? [] : [home]), ...moved.map((from) => ({ from, to: from + 1 }))]
}

/** Where one paragraph is now, in whatever words. It is empty if the paragraph was struck. */
export function placeNow(paragraph: number, since: ChangesSince): Span {
  const moved = since.moves.get(paragraph)
  return moved === undefined
    ? inPlaceOf({ from: paragraph, to: paragraph + 1 }, since.changes)
    : { from: moved, to: moved + 1 }
}

/** An addition follows its paragraph, wherever that is now, and the new ones that were added there. */
function placeOfAddition({ from }: Run, since: ChangesSince): Span {
  const targets = new Set(since.moves.values())
  const isNew = (n: number): boolean =>
    !targets.has(n) && since.steps.some((step) => isAddition(step) && step.start <= n && n < step.end)
  let at = from === 0 ? 0 : placeNow(from - 1, since).to
  while (isNew(at)) at++
  return { from: at, to: at }
}

/**
 * Whether an addition followed or would now follow a paragraph that cannot be traced, falls within a rewritten passage, or
 * was to stand before a first paragraph that has been moved.
 */
function hasLostPlace(addition: Run, since: ChangesSince): boolean {
  const followed = [since.before[addition.from - 1], since.after[placeOfAddition(addition, since).from - 1]]
  if (followed.some((key = '') => since.untraced.has(key))) return true
  return addition.from === 0
    ? since.moves.has(0)
    : !since.moves.has(addition.from - 1) && overlapping(addition, since.changes).length > 0
}

const continues = (change: PlacedChange, last: PlacedChange): boolean =>
  change.from === last.to && last.asMoved.some((own) => change.asMoved.includes(own))

/** Two changes can fall into one passage that was rewritten, and one change on several paragraphs that were moved together. */
function joinedByPlace(changes: readonly PlacedChange[]): PlacedChange[] {
  const joined: PlacedChange[] = []
  for (const change of changes.toSorted((one, other) => one.from - other.from || one.to - other.to)) {
    const last = joined.at(-1)
    if (last && (change.from < last.to || continues(change, last)))
      joined.splice(-1, 1, {
        from: last.from,
        to: Math.max(last.to, change.to),
        start: Math.min(last.start, change.start),
        end: Math.max(last.end, change.end),
        isClash: true,
        asMoved: Array.from(new Set([...last.asMoved, ...change.asMoved])).sort(
          (one, other) => one.from - other.from,
        ),
      })
    else joined.push(change)
  }
  return joined
}

/** The changes of an amendment, in the order of the present text. */
export function placedIn(present: string, amendment: Amendment): PlacedChange[] {
  const { original = present, text } = amendment
  const [own, since] = [compare(original, text), comparedSince(present, amendment)]
  const ownMoves = Array.from(movesIn(own))
  const hasChanged = (n: number): boolean =>
    overlapping({ from: n, to: n + 1 }, since.changes).length > 0 || since.confusable.has(own.before[n] ?? '')
  const placed = own.changes.flatMap((change) => {
    const { from, to, start, end } = change
    const places = isAddition(change) ? [placeOfAddition(change, since)] : placesNow(change, since)
    const brought = ownMoves.flatMap(([source, target]) => (start <= target && target < end ? source : []))
    const addedThere = new Set(
      since.changes
        .filter((other) => places.some((place) => other.start <= place.to && place.from <= other.end))
        .flatMap((other) => since.after.slice(other.start, other.end)),
    )
    const isClash =
      (isAddition(change) ? hasLostPlace(change, since) : overlapping(change, since.changes).length > 0) ||
      [...positions(from, to), ...brought].some(hasChanged) ||
      own.after.slice(start, end).some((key) => addedThere.has(key))
    // Its words count once towards the room that a rewording has.
    return places.map((place, n) => ({
      ...place,
      start,
      end: n === 0 ? end : start,
      isClash,
      asMoved: [change],
    }))
  })
  return joinedByPlace(placed)
}
