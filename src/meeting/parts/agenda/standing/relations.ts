// Clauses and rivals. Pages import this file, so it must import nothing server-only.

import type { Purpose } from '../../../voting/words.ts'
import { amendedMotion, descendantsOf, isAmendment, type TreeItem } from '../tree.ts'
import type { Relation } from './data.ts'

export type RelatedItem = TreeItem & { relation?: Relation; separately?: boolean }

const parentOf = <Item extends RelatedItem>(items: readonly Item[], item: RelatedItem): Item | undefined =>
  item.parent ? items.find(({ id }) => id === item.parent) : undefined

/** Only a motion can be a clause or a rival. Under another motion it is a clause, unless somebody has said otherwise. */
export function relationOf(items: readonly RelatedItem[], item: RelatedItem): Relation {
  const parent = parentOf(items, item)
  if (!parent || item.kind !== 'motion' || item.isTask) return 'independent'
  const relation = item.relation ?? 'clause'
  return relation === 'clause' && parent.kind !== 'motion' ? 'independent' : relation
}

/** The motion whose vote a clause waits for. Undefined for any other item, and for a clause that is decided separately. */
export function wholeOf<Item extends RelatedItem>(
  items: readonly Item[],
  item: RelatedItem,
): Item | undefined {
  const parent = parentOf(items, item)
  return relationOf(items, item) === 'clause' && !parent?.separately ? parent : undefined
}

/** The clauses that wait for this motion's vote, without the clauses of those. */
export const clausesOf = <Item extends RelatedItem>(items: readonly Item[], motion: RelatedItem): Item[] =>
  items.filter((item) => item.parent === motion.id && wholeOf(items, item) !== undefined)

/** All clauses that fall with this motion, at any depth. */
export const allClausesOf = <Item extends RelatedItem>(items: readonly Item[], motion: RelatedItem): Item[] =>
  clausesOf(items, motion).flatMap((clause) => [clause, ...allClausesOf(items, clause)])

/** The motions that an amendment or a clause is a step towards, nearest first. */
export function motionsAbove<Item extends RelatedItem>(items: readonly Item[], item: RelatedItem): Item[] {
  const above = amendedMotion(item) === null ? wholeOf(items, item) : parentOf(items, item)
  return above ? [above, ...motionsAbove(items, above)] : []
}

/** The items that cannot be resolved beside this one. Rivals under a motion compete with that motion too. */
export function rivalsOf<Item extends RelatedItem>(items: readonly Item[], item: RelatedItem): Item[] {
  const rivalsUnder = (id: number | null | undefined): Item[] =>
    items.filter((one) => one.parent === id && one.id !== item.id && relationOf(items, one) === 'rival')
  const below = item.kind === 'motion' ? rivalsUnder(item.id) : []
  if (relationOf(items, item) !== 'rival') return below
  const parent = parentOf(items, item)
  return [...(parent?.kind === 'motion' ? [parent] : []), ...rivalsUnder(item.parent), ...below]
}

/** The purpose of a vote that puts this item by itself. An election names none. */
export function purposeOf(items: readonly RelatedItem[], item: RelatedItem): Purpose | undefined {
  if (item.kind === 'election') return undefined
  if (isAmendment(item)) return 'amendment'
  return wholeOf(items, item) ? 'clause' : 'motion'
}

/** The counter-motions under a motion, with all that stands under them. */
export const counterMotionsOf = <Item extends RelatedItem>(
  items: readonly Item[],
  motion: RelatedItem,
): Item[] =>
  rivalsOf(items, motion)
    .filter(({ parent }) => parent === motion.id)
    .flatMap((rival) => [rival, ...descendantsOf(items, rival.id)])
