// What else changes with an item's text or state.

import { changeOf } from '../../../../meeting/parts/agenda/standing/change.ts'
import { retitled } from '../../../../meeting/parts/agenda/standing/titles.ts'
import { isHeading, type Item } from '../../live/assembly/items.ts'
import type { ItemPatch } from '../../live/assembly/protocol.ts'

/** A title that was made from a wording, or from an amendment's change, follows an edit. After an amendment, `titleOf` sees to that. */
export function titleAfterEdit({ kind, title, text, original }: Item, edited: string): string {
  const words = edited.trim()
  if (words === '' || words === text) return title
  if (original === undefined) return (kind === 'motion' && retitled(title, text, words)) || title
  const [before, after] = [changeOf(original, text), changeOf(original, words)]
  return (kind === 'amendment' && before && after && retitled(title, before, after)) || title
}

/** Somebody else has moved a counter-motion, so it stays when its motion is withdrawn. */
export const stateChange = (item: Item, state: NonNullable<ItemPatch['state']>): ItemPatch => ({
  item: item.id,
  state,
  ...(state === 'withdrawn' && !isHeading(item) && { keepsRivals: true }),
})
