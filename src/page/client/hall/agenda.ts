import type { Item } from '../meeting/agenda/items.ts'

/** Returns an item's label and title. */
export const nameOf = ({ label, title }: Item): string => (label === '' ? title : `${label} ${title}`)

/** The current item, and the first upcoming one. */
export function nowAndNext(agenda: readonly Item[]): { now: Item | undefined; next: Item | undefined } {
  const at = agenda.findIndex(({ state }) => state === 'now')
  const isToCome = ({ state, proposed }: Item): boolean => state === 'planned' && !proposed
  return { now: agenda[at], next: agenda.slice(at + 1).find(isToCome) ?? agenda.find(isToCome) }
}
