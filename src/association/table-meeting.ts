import type { TransactionSql } from 'postgres'
import * as v from 'valibot'
import {
  attachMinutes,
  holdMeetingWrites,
  ImportedFields,
  kindOf,
  maxAtTable,
  seatAtTable,
} from '../meeting/api.ts'
import { addItems, approvalItem, planApproval } from './approvals.ts'
import { Matters, takeUpMatters } from './open-items.ts'
import { filledLine, Id } from './fields.ts'
import { readMeeting } from './meetings.ts'
import { Refusal } from './refusal.ts'

const AgendaIndex = v.nullish(v.pipe(v.number(), v.integer(), v.minValue(0)), null)

/** `majority` names one of the rules' majorities, in place of the one that the title suggests. */
const AgendaItem = v.object({
  ...v.omit(ImportedFields, ['draft']).entries,
  majority: v.exactOptional(filledLine(100)),
  /** One of `matters`, which takes this item's place if the item is a bare title. */
  matter: v.optional(filledLine(40)),
})

/** What the one form for a meeting round a table adds to its plan. */
export const TableFields = v.pipe(
  v.object({
    items: v.pipe(v.array(filledLine(200)), v.maxLength(100)),
    /** Items with their texts and levels. They follow the bare titles of `items`. */
    agenda: v.optional(v.pipe(v.array(AgendaItem), v.maxLength(100)), []),
    quorum: v.nullish(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(maxAtTable)), null),
    /** Whether the chair decides a tie on an ordinary motion. Null leaves the rules as they are. */
    castingVote: v.nullish(v.boolean(), null),
    minutesOf: v.nullish(Id, null),
    matters: v.optional(Matters, []),
    /** The items of `agenda` that approve the minutes and that have the tasks, in place of items that Plenum adds. */
    minutesAt: AgendaIndex,
    tasksAt: AgendaIndex,
  }),
  v.check(({ agenda, minutesAt, tasksAt }) => Math.max(minutesAt ?? -1, tasksAt ?? -1) < agenda.length),
)

export async function planTable(
  tx: TransactionSql,
  meeting: number,
  {
    items,
    agenda: given,
    quorum,
    castingVote,
    minutesOf,
    matters,
    minutesAt,
    tasksAt,
  }: v.InferOutput<typeof TableFields>,
  by: string,
): Promise<void> {
  const { until, invited } = await readMeeting(tx, meeting)
  if (until !== null || invited > maxAtTable)
    throw new Refusal(
      400,
      'noTable',
      `a meeting round a table has no end date, and at most ${maxAtTable} members`,
      { max: maxAtTable },
    )
  await holdMeetingWrites(tx, meeting)
  await seatAtTable(tx, meeting, { quorum, castingVote })
  await addItems(
    tx,
    meeting,
    items.map((title) => ({ title, kind: kindOf(title) })),
    'last',
  )
  const agenda = given.map(({ majority, matter: _matter, ...item }) => ({
    ...item,
    ...(majority && { draft: { question: '', majority, inherits: true } }),
  }))
  const at = minutesAt ?? -1
  const own = agenda[at]
  if (own && minutesOf !== null) {
    const { kind, text } = await approvalItem(tx, meeting, minutesOf)
    agenda[at] = { ...own, kind, text: `${text}\n${own.text}`.trim() }
  }
  const ids = await addItems(tx, meeting, agenda, 'last', by)
  if (own && minutesOf !== null) await attachMinutes(tx, meeting, ids.slice(at, at + 1), minutesOf)
  const places = new Map(ids.flatMap((id, n) => (given[n]?.matter ? [[given[n].matter, id]] : [])))
  await takeUpMatters(tx, meeting, matters, agenda[tasksAt ?? -1]?.title, places)
  if (!own && minutesOf !== null) await planApproval(tx, meeting, minutesOf)
}
