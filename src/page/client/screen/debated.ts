import { withAmendments } from '../kit/amended.ts'
import { carriedAmendments, type Item } from '../live/assembly/items.ts'

/** The hall debates a motion with its carried amendments, also while the chair has yet to confirm the text. */
export function asDebated(agenda: readonly Item[], item: Item): Item {
  if (!item.amended) return item
  const { text, original = text } = item
  return { ...item, original, text: withAmendments(text, carriedAmendments(agenda, item)) }
}
