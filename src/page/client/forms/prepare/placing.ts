// What pages send with a motion that they place under another item. Without a relation, the server would make it a clause.

import type { Relation } from '../../../../meeting/parts/agenda/standing/data.ts'
import { relationOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { ItemPatch } from '../../live/assembly/protocol.ts'
import type { Command } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

type Place = Pick<ItemPatch, 'parent' | 'relation'>

/** A counter-motion to a counter-motion stands beside it. Under it, it could be resolved together with the first motion. */
export function placeUnder(agenda: readonly Item[], parent: number | null, relation: Relation): Place {
  const above = agenda.find(({ id }) => id === parent)
  const isBeside = above && relation === 'rival' && relationOf(agenda, above) === 'rival'
  return { parent: isBeside ? above.parent : parent, relation }
}

/** The place of an item that gets another kind, parent or relation. */
export function recastFields(
  agenda: readonly Item[],
  item: Item,
  change: Place & Pick<ItemPatch, 'kind'>,
): Place {
  const { kind = item.kind, parent = item.parent, relation = 'independent' } = change
  return kind === 'motion' && parent !== null ? placeUnder(agenda, parent, relation) : {}
}

/** Keeps the motions under an item from turning into clauses when that item becomes a motion. */
export function keepingRelations({ agenda }: State, { id, kind }: Item): Command[] {
  const below = kind === 'motion' ? [] : agenda.filter((one) => one.parent === id && one.kind === 'motion')
  return below
    .filter((one) => !one.voted && one.relation !== relationOf(agenda, one))
    .map((one) => ({ type: 'item', item: one.id, relation: 'independent' }))
}
