// The elections under one item. Pages import this file.

import type { ItemData } from './data.ts'
import { subItemsOf } from './tree.ts'

type Listed = Pick<ItemData, 'id' | 'parent' | 'kind' | 'proposed' | 'state'>

export const officesUnder = <Item extends Listed>(
  agenda: readonly Item[],
  heading: Pick<Item, 'id'>,
): Item[] =>
  subItemsOf(agenda, heading.id).filter(
    ({ kind, proposed, state }) =>
      kind === 'election' && !proposed && state !== 'withdrawn' && state !== 'postponed',
  )

/** The first of the `added` titles that another office has. Members could not tell their ballots apart. */
export function repeatedTitle(
  stored: readonly { title: string }[],
  added: readonly { title: string }[],
): string | undefined {
  const titles = [...stored, ...added].map(({ title }) => title.replaceAll(/\s+/gu, ' ').trim())
  return titles.find((title, n) => title !== '' && n >= stored.length && titles.indexOf(title) < n)
}
