// How much depends on each entry of the list of members. An import keeps the weightier of one person's entries.
import type { ISql, PendingQuery, Row } from 'postgres'
import type { MemberId } from '../model/member.ts'
import { losingAdvance } from '../preparation/advance/guard.ts'

/** SQL for the `meeting_id` and `member_id` of each nomination of a member. */
export const nominatedMembers = (sql: ISql): PendingQuery<Row[]> => sql`
  select meeting_id, (candidate ->> 'user')::bigint member_id
  from plenum.item, jsonb_path_query(candidates, '$[*] ? (@.user > 0)') candidate`

/** In meetings that are not finished, what would be lost with a record weighs most. An open vote keeps its voters anyway. */
export async function readRecordUses(sql: ISql): Promise<Map<MemberId, number>> {
  const rows = await sql<{ id: number; weight: number }[]>`
    select member_id::int id, sum(distinct uses.weight)::int weight from (
      select m.id meeting_id, member_id, 64 weight from membership_meeting m, lateral (${losingAdvance(sql)}) voted
      union all select meeting_id, member_id, 32 from (${nominatedMembers(sql)}) nominated
      union all select meeting_id, member_id, 16 from membership_meeting_meetingadmins
      union all select meeting_id, member_id, 16 from plenum.election_teller
      union all select meeting_id, unnest(array[principal_id, holder_id]), 8 from plenum.mandate where ended_at is null
      union all select meeting_id, member_id, 4 from membership_meeting_members
        where meeting_id not in (select meeting_id from plenum.meeting_group)
      union all select meeting_id, member_id, 2 from plenum.written_vote
      union all select meeting_id, member_id, 2 from plenum.election_credential where ballots > 0
      union all select k.meeting_id, k.member_id, 1 from membership_membermeetingkey k
        join plenum.invitation i on i.key_id = k.id where i.used_at is not null) uses
      join plenum.member using (member_id)
    where meeting_id in (select id from membership_meeting where state < 2) group by 1`
  return new Map(rows.map(({ id, weight }) => [id, weight]))
}
