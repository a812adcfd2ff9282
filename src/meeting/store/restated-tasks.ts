// The next meeting takes up tasks as the minutes have restated them. The agenda's own rows stay as they were sealed.

import type { ISql, PendingQuery, Row } from 'postgres'
import type { Statement } from '../minutes/restated/statements.ts'
import { isWording, rewordItem } from '../minutes/restated/wordings.ts'
import { blank, itemOf } from '../parts/agenda/items.ts'
import type { Agenda, Item } from '../parts/agenda/types.ts'

/** SQL for the statements in the newest minutes of meeting `m`, oldest first. */
export const statementsOf = (sql: ISql): PendingQuery<Row[]> => sql`(
  select coalesce(jsonb_agg(one order by n.id, place), '[]')
  from plenum.minutes_note n, jsonb_array_elements(n.written -> 'restated') with ordinality s (one, place)
  where n.meeting_id = m.id and n.version = (select max(version) from plenum.minutes where meeting_id = m.id))`

/** SQL for the meetings whose minutes have had a statement with these values. */
export const meetingsStating = (sql: ISql, values: Partial<Statement>): PendingQuery<Row[]> =>
  sql`select meeting_id from plenum.minutes_note where written -> 'restated' @> ${JSON.stringify([values])}::text::jsonb`

function restateItem(item: Item, { field, value, user }: Statement): Item {
  const { owner: _, user: __, ...ownerless } = item.followUp ?? {}
  const { due: ___, ...undated } = item.followUp ?? {}
  // A motion's title can be its wording.
  if (field === 'task' || (field === 'title' && item.kind !== 'motion')) return { ...item, title: value }
  if (field === 'owner')
    return { ...item, followUp: { ...ownerless, ...(value && { owner: value }), ...(user && { user }) } }
  return field === 'due' ? { ...item, followUp: { ...undated, ...(value && { due: value }) } } : item
}

export function withRestatedTasks(agenda: Agenda, statements: readonly Statement[]): Agenda {
  const parents = new Map(statements.flatMap(({ id, under }) => (id && under ? [[id, under] as const] : [])))
  const added = Array.from(parents, ([id, parent]): Item => ({
    ...blank,
    id,
    parent,
    label: itemOf(agenda, parent)?.label ?? '',
    isTask: true,
  }))
  const wordings = [...new Map(statements.filter(isWording).map((one) => [one.id, one])).values()]
  return [...agenda, ...added]
    .map((item) => (item.voted ? wordings.reduce(rewordItem, item) : item))
    .map((item) => statements.filter(({ id }) => id === item.id).reduce(restateItem, item))
    .map((item) => (item.title === '' ? { ...item, state: 'withdrawn' } : item))
}
