// Amendments to one paragraph of a numbered motion. Pages import this file, so it must import nothing server-only.

import { amendedMotion, type TreeItem } from '../tree.ts'
import { type NumberedAmendment, numbersChangedBy } from './passages.ts'

const known = new WeakMap<NumberedAmendment, ReadonlySet<string>>()

/** A list of amendments asks this for each pair of them. */
function changedBy(amendment: NumberedAmendment): ReadonlySet<string> {
  const numbers = known.get(amendment) ?? new Set(numbersChangedBy(amendment))
  known.set(amendment, numbers)
  return numbers
}

/** The other amendments of its motion that change one of its paragraphs, and are still on the agenda or proposed. */
export function onSameParagraph<Item extends TreeItem & NumberedAmendment & { state: string }>(
  items: readonly Item[],
  amendment: Item,
): Item[] {
  const motion = amendedMotion(amendment)
  if (motion === null) return []
  const own = Array.from(changedBy(amendment))
  return items.filter(
    (one) =>
      one.id !== amendment.id &&
      amendedMotion(one) === motion &&
      one.state !== 'withdrawn' &&
      own.some((number) => changedBy(one).has(number)),
  )
}
