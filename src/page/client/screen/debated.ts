import { withAmendments } from '../kit/amended.ts'
import { type Item, withText } from '../live/assembly/items.ts'
import { carriedAmendments, wordingOf } from '../../../meeting/parts/agenda/standing/wording.ts'

/** The hall debates a motion with its carried amendments, also while the chair has yet to confirm the text. */
export function asDebated(agenda: readonly Item[], item: Item): Item {
  if (!item.amended) return item
  return withText(item, withAmendments(wordingOf(item), carriedAmendments(agenda, item)))
}
