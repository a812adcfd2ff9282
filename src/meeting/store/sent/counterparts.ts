// Finds each item that was sent in the present agenda, one to one.

import { isDeepStrictEqual } from 'node:util'
import { headingsOf } from '../../parts/agenda/standing/wording.ts'
import type { TreeItem } from '../../parts/agenda/tree.ts'

type SentItem = TreeItem & Readonly<{ title: string; text: string; isMoved: boolean }>
type Match = (was: SentItem, is: SentItem) => boolean

/**
 * The id decides. But before the opening an item can be deleted and typed again, and the id of a deleted one can go to
 * another. So the surest matches are made first.
 */
export function counterpartsOf<Item extends SentItem>(
  sent: readonly Item[],
  now: readonly Item[],
): Map<Item, Item> {
  const isInPlace: Match = (was, is) =>
    was.title === is.title &&
    (was.parent === undefined || isDeepStrictEqual(headingsOf(sent, was), headingsOf(now, is)))
  const isUnchanged: Match = (was, is) => was.text === is.text && isInPlace(was, is)
  const isRenamed: Match = (was, is) =>
    was.isMoved === is.isMoved &&
    (was.parent === undefined || was.parent === is.parent || (was.text !== '' && was.text === is.text))
  const matches: Match[] = [
    (was, is) => was.id === is.id && isUnchanged(was, is),
    isUnchanged,
    (was, is) => was.id === is.id && was.title === is.title,
    isInPlace,
    (was, is) => was.id === is.id && isRenamed(was, is),
  ]
  const counterparts = new Map<Item, Item>()
  const free = new Set(now)
  for (const match of matches)
    for (const was of sent.filter((one) => !counterparts.has(one))) {
      const is = [...free].find((one) => match(was, one))
      if (!is) continue
      counterparts.set(was, is)
      free.delete(is)
    }
  return counterparts
}
