// What pages send with a motion that they place under another item. Without a relation, the server would make it a clause.

import { relationOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { ItemPatch } from '../../live/assembly/protocol.ts'
import type { Command } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

/** The relation of an item that gets another kind or parent. */
export function recastFields(
  item: Item,
  change: Pick<ItemPatch, 'kind' | 'parent' | 'relation'>,
): Pick<ItemPatch, 'relation'> {
  const { kind = item.kind, parent = item.parent, relation = 'independent' } = change
  return kind === 'motion' && parent !== null ? { relation } : {}
}

/** Keeps the motions under an item from turning into clauses when that item becomes a motion. */
export function keepingRelations({ agenda }: State, { id, kind }: Item): Command[] {
  const below = kind === 'motion' ? [] : agenda.filter((one) => one.parent === id && one.kind === 'motion')
  return below
    .filter((one) => !one.voted && one.relation !== relationOf(agenda, one))
    .map((one) => ({ type: 'item', item: one.id, relation: 'independent' }))
}
