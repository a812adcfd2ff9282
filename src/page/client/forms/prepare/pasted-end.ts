import { beginsWithLabel, formula } from '../../../../meeting/parts/agenda/invitation/labels.ts'
import { signs } from '../../../../meeting/parts/agenda/invitation/letter.ts'
import type { PlacedLine } from '../../../../meeting/parts/agenda/invitation/outline.ts'
import { isLastBusiness } from '../../../../meeting/voting/item-kinds.ts'

export function goesOn(before: PlacedLine, { line, written, number }: PlacedLine): boolean {
  if (beginsWithLabel(written) || formula.test(written) || before.written.endsWith(':')) return true
  return line === before.end + 1 && number === null && !signs(written)
}

/** A list ends with its last indented line, but the last item can have a wording below it like any other. */
export function withLastText(lines: readonly PlacedLine[]): readonly PlacedLine[] {
  const last = lines.findLast(({ place }) => typeof place === 'number')
  if (!last || isLastBusiness(last.title)) return lines
  const from = lines.findLastIndex(({ place }) => place !== 'out') + 1
  const end = lines.findIndex((line, at) => at >= from && !goesOn(lines[at - 1] ?? last, line))
  return lines.map((line, at) => (at >= from && (end === -1 || at < end) ? { ...line, place: 'text' } : line))
}
