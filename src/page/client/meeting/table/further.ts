// A further decision is stored as a motion that has its words as its title.

import { shortened } from '../../../../edge/text/shortened.ts'
import { isLate } from '../../../../meeting/minutes/announced-words.ts'
import type { MinutesFacts } from '../../../../meeting/minutes/facts.ts'
import { maxTitle } from '../../../../meeting/parts/agenda/standing/titles.ts'
import { isTitledByWording } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { isHeading, type Item, takesSubItems } from '../../live/assembly/items.ts'
import { fold } from '../../live/prepared.ts'
import type { Command, Draft } from '../../live/protocol.ts'
import { itemWith } from '../desk/order.ts'

export function furtherWords(words: string): Pick<Item, 'title' | 'text'> {
  const line = fold(words)
  const isLong = Array.from(line).length > maxTitle
  return isLong ? { title: shortened(line, maxTitle / 2), text: words } : { title: line, text: '' }
}

function isFurther(agenda: readonly Item[], item: Item): boolean {
  const above = itemWith(agenda, item.parent)
  return above !== undefined && (above.voted || !isHeading(above)) && isTitledByWording(item)
}

/** The item under which the next decision goes, so that those of one item stand side by side. */
export const parentOfFurther = (agenda: readonly Item[], decided: Item): number | null =>
  takesSubItems(agenda, decided) && !isFurther(agenda, decided) ? decided.id : decided.parent

/** Stores the changed words of a further decision. An announced title stays, so that the minutes can quote it. */
export function rewordingCommands(
  agenda: readonly Item[],
  item: Item,
  { question, text, items }: Draft,
  facts: MinutesFacts | undefined,
): Command[] {
  const isAdded = facts?.items.every((one) => one.id !== item.id || isLate(one))
  const isReworded = !text && !items && !item.draft?.['question'] && question !== item.title
  return isAdded && isReworded && isFurther(agenda, item)
    ? [{ type: 'item', item: item.id, ...furtherWords(question) }]
    : []
}
