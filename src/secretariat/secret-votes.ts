// What the organiser's list and the mails need to know of a secret long vote.

import type { ISql, PendingQuery, Row } from 'postgres'

/** SQL for whether long vote `l` waits for tellers whose step is overdue. */
export const hasLateTellers = (sql: ISql): PendingQuery<Row[]> => sql`
  exists (select from plenum.election e where e.meeting_id = l.meeting_id and l.phase in ('waiting', 'counting')
    and e.stage in ('keys', 'shuffling', 'decrypting') and e.round_due <= now())`

/** Whether a ballot was counted for this member. It is undefined unless they had a vote in a secret vote that is counted. */
export async function readOwnBallot(
  sql: ISql,
  meeting: number,
  member: number,
): Promise<{ isCounted: boolean } | undefined> {
  const [own] = await sql<{ isCounted: boolean }[]>`
    select ballots > 0 "isCounted" from plenum.election_credential join plenum.election using (meeting_id)
    where meeting_id = ${meeting} and member_id = ${member} and stage = 'done'`
  return own
}
