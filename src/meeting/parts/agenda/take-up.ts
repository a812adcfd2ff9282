// Puts what earlier meetings have left open on a new agenda.

import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { Origin } from './data.ts'
import { addItem, itemOf } from './items.ts'
import { decidingCount, standing } from './outcome.ts'
import { handedDown } from '../../voting/item-terms.ts'
import { keptOpenAs } from './still-open.ts'
import type { Agenda, Item } from './types.ts'
import { proposedText } from '../../voting/words.ts'

/** An item, with the agenda and the title of its meeting. `majority` is that of its first reading. */
export type LeftOpen = Readonly<{
  matter: string
  meetingTitle: string
  item: Item
  agenda: Agenda
  majority?: unknown
}>

/** The words that await their second reading, if any. */
export function firstReadingOf(item: Item): string | undefined {
  if (keptOpenAs(item) !== 'reading') return item.origin?.carried
  if (standing(item.counts).at(-1)?.items?.includes(item.id)) return proposedText(item) ?? item.title
  const last = decidingCount(item)
  if (item.outcome?.verdict === 'chosen')
    return last?.wordings?.[last.winner ?? -1] ?? item.outcome.names.join()
  return (
    item.outcome?.words || (item.kind === 'motion' && item.text) || last?.text || last?.question || item.text
  )
}

/** Notes, candidates and those who could not vote belong to the earlier day. */
function copiedFields(item: Item): Partial<Item> {
  const { kind, title, text, mover, draft } = item
  const { barred: _, items: __, answers, ...terms } = draft ?? {}
  if (keptOpenAs(item) === 'reading') {
    const kept = Object.entries(terms).filter(([field]) => handedDown.includes(field))
    return {
      kind: 'motion',
      title,
      mover,
      text: firstReadingOf(item) ?? text,
      draft: kept.length > 0 ? { question: '', ...Object.fromEntries(kept) } : null,
    }
  }
  return { kind, title, text, mover, draft: draft && (kind === 'election' ? terms : { ...terms, answers }) }
}

function takenFields({ matter, meetingTitle, item, majority }: LeftOpen): Partial<Item> {
  const copied = copiedFields(majority ? { ...item, draft: { ...item.draft, majority } } : item)
  const { status: _, by: __, ...followUp } = item.followUp ?? {}
  const carried = firstReadingOf(item)
  const origin: Origin = { matter, meeting: meetingTitle, ...(carried !== undefined && { carried }) }
  return { ...copied, origin, followUp, ...(item.isTask && { isTask: true, state: 'done' }) }
}

/** Adds the items before the item `before`. The tasks stand together under `tasksTitle`. */
export function takeUp(
  known: Agenda,
  matters: readonly LeftOpen[],
  { tasksTitle, before }: Readonly<{ tasksTitle: string; before: number | null }>,
): Agenda | Rejection {
  const added: (Partial<Item> & Pick<Item, 'id'>)[] = []
  const firstId = Math.max(0, ...known.map(({ id }) => id)) + 1
  function add(fields: Partial<Item>): number {
    const id = firstId + added.length
    added.push({ ...fields, id })
    return id
  }
  let heading = known.find(({ title, parent }) => title === tasksTitle && parent === null)?.id
  const newIds = new Map<Item | undefined, number>()
  for (const matter of matters) {
    const { item, agenda } = matter
    if (item.isTask) heading ??= add({ title: tasksTitle })
    const parent = item.isTask ? heading : newIds.get(itemOf(agenda, item.parent))
    newIds.set(item, add({ ...takenFields(matter), parent: parent ?? null }))
  }
  let agenda = known
  for (const { id, state, ...fields } of added) {
    const next = addItem(agenda, { ...fields, before: fields.parent ? null : before }, null, false, id)
    if (isRejection(next)) return next
    agenda = next.map((one) => (one.id === id && state ? { ...one, state } : one))
  }
  return agenda
}
