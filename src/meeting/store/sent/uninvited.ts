import type { ISql } from 'postgres'
import { hasVoted } from '../turnout.ts'
import { comesBySignIn } from '../../../secretariat/provider.ts'

/** `waiting` is how many of them have a mail in the queue. */
type Uninvited = Readonly<{ count: number; waiting: number }>

/** Counts the voters whose present link has not been mailed, printed, handed out or used, who have not voted, and who do not sign in. */
async function countWithoutLink(sql: ISql, meeting: number, ifAnyWentOut: boolean): Promise<Uninvited> {
  // Each voter is looked up: with the statistics of a new vote, a join would compare everybody with everybody.
  const [counts] = await sql<[Uninvited]>`
    select count(*)::int count, count(*) filter (where i.due_at is not null or exists (select from plenum.post
      where meeting_id = k.meeting_id and member_id = k.member_id and kind = 'added' and due_at is not null))::int waiting
    from membership_membermeetingkey k left join lateral (select * from plenum.invitation where key_id = k.id offset 0) i on true
    where k.meeting_id = ${meeting} and num_nonnulls(i.sent_at, i.printed_at, i.exported_at, i.used_at) = 0
      and k.member_id in (select member_id from plenum.roll where meeting_id = ${meeting} and not struck) is true
      and ${hasVoted(sql, sql`k.meeting_id`, sql`k.member_id`)} is false
      and not ${comesBySignIn(sql)}
      and ${ifAnyWentOut} = exists (select from plenum.link_log
        where meeting_id = ${meeting} and action in ('mailed', 'printed', 'exported', 'shown'))`
  return counts
}

/** Counts nobody until some link of this vote has been given out. */
export const countUninvited = (sql: ISql, meeting: number): Promise<Uninvited> =>
  countWithoutLink(sql, meeting, true)

/** Counts only in a long vote of which no link at all has been given out. */
export async function countNeverInvited(sql: ISql, meeting: number): Promise<number> {
  const [isLong] =
    await sql`select from plenum.long_vote where meeting_id = ${meeting} and ending is distinct from 'calledOff'`
  return isLong ? (await countWithoutLink(sql, meeting, false)).count : 0
}
