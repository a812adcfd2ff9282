// Works carried amendments into a motion's text, for the desk, the screen and the minutes' comparison alike.

import { asAmended } from './amended.ts'

type Amendment = { text: string; original?: string }

/**
 * Applies each amendment once, in this order. `toWord` are those that a person has to word, as they overlap or give no
 * whole text. "Pay 120 in May", amended to "Pay 110 in May" and to "Pay 120 in June", gives "Pay 110 in June".
 */
export function workIn<Item extends Amendment>(
  motion: { title: string; text: string },
  amendments: readonly Item[],
): { text: string; toWord: Item[] } {
  let text = motion.text || motion.title
  const toWord: Item[] = []
  for (const one of amendments) {
    const merged = asAmended(text, one.original === '' ? { ...one, original: motion.title } : one)
    if (merged === null) toWord.push(one)
    else text = merged
  }
  return { text, toWord }
}

/** The carried amendments that are not yet in a motion's text. */
export const unconfirmedOf = <Item extends { id: number }>(
  items: readonly Item[],
  { unconfirmed = [] }: { unconfirmed?: readonly number[] },
): Item[] => unconfirmed.flatMap((id) => items.filter((one) => one.id === id))
