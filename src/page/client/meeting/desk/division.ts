// The chair divides a motion into complete motions, which are stored as its clauses with `separately`.

import { shortened } from '../../../../edge/text/shortened.ts'
import { maxTitle } from '../../../../meeting/parts/agenda/invitation/items.ts'
import { clausesOf, relationOf, rivalsOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { wordingOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { ownDraft } from '../../forms/prepare/own-draft.ts'
import { termsOf } from '../../forms/terms/terms.ts'
import { isHeading, type Item, takesSubItems } from '../../live/assembly/items.ts'
import { fold } from '../../live/prepared.ts'
import type { Command } from '../../live/protocol.ts'
import { isChair, isUnderWay, type State } from '../../live/state.ts'
import type { Action } from './actions.ts'
import { openAmendments } from './order.ts'

/** The motions that the chair is writing. */
export type Dividing = readonly string[]

const partsOf = (agenda: readonly Item[], { id }: Item): Item[] =>
  agenda.filter((one) => one.parent === id && relationOf(agenda, one) === 'clause')

const writtenIn = (dividing: Dividing): Dividing => dividing.filter((text) => text.trim() !== '')

/** Until then the form stays, so that a refusal loses no words. */
export const isDivisionStored = (agenda: readonly Item[], motion: Item, dividing: Dividing): boolean =>
  motion.separately === true && partsOf(agenda, motion).length >= Math.max(2, writtenIn(dividing).length)

/** A part would not compete with the motion's rivals, approve its minutes, or be its second reading. */
function isDivisible(state: State, motion: Item): boolean {
  const { agenda } = state
  const related = [clausesOf, rivalsOf, openAmendments].flatMap((find) => find(agenda, motion))
  return (
    related.length === 0 &&
    relationOf(agenda, motion) === 'independent' &&
    takesSubItems(agenda, motion) &&
    !isHeading(motion) &&
    termsOf(motion, state).kind === 'motion' &&
    (motion.approves ?? motion.origin?.carried) === undefined
  )
}

export function dividing(state: State, motion: Item): Action[] {
  const text = wordingOf(motion)
  return isChair(state) && isDivisible(state, motion)
    ? [{ says: 'do.divide', set: { dividing: [text, text] } }]
    : []
}

/** A division can be taken back until a part has had its vote. */
export function undoingDivision(state: State, motion: Item): Action[] {
  const parts = partsOf(state.agenda, motion)
  if (!isChair(state) || !motion.separately || [motion, ...parts].some(({ voted }) => voted)) return []
  // A withdrawn clause would be struck from the motion's text.
  const withdrawals = parts.map(({ id }): Command => ({
    type: 'item',
    item: id,
    relation: 'independent',
    state: 'withdrawn',
  }))
  return [
    {
      says: 'do.undivide',
      give: [...withdrawals, { type: 'item', item: motion.id, separately: false }],
      set: { dividing: null },
      ask: { title: 'do.undivide', more: 'ask.undivideMore', yes: 'do.undivide' },
    },
  ]
}

/** Each part has all terms of the motion, whatever its own words suggest. */
function partCommand(state: State, motion: Item, text: string): Command {
  const title = shortened(fold(text), maxTitle)
  const part = { parent: motion.id, kind: 'motion', relation: 'clause', title, text } as const
  const { text: _, ...terms } = termsOf(motion, state)
  const draft = ownDraft({ ...terms, question: '' }, { ...motion, ...part, id: 0 }, state)
  return { type: 'item', ...part, draft }
}

export function atDividing(state: State, motion: Item, typed: Dividing): Action {
  const texts = writtenIn(typed)
  if (new Set(texts.map(fold)).size < Math.max(2, texts.length)) return { says: 'wait.divide' }
  if (isUnderWay(state, 'item')) return { says: 'do.divide' }
  const stored = partsOf(state.agenda, motion).map(({ text }) => fold(text))
  const parts = texts
    .filter((text) => !stored.includes(fold(text)))
    .map((text) => partCommand(state, motion, text))
  return { says: 'do.divide', give: [{ type: 'item', item: motion.id, separately: true }, ...parts] }
}
