// The end of a long vote has three steps, each stored before the next: closing, counting, and signing the minutes.

import type { Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { noteStandingOrganisers } from './standing-officers.ts'
import { countElection, readDecrypted } from './secret/tally.ts'
import type { Log } from '../events.ts'
import type { Signer } from '../minutes/sign.ts'
import { finishing } from '../store/finishing.ts'
import { writeMinutes } from '../store/minutes.ts'
import { sealRecord } from '../store/seals.ts'
import { codeOf } from '../store/states.ts'
import { countLongVote } from './count.ts'
import { writeLinkLog } from './lines.ts'
import { mailResult } from './mails.ts'
import { lockVote } from './read.ts'
import { completion, holding } from './phases.ts'
import { takeStep } from './steps.ts'
import { endRecord } from './result/announce.ts'
import { settleAtCount, settleOtherRounds } from './result/settle.ts'

export type FinishDeps = Readonly<{ sql: Sql; retry: Retry; signer: Signer | null; log: Log }>

/** Counts a closed vote and signs its minutes, unless its result is held. After a crash it goes on where it was. */
export async function finishVote({ sql, retry, signer, log }: FinishDeps, meeting: number): Promise<void> {
  if (!(await countElection({ sql, retry }, meeting))) return
  const isClosed = await retry(() =>
    sql.begin(async (tx) => {
      const vote = await lockVote(tx, meeting)
      if (vote?.phase !== 'counting') return false
      const open =
        await tx`select from membership_meeting where id = ${meeting} and state = ${codeOf('open')}`
      if (open.count === 0) return true
      await writeLinkLog(tx, meeting)
      const decrypted = await readDecrypted(tx, meeting)
      await countLongVote(tx, meeting, decrypted)
      // A count that was given up has no result to hold.
      const hold = decrypted?.result === null ? null : holding(vote)
      await takeStep(tx, vote, hold)
      await settleAtCount(tx, vote)
      await (hold ? noteStandingOrganisers(tx, meeting) : endRecord(tx, meeting))
      return !hold
    }),
  )
  if (!isClosed) return
  const refused = await finishing(meeting, async () => {
    await sealRecord(sql, retry, meeting, true)
    return await writeMinutes(sql, retry, meeting, signer)
  })
  if (refused) log({ level: 'error', event: 'minutesRefused', meeting, reason: refused.wrong.join('; ') })
  await retry(() =>
    sql.begin(async (tx) => {
      const vote = await lockVote(tx, meeting)
      const step = vote && completion(vote)
      if (!step) return
      await takeStep(tx, vote, step)
      await settleOtherRounds(tx, vote, signer)
      await mailResult(tx, vote)
    }),
  )
}
