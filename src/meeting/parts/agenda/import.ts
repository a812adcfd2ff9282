import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import { addItem, changeItem, type Patch } from './items.ts'
import { keptItems, pairUp } from './invitation/replace.ts'
import type { Relation } from './data.ts'
import type { Agenda, Item } from './types.ts'
import { parentIndexes } from './tree.ts'
import { withStanding } from './candidates.ts'
import type { NamedFields } from './import-people.ts'

/** An item stands under the last one before it that has a lower `level`. */
export type Imported = Readonly<{
  title: string
  text: string
  background?: string
  kind?: Item['kind']
  draft?: Item['draft']
  relation?: Relation
  level?: number
}> &
  NamedFields

/** Adds items to the end of the agenda, or of the sub-items of `under`: all, or none. */
export function appendItems(
  agenda: Agenda,
  items: readonly (Patch & NamedFields & { level?: number })[],
  isFixed: boolean,
  firstId: number,
  under: number | null = null,
): Agenda | Rejection {
  let after = agenda
  const parents = parentIndexes(items).map((index) => (index === -1 ? under : firstId + index))
  for (const [at, { level: _, candidates, ...item }] of items.entries()) {
    const added = addItem(after, { ...item, parent: parents[at] ?? null }, null, isFixed, firstId + at)
    const named = withStanding(added, firstId + at, candidates)
    if (isRejection(named)) return named
    after = named
  }
  return after
}

/**
 * Makes `items` the agenda, before the opening. An item whose title is among them keeps its id and what was prepared
 * for it. Proposals that wait for the chair stay, and all other items go.
 */
export function replaceItems(
  agenda: Agenda,
  items: readonly Imported[],
  firstId: number,
): Agenda | Rejection {
  const twins = pairUp(agenda, items)
  let after: Agenda = keptItems(agenda, items)
  let nextId = firstId
  const ids = twins.map((twin) => twin?.id ?? nextId++)
  const parents = parentIndexes(items).map((index) => ids[index] ?? null)
  const waiting = after.find(({ proposed, parent }) => proposed && parent === null)?.id ?? null
  for (const [at, item] of items.entries()) {
    const { title, text, background, kind = 'other', draft = null, relation, mover, seconder } = item
    const twin: Item | undefined = twins[at]
    const patch = {
      title,
      text: text || (twin?.text ?? ''),
      ...(background !== undefined && { background }),
      ...(mover && { mover }),
      ...(seconder && { seconder }),
      state: 'planned',
      ...(relation && { relation }),
      before: parents[at] ? null : waiting,
    } as const
    const changed = twin
      ? changeItem(after, twin.id, patch, { asked: null, isFixed: false })
      : addItem(after, { ...patch, kind, draft, parent: parents[at] ?? null }, null, false, ids[at] as number)
    const named = withStanding(changed, ids[at], item.candidates)
    if (isRejection(named)) return named
    after = named
  }
  return after
}
