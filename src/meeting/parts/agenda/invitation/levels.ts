// Makes items, with their levels and kinds, of the lines of an outline.

import { guess, namesOffices } from '../../../voting/item-kinds.ts'
import { maxLevels, parentIndexes } from '../tree.ts'
import type { Place, PlacedLine } from './outline.ts'

/** What a line can be after an item of this level, or with 0 before all items. */
function placesAfter(level: number, { title }: PlacedLine): Place[] {
  const length = title === '' ? 0 : Math.min(level + 1, maxLevels)
  const levels = Array.from({ length }, (_, at) => at + 1)
  return level === 0 ? [...levels, 'out'] : [...levels, 'text', 'out']
}

/** A sub-item that has lost its item moves up, and a text that has none is left out. */
export function withPossiblePlaces<Line extends PlacedLine>(lines: readonly Line[]): Line[] {
  let level = 0
  return lines.map((line) => {
    const wanted = typeof line.place === 'number' ? Math.min(line.place, level + 1) : line.place
    const place = placesAfter(level, line).includes(wanted) ? wanted : 'out'
    if (typeof place === 'number') level = place
    return { ...line, place }
  })
}

export function itemsOf<Line extends PlacedLine>(lines: readonly Line[]): (Line & { level: number })[] {
  const items: { head: Line; level: number; texts: string[] }[] = []
  for (const [at, line] of withPossiblePlaces(lines).entries()) {
    const gap = line.line > (lines[at - 1]?.end ?? 0) + 1 ? '\n' : ''
    if (line.place === 'text') items.at(-1)?.texts.push(gap + line.written)
    else if (line.place !== 'out') items.push({ head: line, level: line.place, texts: [line.text] })
  }
  return items.map(({ head, level, texts }) => ({ ...head, level, text: texts.join('\n').trim() }))
}

/** Whether a number of the invitation is the one that its item gets. "2b" is 2.2. */
export const isSameNumber = (written: string, label: string): boolean =>
  written.replace(/\.? ?([a-z])$/, (_, letter: string) => `.${Number.parseInt(letter, 36) - 9}`) === label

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
  { isForScript = false } = {},
): (Item & Guess)[] {
  const parents = parentIndexes(items)
  const guessed: (Item & Guess)[] = []
  for (const [at, item] of items.entries()) {
    const own = guess(item)
    const parent = guessed[parents[at] ?? -1]
    const isTopic = parent?.kind === 'election' && !namesOffices(parent.title) && !namesOffices(item.title)
    const above = parent && (isForScript || !isTopic) ? parent : own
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
