import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import { addItem, changeItem } from './items.ts'
import { isKept, pairUp } from './invitation/replace.ts'
import type { Agenda, Item } from './types.ts'

export type Imported = Readonly<{ title: string; text: string; kind?: Item['kind']; draft?: Item['draft'] }>

/** Adds items to the end of the agenda: all, or none. */
export function appendItems(
  agenda: Agenda,
  items: readonly Imported[],
  isFixed: boolean,
): Agenda | Rejection {
  let after = agenda
  for (const item of items) {
    const added = addItem(after, item, null, isFixed)
    if (isRejection(added)) return added
    after = added
  }
  return after
}

/**
 * Makes `items` the agenda, before the opening. An item whose title is among them keeps its id and what was prepared
 * for it. Proposals that wait for the chair stay, and all other items go.
 */
export function replaceItems(agenda: Agenda, items: readonly Imported[]): Agenda | Rejection {
  const twins = pairUp(agenda, items)
  let after: Agenda = agenda.filter((item) => isKept(item, twins))
  // A new item must not take the id of one that goes: a command for that one may be under way.
  let lastId = Math.max(0, ...agenda.map(({ id }) => id))
  const waiting = after.find(({ proposed, parent }) => proposed && parent === null)?.id ?? null
  for (const [at, { title, text, kind = 'other', draft = null }] of items.entries()) {
    const twin: Item | undefined = twins[at]
    const patch = { title, text: text || (twin?.text ?? ''), state: 'planned', before: waiting } as const
    const changed = twin
      ? changeItem(after, twin.id, patch, { asked: null, isFixed: false })
      : addItem(after, { ...patch, kind, draft }, null, false, ++lastId)
    if (isRejection(changed)) return changed
    after = changed
  }
  return after
}
