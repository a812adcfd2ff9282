// Which pasted lines belong together: the parts of a wrapped line, and the entries of a list.

import { unwrapped } from '../../../../meeting/parts/agenda/invitation/items.ts'
import {
  beginsWithLabel,
  hasLabel,
  namesMover,
  splitAtReason,
} from '../../../../meeting/parts/agenda/invitation/labels.ts'
import { type Line, lineOf } from '../../../../meeting/parts/agenda/invitation/lines.ts'
import { isWrapped } from '../../../../meeting/parts/agenda/invitation/lists.ts'
import { beginsAnew } from '../../../../meeting/parts/agenda/invitation/outline.ts'
import { isUnfinished } from '../../../../meeting/parts/agenda/invitation/words.ts'

/** The lines of an item's text have lost their indentation. */
const usualIndent = 3

/** The amount in "50 euros" is no number of a list. */
function textLine(written: string, indent: number): Line {
  const line = lineOf(written, 0)
  return { ...line, indent, marker: line.marker?.style === '1' ? null : line.marker }
}

function runsOn(before: Line, line: Line): boolean {
  const isAfterLabel = splitAtReason(before.text).join('') === ''
  return !isAfterLabel && !beginsAnew(before, line) && isWrapped(before, line)
}

/** Joins wrapped lines, of which the first begins at `column`. `guessed` are those that may as well have been two. */
export function wholeLines(text: string, column = 0): { lines: string[]; guessed: number[] } {
  const read = text.split('\n').map((written, at) => textLine(written, usualIndent + (at === 0 ? column : 0)))
  const groups: string[][] = []
  const guessed: number[] = []
  for (const [at, line] of read.entries()) {
    const before = read[at - 1]
    if (before && runsOn(before, line)) {
      groups.at(-1)?.push(line.raw)
      const isGuess = /^\p{Lu}/u.test(line.text) ? !isUnfinished(before.text) : before.text.endsWith('.')
      if (isGuess) guessed.push(groups.length - 1)
    } else if (line.raw.trim() !== '') groups.push([line.raw])
  }
  return { lines: groups.map(unwrapped), guessed }
}

/** A Swedish motion's clauses each begin with "att". */
const listStyleOf = (line: string): string | undefined =>
  /^att /i.test(line) ? 'att' : lineOf(line, 0).marker?.style

/** How many lines after the first are its list. A finished sentence leads to none, unless it is an entry itself. */
export function listLength([first = '', ...below]: readonly string[]): number {
  const style = listStyleOf(below[0] ?? '')
  const isFinished = /[.!]["”“»]?$/.test(first) && listStyleOf(first) !== style
  if (!style || isFinished || hasLabel(first, 'reason')) return 0
  const end = below.findIndex(
    (line) => listStyleOf(line) !== style || beginsWithLabel(line) || namesMover(line),
  )
  return end === -1 ? below.length : end
}
