// The chair of a long vote whose rules give the chair only a casting vote.

import type { ISql, PendingQuery, Row } from 'postgres'
import type { MemberId } from '../model/member.ts'

/** SQL for that member in long vote `l` with the rules of `y`, or null. Until it is fixed, it is the only person in charge. */
export const castingChair = (sql: ISql): PendingQuery<Row[]> => sql`
  case when y.rules ->> 'castingVoteOnly' = 'true' then nullif(coalesce(l.chair_id, (
    select min(member_id) from membership_meeting_meetingadmins where meeting_id = l.meeting_id having count(*) = 1)), 0) end`

/** From now on, putting somebody else in charge neither takes a vote away nor gives one. */
export async function fixChair(
  tx: ISql,
  { meeting, chair }: { meeting: number; chair: MemberId | null },
): Promise<void> {
  await tx`update plenum.long_vote set chair_id = ${chair ?? 0} where meeting_id = ${meeting}`
}
