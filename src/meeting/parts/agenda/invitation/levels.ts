// Finds the sub-items in what `readInvitation` has taken for an item's text.

import { maxLevels, parentIndexes } from '../tree.ts'
import type { Invitation } from './invitation.ts'
import { type Invited, itemOf, unwrapped } from './items.ts'
import { type Line, linesOf, shown } from './lines.ts'
import { isWrapped } from './lists.ts'
import { guess } from '../../../voting/item-kinds.ts'

export type LevelledItem = Invited & { level: number }

/** Such as "2.1", "2.1.3", "2 a)" or "TOP 2a". */
const partNumber = /^\D{0,20}\d+(?:(?:\.\d+)+|\.? ?[a-z](?=[.):\s]))[.):]?\s*/

/** Entries of one level have the same look. */
function lookOf({ level, marker, text }: Line): string {
  if (level > 0) return `heading ${level}`
  if (marker?.style !== 'part') return marker?.style ?? 'plain'
  return `part ${partNumber.exec(text)?.[0].match(/\.\d/g)?.length ?? 0}`
}

function titleOf({ marker, text }: Line): string {
  if (!marker || marker.style === '1' || marker.style === '§') return text
  return (marker.style === 'part' ? text.replace(partNumber, '') : marker.rest) || text
}

/** "50 years" and "§ 5" begin a text. A line without a mark is an entry only where the items have none either. */
function beginsEntry(line: Line, head: Line): boolean {
  if (line.level > 0) return true
  if (line.marker) return !['1', '§'].includes(line.marker.style)
  return !head.marker && head.level === 0 && line.indent > head.indent + 1 && !line.text.endsWith('.')
}

/** An item and those under it. A list that a sentence leads to is part of a text, such as that of a motion. */
function withSubItems(item: LevelledItem, head: Line, body: readonly Line[]): LevelledItem[] {
  const first = body.find((line) => line.text !== '' && beginsEntry(line, head))
  if (!first || item.level >= maxLevels) return [item]
  const [opening = ''] = item.text.split('\n', 1)
  if (![shown(first), first.raw.trim()].includes(opening.trim())) return [item]
  const starts = body.flatMap((line, at) =>
    line.text !== '' && lookOf(line) === lookOf(first) && line.indent <= first.indent + 1 ? [at] : [],
  )
  const subItems = starts.flatMap((start, n) => {
    const [entry = first, ...below] = body.slice(start, starts[n + 1])
    const end = below.findIndex((line, at) => !isWrapped(below[at - 1] ?? entry, line))
    const wrapped = below.splice(0, end === -1 ? below.length : end)
    const title = unwrapped([titleOf(entry), ...wrapped.map(({ text }) => text)])
    return withSubItems(
      { ...itemOf(entry, title, below.map(shown), null), level: item.level + 1 },
      entry,
      below,
    )
  })
  return subItems.some(({ title }) => title === '') ? [item] : [{ ...item, text: '' }, ...subItems]
}

/** The items of an invitation with their sub-items. What lies deeper than an agenda goes stays text. */
export function withLevels(text: string, { items, to }: Invitation): LevelledItem[] {
  const lines = linesOf(text)
  let headings: number[] = []
  return items.flatMap((item, at) => {
    const [head, ...body] = lines.slice(item.line - 1, (items[at + 1]?.line ?? to + 1) - 1)
    if (!head) return [{ ...item, level: 1 }]
    headings = [...headings.filter((level) => level < head.level), head.level]
    // A heading between the entries of a list names a section, and belongs to no item.
    const own = body.filter(({ level }) => level === 0 || head.level > 0)
    return withSubItems({ ...item, level: Math.min(headings.length, maxLevels) }, head, own)
  })
}

/** The numbers that these items get, if the first has the number `first`. */
export function labelsOf(items: readonly { level?: number }[], first: number): string[] {
  let numbers = [first - 1]
  return items.map(({ level = 1 }) => {
    numbers = [...numbers.slice(0, level - 1), (numbers[level - 1] ?? 0) + 1]
    return numbers.join('.')
  })
}

type Guess = ReturnType<typeof guess>

/** A sub-item whose title tells nothing is of its heading's kind. A bare heading is not put to the vote itself. */
export function withGuesses<Item extends { title: string; text: string; level?: number }>(
  items: readonly Item[],
): (Item & Guess)[] {
  const parents = parentIndexes(items)
  const guessed: (Item & Guess)[] = []
  for (const [at, item] of items.entries()) {
    const own = guess(item)
    const above = guessed[parents[at] ?? -1] ?? own
    const kind = own.kind === 'other' || above.matter ? above.kind : own.kind
    guessed.push({
      ...item,
      kind,
      matter: own.matter ?? above.matter,
      isUnsure: own.isUnsure || above.isUnsure,
    })
  }
  return guessed.map((item, at) =>
    parents.includes(at) && item.text === ''
      ? { ...item, kind: 'other', matter: null, isUnsure: false }
      : item,
  )
}
