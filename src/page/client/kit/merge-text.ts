// Joins what somebody has typed with what others have stored since they began.
import { editsOf } from '../../../meeting/parts/agenda/standing/edits.ts'

/** A text with both people's changes. Where they have written at the same place, both versions stay, each on its line. */
export function mergeText(seen: string, typed: string, stored: string): string {
  if (stored === seen || stored === typed) return typed
  if (typed === seen) return stored
  const edits = [...editsOf(seen, typed), ...editsOf(seen, stored)].sort(
    (one, other) => one.from - other.from,
  )
  let merged = ''
  let end = 0
  for (const [n, { from, to, added }] of edits.entries()) {
    const before = edits[n - 1]
    const isSamePlace = before?.from === from
    const isThere = isSamePlace && before.added === added
    const needsLine =
      (isSamePlace || from < end) && /[^\n]$/.test(before?.added ?? '') && /^[^\n]/.test(added)
    if (!isThere) merged += seen.slice(end, from) + (needsLine ? '\n' : '') + added
    end = Math.max(end, to)
  }
  return merged + seen.slice(end)
}

/** So many characters before a place tell it from one at the end of another line. */
const context = 20

/** Where a place in a text is after a change. It stays before what is inserted right there. */
export function movedPlace(place: number, before: string, after: string): number {
  // A comparison by words could pair a space that was just typed with any other.
  if (after.startsWith(before.slice(0, place))) return place
  if (after.endsWith(before.slice(Math.max(0, place - context))))
    return after.length - (before.length - place)
  return editsOf(before, after)
    .filter(({ from }) => from < place)
    .reduce((moved, { from, to, added }) => moved + added.length - (Math.min(to, place) - from), place)
}
