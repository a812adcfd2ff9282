// The end of a long vote has three steps, each stored before the next: closing, counting, and signing the minutes.

import type { ISql, Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { countElection, endBallots, readDecrypted } from './secret/tally.ts'
import type { Log } from '../events.ts'
import type { Signer } from '../minutes/sign.ts'
import { finishing } from '../store/finishing.ts'
import { writeMinutes } from '../store/minutes.ts'
import { sealRecord } from '../store/seals.ts'
import { codeOf } from '../store/states.ts'
import { countLongVote } from './count.ts'
import type { Ending } from './data.ts'
import { writeLinkLog } from './lines.ts'
import { mailResult } from './mails.ts'
import { lockVote, type Vote } from './read.ts'

export async function closeVote(tx: ISql, { meeting }: Vote, ending: Ending): Promise<void> {
  await tx`
    update plenum.long_vote set phase = 'counting', ending = ${ending}, closed_at = least(now(), until), has_news = false
    where meeting_id = ${meeting}`
  await endBallots(tx, meeting)
}

export type FinishDeps = Readonly<{ sql: Sql; retry: Retry; signer: Signer | null; log: Log }>

/** Counts a closed vote and signs its minutes. After a crash it goes on where it was. */
export async function finishVote({ sql, retry, signer, log }: FinishDeps, meeting: number): Promise<void> {
  if (!(await countElection({ sql, retry }, meeting))) return
  const isClosed = await retry(() =>
    sql.begin(async (tx) => {
      if ((await lockVote(tx, meeting))?.phase !== 'counting') return false
      const open =
        await tx`select from membership_meeting where id = ${meeting} and state = ${codeOf('open')}`
      if (open.count === 0) return true
      await writeLinkLog(tx, meeting)
      await countLongVote(tx, meeting, await readDecrypted(tx, meeting))
      // A meeting that is only finished would be given a room.
      await tx`update membership_meeting set state = ${codeOf('closed')} where id = ${meeting}`
      return true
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
      if (vote?.phase !== 'counting') return
      await tx`update plenum.long_vote set phase = 'over' where meeting_id = ${meeting}`
      await mailResult(tx, vote)
    }),
  )
}
