import type { ISql, PendingQuery, Row } from 'postgres'
import { lockSpace } from '../../db/schema.ts'

// What the meeting door stores and the association door erases. Tables are found by their columns, so that a new one
// cannot be forgotten.

export type Column = { table: string; column: string; isOfMeeting: boolean }

/** The columns of these names in schema plenum. `isOfMeeting`: each row of the table belongs to a meeting. */
export const findColumns = (sql: ISql, ...names: string[]): Promise<Column[]> => sql<Column[]>`
  select 'plenum.' || c.relname "table", a.attname "column",
    exists (select from pg_attribute where attrelid = c.oid and attname = 'meeting_id') "isOfMeeting"
  from pg_class c join pg_attribute a on a.attrelid = c.oid
  where c.relnamespace = 'plenum'::regnamespace and c.relkind = 'r' and a.attname = any(${names}::text[])
  order by 1, 2`

/** The namespace of the per-meeting write locks. The second integer is the meeting's id. */
export const meetingLockSpace = lockSpace + 1

/** Takes the lock that each write of a meeting takes, until the transaction ends. */
export async function holdMeetingWrites(tx: ISql, id: number): Promise<void> {
  await tx`select ${meetingLock(tx, id)}`
}

/** SQL that takes the lock of `holdMeetingWrites`. */
export const meetingLock = (tx: ISql, id: number): PendingQuery<Row[]> =>
  tx`pg_advisory_xact_lock(${meetingLockSpace}, ${id % 2 ** 31}::integer)`

/** Deletes all that schema plenum has of a meeting, and returns the number of rows. Call `holdMeetingWrites` first. */
export async function deleteMeetingRows(tx: ISql, id: number): Promise<number> {
  let rows = 0
  for (const { table } of await findColumns(tx, 'meeting_id'))
    rows += (await tx`delete from ${tx(table)} where meeting_id = ${id}`).count
  rows += (await tx`delete from plenum.lease where door = ${`meeting ${id}`}`).count
  await tx`delete from plenum.room where name = ${`meeting.${id}`}`
  return rows
}

/** Deletes the rows that name a member in this column, in the meetings that have not been opened. */
export async function deleteFromComing(
  tx: ISql,
  { table, column }: Pick<Column, 'table' | 'column'>,
  member: number,
): Promise<void> {
  await tx`
    delete from ${tx(table)}
    where ${tx(column)} = ${member} and meeting_id in (select id from membership_meeting where state = 0)`
}

/** An erased member's motions stay on the agenda of a meeting that has not been opened, but without their name. */
export async function eraseAsMover(tx: ISql, member: number): Promise<void> {
  await tx`
    update plenum.item set mover = ''
    where proposed_by = ${member} and meeting_id in (select id from membership_meeting where state = 0)`
}
