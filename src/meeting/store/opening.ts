import type { ISql, PendingQuery, Row } from 'postgres'
import { followGroupsAgain } from '../preparation/settle.ts'
import { forgetLateChanges } from '../parts/agenda/act-store.ts'

/** SQL for the id of the line after which a meeting's record may begin. An opening before it was taken back. */
export const recordAfter = (sql: ISql, meeting: number): PendingQuery<Row[]> =>
  sql`coalesce((select record_after from plenum.assembly where meeting_id = ${meeting}), 0)`

/** Removes what an opening has fixed. The lines stay in the log, like all from before an opening. */
export async function forgetOpening(tx: ISql, meeting: number, by: string): Promise<void> {
  // This comes first: its lock keeps the sealer from adding a seal of the former record.
  await tx`
    update plenum.assembly set roll_fixed_at = null, quorate = null, opening = null, opened_agenda = null, opened_board = null, former_board = null,
      record_after = (select coalesce(max(id), 0) from membership_meetingmessagelog where meeting_id = ${meeting})
    where meeting_id = ${meeting}`
  await forgetLateChanges(tx, meeting)
  for (const table of ['plenum.seal', 'plenum.roll', 'plenum.roll_change'])
    await tx`delete from ${tx(table)} where meeting_id = ${meeting}`
  await tx`delete from plenum.guest where meeting_id = ${meeting} and member_id > 0`
  await tx`update plenum.details set convened = null, typed_up_by = null where meeting_id = ${meeting}`
  await tx`update plenum.attendance set attended_at = null, acted_at = null where meeting_id = ${meeting}`
  await followGroupsAgain(tx, meeting, by)
}
