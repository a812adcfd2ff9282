import { canonical, sha256 } from './hashes.ts'

/** A roll in the minutes, which do not name members who stayed away. `hash` covers each member's id and name, and a weight other than 1. */
export type RollMark = { size: number; hash: string }

/** The roll as it is, and the changes that led to it, the oldest first. */
export type RollHistory = Readonly<{
  members: readonly { id: number; name: string; struck: boolean; weight?: string }[]
  changes: readonly { change: number; id: number; isEntitled: boolean }[]
}>

/** Returns a function that gives the roll as it was after a change; 0 stands for the opening. */
export function rollMarks({ members, changes }: RollHistory): (change: number) => RollMark {
  const known = new Map<number, RollMark>()
  return (after) => {
    const found = known.get(after)
    if (found) return found
    // Each change is to the opposite, so a member's first later change tells what they were.
    const later = changes.filter(({ change }) => change > after).reverse()
    const was = new Map(later.map(({ id, isEntitled }) => [id, !isEntitled]))
    const roll = members.flatMap(({ id, name, struck, weight = '1' }) =>
      (was.get(id) ?? !struck) ? [weight === '1' ? [id, name] : [id, name, weight]] : [],
    )
    const mark = { size: roll.length, hash: sha256(canonical(roll)) }
    known.set(after, mark)
    return mark
  }
}
