// The end of a long vote has three steps, each stored before the next: closing, counting, and signing the minutes.

import type { Sql, TransactionSql } from 'postgres'
import { storeCircumstances } from '../store/sent/circumstances.ts'
import type { Retry } from '../../db/contention.ts'
import { noteStandingOrganisers } from './standing-officers.ts'
import { countElection, readDecrypted } from './secret/tally.ts'
import type { Log } from '../events.ts'
import type { Signer } from '../minutes/sign.ts'
import { finishing } from '../store/finishing.ts'
import { signMinutes } from '../store/minutes.ts'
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
import { threaded } from '../../db/threads/threaded.ts'
import { type Signing, threadedWithSigner } from '../store/threaded.ts'

export type FinishDeps = Readonly<{ sql: Sql; retry: Retry; signer: Signer | null; log: Log }>

/** Returns whether the vote is counted and its record has ended. */
const countVote = threaded('countVote', async (tx: TransactionSql, meeting: number): Promise<boolean> => {
  const vote = await lockVote(tx, meeting)
  if (vote?.phase !== 'counting') return false
  const open = await tx`select from membership_meeting where id = ${meeting} and state = ${codeOf('open')}`
  if (open.count === 0) return true
  await writeLinkLog(tx, meeting)
  const decrypted = await readDecrypted(tx, meeting)
  await countLongVote(tx, meeting, decrypted)
  // A count that was given up has no result to hold.
  const hold = decrypted?.result === null ? null : holding(vote)
  await takeStep(tx, vote, hold)
  await settleAtCount(tx, vote)
  await (hold ? noteStandingOrganisers(tx, meeting) : endRecord(tx, meeting))
  // The draft then has the notes that members will get.
  if (hold) await storeCircumstances(tx, meeting)
  return !hold
})

const sealAndSign = threadedWithSigner(
  'sealAndSign',
  async (signing: Signing<Sql>, meeting): Promise<string | null> => {
    await sealRecord(signing.sql, signing.retry, meeting, true)
    return await signMinutes(signing, meeting)
  },
)

const completeVote = threadedWithSigner(
  'completeVote',
  async ({ sql, retry, signer }: Signing<Sql>, meeting): Promise<void> => {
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
  },
)

/** Counts a closed vote and signs its minutes, unless its result is held. After a crash it goes on where it was. */
export async function finishVote(deps: FinishDeps, meeting: number): Promise<void> {
  const { sql, retry, log } = deps
  if (!(await countElection(deps, meeting))) return
  if (!(await retry(() => sql.begin((tx) => countVote(tx, meeting))))) return
  const wrong = await finishing(meeting, () => sealAndSign(deps, meeting))
  if (wrong) log({ level: 'error', event: 'minutesRefused', meeting, reason: wrong })
  await completeVote(deps, meeting)
}
