import type { Item } from './items.ts'
import type { Rules } from './protocol.ts'

/** The names in random order. */
export function shuffled(names: readonly string[]): string[] {
  const drawn = names.map((name) => ({ name, at: crypto.getRandomValues(new Uint32Array(1))[0] ?? 0 }))
  return drawn.sort((a, b) => a.at - b.at).map(({ name }) => name)
}

export const isDrawn = (rules: Rules | undefined): boolean => rules?.elections?.order === 'drawn'

/** An item's candidates, and the nominees who have not answered. */
export function candidatesOf({ candidates }: Pick<Item, 'candidates'>): {
  standing: string[]
  waiting: string[]
} {
  const namesOf = (isOne: boolean): string[] =>
    candidates.filter(({ stands, accepts }) => stands === isOne && accepts !== false).map(({ name }) => name)
  return { standing: namesOf(true), waiting: namesOf(false) }
}

export const freeSeats = ({ seats = 1, outcome }: Item): number => seats - (outcome?.names.length ?? 0)

/** Whether somebody has declined a seat, and it is still empty. */
export const hasDeclinedSeat = (item: Item): boolean =>
  item.voted && freeSeats(item) > 0 && item.candidates.some(({ accepts }) => accepts === false)
