// A held result is stored whole, with its lots. Its record stays open, so no minutes are signed before the announcement.

import type { TransactionSql } from 'postgres'
import { systemLine } from '../../model/lines.ts'
import { codeOf } from '../../store/states.ts'
import { writeChange, writeLinkLog } from '../lines.ts'
import { announcement } from '../phases.ts'
import type { Vote } from '../read.ts'
import { takeStep } from '../steps.ts'
import { threaded } from '../../../db/threads/threaded.ts'

/** Ends the record of a counted vote. Its minutes are signed next. */
export const endRecord = threaded('endRecord', async (tx: TransactionSql, meeting: number): Promise<void> => {
  await writeLinkLog(tx, meeting)
  await writeChange(tx, meeting, { lines: [systemLine('finished')], state: { from: 'open', to: 'finished' } })
  // A meeting that is only finished would be given a room.
  await tx`update membership_meeting set state = ${codeOf('closed')} where id = ${meeting}`
})

/** Without `by`, the last day has come. */
export async function announce(tx: TransactionSql, vote: Vote, by?: string): Promise<void> {
  const step = announcement(vote, by)
  await takeStep(tx, vote, step)
  if (step) await endRecord(tx, vote.meeting)
}
