import type { TransactionSql } from 'postgres'
import * as v from 'valibot'
import { holdMeetingWrites, ImportedFields, kindOf, maxAtTable, seatAtTable } from '../meeting/api.ts'
import { addItems, planApproval } from './approvals.ts'
import { Matters, takeUpMatters } from './open-items.ts'
import { filledLine, Id } from './fields.ts'
import { readMeeting } from './meetings.ts'
import { Refusal } from './refusal.ts'

/** What the one form for a meeting round a table adds to its plan. */
export const TableFields = v.object({
  items: v.pipe(v.array(filledLine(200)), v.maxLength(100)),
  /** Items with their texts and levels. They follow the bare titles of `items`. */
  agenda: v.optional(v.pipe(v.array(v.omit(ImportedFields, ['draft'])), v.maxLength(100)), []),
  quorum: v.nullish(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(maxAtTable)), null),
  minutesOf: v.nullish(Id, null),
  matters: v.optional(Matters, []),
})

export async function planTable(
  tx: TransactionSql,
  meeting: number,
  { items, agenda, quorum, minutesOf, matters }: v.InferOutput<typeof TableFields>,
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
  await seatAtTable(tx, meeting, quorum)
  await addItems(tx, meeting, [...items.map((title) => ({ title, kind: kindOf(title) })), ...agenda], 'last')
  await takeUpMatters(tx, meeting, matters)
  if (minutesOf !== null) await planApproval(tx, meeting, minutesOf)
}
