// What else changes with an item's text or state.

import { retitled } from '../../../../meeting/parts/agenda/standing/titles.ts'
import { isHeading, type Item } from '../../live/assembly/items.ts'
import type { ItemPatch } from '../../live/assembly/protocol.ts'

/** A title that was made from the wording follows an edit of it. After an amendment, `titleOf` sees to that. */
export function titleAfterEdit({ kind, title, text, original }: Item, edited: string): string {
  const isEdited = kind === 'motion' && original === undefined && ![text, ''].includes(edited.trim())
  return (isEdited && retitled(title, text, edited.trim())) || title
}

/** Somebody else has moved a counter-motion, so it stays when its motion is withdrawn. */
export const stateChange = (item: Item, state: NonNullable<ItemPatch['state']>): ItemPatch => ({
  item: item.id,
  state,
  ...(state === 'withdrawn' && !isHeading(item) && { keepsRivals: true }),
})
