import { type Item, withText } from '../live/assembly/items.ts'
import { unconfirmedOf, workIn } from '../../../meeting/parts/agenda/standing/work-in.ts'

/** The hall debates a motion with its carried amendments, also while the chair has yet to confirm the text. */
export function asDebated(agenda: readonly Item[], item: Item): Item {
  if (!item.amended) return item
  return withText(item, workIn(item, unconfirmedOf(agenda, item)).text)
}
