// The commands that add a task, keep an item open, or mark it as done.

import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import { refuse } from '../../model/rejections.ts'
import type { Attendee, InAssembly } from '../../model/view.ts'
import type { FollowUp } from './data.ts'
import { addItem, changeItem, itemAsked, itemNow, itemOf, noItem, underVote, nextItemId } from './items.ts'
import { canBeReadAgain, canStayOpen, isStillOpen, keptOpenAs } from './still-open.ts'
import type { Agenda, FollowUpCommand, Item } from './types.ts'

type Changed = { agenda: Agenda; item: Item }

/** Omitted fields stay as they are. Only somebody who is invited can be the `user`, as their own page shows the item. */
function ownerAndDay(
  { assembly, attendees }: InAssembly,
  command: FollowUpCommand,
  known: FollowUp = {},
): FollowUp | Rejection {
  const { due = known.due } = command
  const day = due ? { due } : {}
  if (command.user !== undefined) {
    const member = assembly.roll?.get(command.user) ?? attendees.get(command.user)
    return member ? { user: command.user, owner: member.name, ...day } : refuse('noMember')
  }
  const { owner, user } = command.owner === undefined ? known : command
  return { ...(owner && { owner }), ...(user !== undefined && { user }), ...day }
}

/** An item that can hold no others passes the task to the one above it. */
function addTask(
  before: Agenda,
  words: Pick<Item, 'title' | 'text'>,
  parent: number | null,
  id: number,
): Changed | Rejection {
  const above = itemOf(before, parent)
  if (parent !== null && !above?.label) return noItem
  const agenda = addItem(before, { ...words, parent }, null, true, id)
  if (above && (above.isTask || (isRejection(agenda) && above.parent !== null)))
    return addTask(before, words, above.parent, id)
  if (isRejection(agenda)) return agenda
  const added = itemOf(agenda, id)
  return added ? { agenda, item: { ...added, isTask: true, state: 'done' } } : noItem
}

/** An item without a vote is kept open by its state alone, so that coming back to it ends that. */
function withStatus(
  { agenda, item }: Changed,
  status: FollowUp['status'] | null,
  fields: FollowUp,
  asked: number | null,
): Changed | Rejection {
  const postpones = status === 'open' && !item.voted && !item.isTask
  const isMoved = !item.voted && postpones !== (item.state === 'postponed')
  const state = isMoved ? (postpones ? 'postponed' : 'planned') : undefined
  const after = state ? changeItem(agenda, item.id, { state }, { asked, isFixed: true }) : agenda
  if (isRejection(after)) return after
  const changed = {
    ...item,
    state: state ?? item.state,
    followUp: { ...fields, ...(status && !postpones && { status }) },
  }
  if (status === 'done' && changed.state !== 'now') changed.state = 'done'
  return { agenda: after.map((one) => (one.id === item.id ? changed : one)), item: changed }
}

function statusLine(changed: Item, isOpen: boolean, by: string): SystemLine {
  const values = { item: changed.label, by, title: changed.title }
  if (keptOpenAs(changed) === 'reading') return systemLine('secondReading', values)
  return systemLine(isOpen ? 'keptOpen' : 'notKeptOpen', values)
}

function linesOf({ item: changed, agenda }: Changed, by: string): SystemLine[] {
  const isOpen = isStillOpen(changed, agenda)
  const { owner: name, due: day } = (isOpen && changed.followUp) || {}
  const item = changed.label
  return [
    statusLine(changed, isOpen, by),
    ...(name ? [systemLine('itemOwner', { item, name })] : []),
    ...(day ? [systemLine('itemDue', { item, day })] : []),
  ]
}

function itemFor({ assembly, poll }: InAssembly, command: FollowUpCommand): Changed | Rejection {
  const { agenda } = assembly.parts
  if (command.type === 'task') {
    const { title, text, parent = itemNow(agenda)?.id ?? null } = command
    return addTask(agenda, { title, text }, parent, nextItemId(assembly))
  }
  const item = itemOf(agenda, command.item)
  if (!item) return noItem
  if (!canStayOpen(item)) return refuse('cannotStayOpen')
  if (itemAsked(agenda, poll, item.id) === item.id) return underVote
  if (command.status === 'reading' && !canBeReadAgain(item)) return refuse('noFirstReading')
  return { agenda, item }
}

export function followUp(
  meeting: InAssembly,
  by: Attendee,
  command: FollowUpCommand,
): { agenda: Agenda; lines: SystemLine[] } | Rejection {
  const found = itemFor(meeting, command)
  if (isRejection(found)) return found
  const fields = ownerAndDay(meeting, command, found.item.followUp)
  if (isRejection(fields)) return fields
  const status = command.type === 'task' ? 'open' : command.status
  const changed = withStatus(
    found,
    status,
    { ...fields, by: by.name },
    itemAsked(found.agenda, meeting.poll, found.item.id),
  )
  return isRejection(changed) ? changed : { agenda: changed.agenda, lines: linesOf(changed, by.name) }
}
