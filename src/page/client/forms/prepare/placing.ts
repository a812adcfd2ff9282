// What pages send with a motion that they place under another item. Without a relation, the server would make it a clause.

import type { Relation } from '../../../../meeting/parts/agenda/standing/data.ts'
import { relationOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { termsFor } from '../../../../meeting/voting/item-terms.ts'
import { majorityDoubt } from '../../../../meeting/voting/majority-doubt.ts'
import { isHeading, type Item } from '../../live/assembly/items.ts'
import type { ItemPatch } from '../../live/assembly/protocol.ts'
import type { Command } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { termsOf, termsSettingOf } from '../terms/terms.ts'

/** `majority` says whose majority a further decision needs: what its own title suggests, or its motion's. */
export type Placing = Readonly<{ relation: Relation; majority: 'own' | 'above' }>

export const usualPlacing: Placing = { relation: 'independent', majority: 'own' }

type PlacedMotion = Pick<Item, 'parent' | 'title'> & { text?: string }

/** The motion to which this one is a further decision. A topic that had a vote of its own counts as one. */
function motionAbove({ agenda }: State, { parent }: PlacedMotion, relation: Relation): Item | undefined {
  return relation === 'independent'
    ? agenda.find((one) => one.id === parent && (one.voted || !isHeading(one)))
    : undefined
}

const majorityByTitle = (state: State, { title }: PlacedMotion): unknown =>
  termsFor([], { id: 0, parent: null, kind: 'motion', title }, termsSettingOf(state))['majority'] ??
  'ordinary'

/** Whether the page has to ask, as a further decision comes under a motion with a special majority that is not its own. */
export function isMajorityInDoubt(state: State, motion: PlacedMotion, { relation }: Placing): boolean {
  const above = motionAbove(state, motion, relation)
  const majority = (above && termsOf(above, state).majority) ?? 'ordinary'
  return majority !== 'ordinary' && majority !== majorityByTitle(state, motion)
}

/** A further decision inherits secrecy, bars and class, but has the majority of its own title. `draft` is what it has already. */
export function placedFields(
  state: State,
  motion: PlacedMotion,
  { relation, majority }: Placing,
  draft: Item['draft'] = null,
): Pick<ItemPatch, 'relation' | 'draft'> {
  const above = motionAbove(state, motion, relation)
  if (!above || draft?.['majority']) return { relation }
  // A stored guess would pass for somebody's answer, and nobody would be asked before the vote.
  const doubt = majorityDoubt({ text: '', ...motion, kind: 'motion' }, termsSettingOf(state).majorities)
  if (doubt && !termsOf(above, state).majority) return { relation }
  const needed = majority === 'above' ? termsOf(above, state).majority : majorityByTitle(state, motion)
  return { relation, draft: { question: '', ...draft, inherits: true, majority: needed } }
}

/** The same for an item that gets another kind, parent or relation. `item` has its own draft, without inherited terms. */
export function recastFields(
  state: State,
  item: Item,
  change: Pick<ItemPatch, 'kind' | 'parent' | 'relation'>,
): Pick<ItemPatch, 'relation' | 'draft'> {
  const { kind = item.kind, parent = item.parent, relation = 'independent' } = change
  const { majority, ...rest } = item.draft ?? {}
  // What it got as a further decision must not follow it: a counter-motion needs the majority of its motion.
  const wasPlaced =
    motionAbove(state, item, relationOf(state.agenda, item)) && majority === majorityByTitle(state, item)
  const draft = wasPlaced ? rest : item.draft
  const isUnderItem = kind === 'motion' && parent !== null
  return {
    ...(wasPlaced && { draft: rest }),
    ...(isUnderItem && placedFields(state, { ...item, parent }, { ...usualPlacing, relation }, draft)),
  }
}

/** Keeps the motions under an item from turning into clauses when that item becomes a motion. */
export function keepingRelations({ agenda }: State, { id, kind }: Item): Command[] {
  const below = kind === 'motion' ? [] : agenda.filter((one) => one.parent === id && one.kind === 'motion')
  return below
    .filter((one) => !one.voted && one.relation !== relationOf(agenda, one))
    .map((one) => ({ type: 'item', item: one.id, relation: 'independent' }))
}
