import { canonical, sha256 } from './hashes.ts'

/** A roll in the minutes, which do not name members who stayed away. `hash` covers each member's id and name, and a weight other than 1. */
export type RollMark = { size: number; hash: string }

/** The roll as it is, and the changes that led to it, the oldest first. */
export type RollHistory = Readonly<{
  members: readonly { id: number; name: string; struck: boolean; weight?: string }[]
  changes: readonly { change: number; id: number; isEntitled: boolean; formerWeight?: string | null }[]
}>

/** Each member's weight as it was after a change. A substitute's follows the place that they have. */
export function weightsAfter({ members, changes }: RollHistory, after: number): Map<number, string> {
  const weights = new Map(members.map(({ id, weight = '1' }) => [id, weight]))
  for (const { change, id, formerWeight } of changes.toReversed())
    if (change > after && formerWeight) weights.set(id, formerWeight)
  return weights
}

/** Returns a function that gives the roll as it was after a change; 0 stands for the opening. */
export function rollMarks(history: RollHistory): (change: number) => RollMark {
  const { members, changes } = history
  const known = new Map<number, RollMark>()
  return (after) => {
    const found = known.get(after)
    if (found) return found
    // Each change is to the opposite, so a member's first later change tells what they were.
    const later = changes.filter(({ change }) => change > after).reverse()
    const was = new Map(later.map(({ id, isEntitled }) => [id, !isEntitled]))
    const weights = weightsAfter(history, after)
    const roll = members
      .filter(({ id, struck }) => was.get(id) ?? !struck)
      .map(({ id, name }) => (weights.get(id) === '1' ? [id, name] : [id, name, weights.get(id)]))
    const mark = { size: roll.length, hash: sha256(canonical(roll)) }
    known.set(after, mark)
    return mark
  }
}
