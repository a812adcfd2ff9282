// Looks after an election that needs its tellers: after each change that concerns them, and now and then by the clock.

import type { ISql, PendingQuery, Row, TransactionSql } from 'postgres'
import { acceptanceEnd } from '../organising.ts'
import type { MemberId } from '../../model/member.ts'
import { refreshSetup } from '../open.ts'
import { isDueToOpen } from '../phases.ts'
import { openingTime, readVote } from '../read.ts'
import { Refused } from '../refused.ts'
import { takeStep } from '../steps.ts'
import { callTellers } from './calls.ts'
import { phaseHas, phasesWith } from '../../voting/phase-kinds.ts'

/** SQL for the meetings that are to be looked at. Members and candidates change without a word to the election. */
export const unwatched = (sql: ISql): PendingQuery<Row[]> => sql`
  select meeting_id from plenum.election e join plenum.long_vote l using (meeting_id) join membership_meeting m on m.id = meeting_id
  where e.tellers > 0 and (l.phase in ${phasesWith(sql, 'isScheduled')} or e.stage in ('shuffling', 'decrypting'))
    and (e.remind_at <= now() or e.watched_at < now() - interval '5 minutes'
      or ${acceptanceEnd(sql)} between e.watched_at and now() or ${openingTime(sql)} between e.watched_at and now())`

/** The caller holds the vote's lock. `present` is a teller who is looking at their page. */
export async function watchTellers(tx: TransactionSql, meeting: number, present?: MemberId): Promise<void> {
  const watched =
    await tx`update plenum.election set watched_at = now() where meeting_id = ${meeting} and tellers > 0`
  const vote = watched.count > 0 && (await readVote(tx, meeting))
  if (!vote) return
  try {
    if (phaseHas(vote.phase, 'isScheduled')) await tx.savepoint((inner) => refreshSetup(inner, vote))
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    // Until the opening, the officers have time to mend what their page names as the obstacle.
    if (isDueToOpen(vote))
      await takeStep(tx, vote, {
        phase: 'draft',
        incident: { type: 'unopened', cause: error.rejection.code ?? '' },
      })
  }
  await callTellers(tx, meeting, present)
}
