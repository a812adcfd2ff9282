// Adds to a change of the agenda what the minutes have to tell of it.

import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { Change } from '../../model/change.ts'
import type { Part } from '../../model/part.ts'
import type { ItemAct } from './data.ts'
import { changedBy, itemOf } from './items.ts'
import { editsOfTerms } from './terms-acts.ts'
import type { ActOnItem, Agenda, Item } from './types.ts'

type Decide = Part<'agenda'>['decide']

export function withActs(change: Change | Rejection, acts: readonly ActOnItem[]): Change | Rejection {
  if (isRejection(change) || acts.length === 0) return change
  const { parts } = change.write
  const last = parts?.agenda?.at(-1)
  if (!parts?.agenda || !last) return change
  const agenda = parts.agenda.with(parts.agenda.length - 1, {
    ...last,
    acts: [...(last.acts ?? []), ...acts],
  })
  return { ...change, write: { ...change.write, parts: { ...parts, agenda } } }
}

/** The desk takes a division back by withdrawing each part as a motion of its own. */
const isUndivided = (agenda: Agenda, known: Item, { relation, state }: Item): boolean =>
  itemOf(agenda, known.parent)?.separately === true &&
  known.relation === 'clause' &&
  relation === 'independent' &&
  state === 'withdrawn'

/** An item is on the agenda once it has a number. A proposal that waited at the opening had none. */
function lateChangeOf(agenda: Agenda, item: Item, by: string): ItemAct | null {
  const known = itemOf(agenda, item.id)
  if (!known?.label) return item.label === '' ? null : { type: 'added', by }
  if (isUndivided(agenda, known, item)) return { type: 'undivided', by }
  // The item itself says that it was worded against a changed text, or has got its own words back.
  if (known.asMoved !== item.asMoved) return null
  const { title, text } = known
  return title === item.title && text === item.text ? null : { type: 'reworded', by, title, text }
}

/** Records each item that any command adds or rewords after the opening, and the terms that it edits after a vote. */
export const notingLateChanges =
  (decide: Decide): Decide =>
  (meeting, by, ...rest) => {
    const change = decide(meeting, by, ...rest)
    if (isRejection(change) || meeting.state === 'pending') return change
    const writes = change.write.parts?.agenda ?? []
    const written = writes.flatMap(({ items }) => items)
    const acts = written.flatMap((item): ActOnItem[] => {
      const act = lateChangeOf(meeting.assembly.parts.agenda, item, by.name)
      return act ? [{ item: item.id, member: null, act }] : []
    })
    const { assembly } = meeting
    if (written.length === 0 || assembly.questions.size === 0) return withActs(change, acts)
    const after = writes.reduce<Agenda>(changedBy, assembly.parts.agenda)
    return withActs(change, [...acts, ...editsOfTerms(assembly, after)])
  }
