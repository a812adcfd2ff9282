// Members who got their link while a vote was running. Its voting list was fixed before, so a link gives them no vote.
import type { ISql, PendingQuery, Row } from 'postgres'

type Expression = PendingQuery<Row[]>

/**
 * SQL for the ids of those who were given their link after `since`. The log does not name many who are added at once:
 * they are those who are not on the voting list, and had been sent nothing.
 */
export const addedSince = (sql: ISql, meeting: Expression, since: Expression): Expression => sql`
  select member_id from plenum.link_log
  where meeting_id = ${meeting} and action = 'added' and done_at > ${since} and member_id is not null
  union select k.member_id from plenum.link_log entry join membership_membermeetingkey k using (meeting_id)
  where meeting_id = ${meeting} and action = 'added' and done_at > ${since} and entry.member_id is null
    and not exists (select from plenum.roll where meeting_id = k.meeting_id and member_id = k.member_id)
    and not exists (
      select from plenum.delivery where meeting_id = k.meeting_id and member_id = k.member_id and sent_at < entry.done_at)`

/** SQL for the ids of those who would have had a vote, had they been added before the opening. */
export const latecomers = (sql: ISql, meeting: Expression): Expression => sql`
  select member_id from (
    ${addedSince(sql, meeting, sql`(select opened_at from plenum.long_vote where meeting_id = ${meeting})`)}) added
  where not exists (select from plenum.roll where meeting_id = ${meeting} and member_id = added.member_id)
    and not exists (select from membership_meeting_meetingadmins where meeting_id = ${meeting} and member_id = added.member_id)
    and exists (select from plenum.invited(${meeting}::bigint, added.member_id::bigint) where not is_voteless)`

export const readLatecomers = (sql: ISql, meeting: number): Promise<{ id: number; name: string }[]> => sql`
  select user_id id, fullname as name from membership_member
  where user_id in (${latecomers(sql, sql`${meeting}`)}) order by fullname, user_id`
