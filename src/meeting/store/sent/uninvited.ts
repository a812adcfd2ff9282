import type { ISql, PendingQuery, Row } from 'postgres'
import { hasVoted } from '../turnout.ts'
import { comesBySignIn } from '../../../secretariat/provider.ts'

/** `waiting` is how many of them have a mail in the queue. */
type Uninvited = Readonly<{ count: number; waiting: number }>

/**
 * SQL for the keys `k` of the voters whose present link has not been mailed, printed, handed out or used, who have not voted,
 * and who do not sign in. Each voter is looked up: with the statistics of a new vote, a join would compare everybody with everybody.
 */
const withoutLink = (
  sql: ISql,
  meeting: number,
  ifAnyWentOut: boolean,
  isEntered: PendingQuery<Row[]> = sql`false`,
): PendingQuery<Row[]> => sql`
    membership_membermeetingkey k left join lateral (select * from plenum.invitation where key_id = k.id offset 0) i on true
    where k.meeting_id = ${meeting} and num_nonnulls(i.sent_at, i.printed_at, i.exported_at, i.used_at) = 0
      and k.member_id in (select member_id from plenum.roll where meeting_id = ${meeting} and not struck) is true
      and (${hasVoted(sql, sql`k.meeting_id`, sql`k.member_id`)} is false or ${isEntered})
      and not ${comesBySignIn(sql)}
      and ${ifAnyWentOut} = exists (select from plenum.link_log
        where meeting_id = ${meeting} and action in ('mailed', 'printed', 'exported', 'shown'))`

/** SQL for whether an invitation has gone to the holder of key `k`, perhaps with a link that was replaced since. */
const wasInvited = (sql: ISql): PendingQuery<Row[]> =>
  sql`exists (select from plenum.delivery where meeting_id = k.meeting_id and member_id = k.member_id offset 0)`

async function countKeys(sql: ISql, keys: PendingQuery<Row[]>): Promise<Uninvited> {
  const [counts] = await sql<[Uninvited]>`
    select count(*)::int count, count(*) filter (where i.due_at is not null or exists (select from plenum.post
      where meeting_id = k.meeting_id and member_id = k.member_id and kind = 'added' and due_at is not null))::int waiting
    from ${keys}`
  return counts
}

type Unsent = Readonly<{ member: number; kind: 'uninvited' | 'notReinvited' }>

/** The voters whom `countUnsent` counts, without those who came to a meeting all the same. An officer's entry shows no invitation. */
export async function readUnsent(sql: ISql, meeting: number): Promise<Unsent[]> {
  const isEntered = sql`exists (
    select from plenum.written_vote where meeting_id = k.meeting_id and member_id = k.member_id and received_on is not null)`
  const [{ unsent }] = await sql<[{ unsent: Unsent[] }]>`
    select to_json(array(
      select json_build_object('member', member_id, 'kind', case when ${wasInvited(sql)} then 'notReinvited' else 'uninvited' end)
      from (select k.meeting_id, k.member_id from ${withoutLink(sql, meeting, true, isEntered)}
        except select meeting_id, member_id from plenum.stay where meeting_id = ${meeting}
        except select meeting_id, member_id from plenum.check_in where meeting_id = ${meeting} and undone_by is null) k
      order by member_id)) unsent`
  return unsent
}

/** Whether it is a meeting to which no invitation went out. A chair gets their link to run it, so that counts only if all voters are chairs. */
export async function isNoneInvited(sql: ISql, meeting: number): Promise<boolean> {
  const chairs = (): PendingQuery<Row[]> =>
    sql`select member_id from membership_meeting_meetingadmins where meeting_id = ${meeting}`
  const [sign] = await sql`
    select from plenum.long_vote where meeting_id = ${meeting}
    union all select from plenum.delivery where meeting_id = ${meeting} and (member_id not in (${chairs()})
      or not exists (select from plenum.roll where meeting_id = ${meeting} and not struck and member_id not in (${chairs()})))
    limit 1`
  return sign === undefined
}

/** The voters whose present link has yet to go out. It counts nobody until some link of this vote has been given out. */
export const countUnsent = (sql: ISql, meeting: number): Promise<Uninvited> =>
  countKeys(sql, withoutLink(sql, meeting, true))

/** Those of them who have had no invitation at all. */
export const countUninvited = (sql: ISql, meeting: number): Promise<Uninvited> =>
  countKeys(sql, sql`${withoutLink(sql, meeting, true)} and not ${wasInvited(sql)}`)

/** Counts only in a long vote of which no link at all has been given out. */
export async function countNeverInvited(sql: ISql, meeting: number): Promise<number> {
  const [isLong] =
    await sql`select from plenum.long_vote where meeting_id = ${meeting} and ending is distinct from 'calledOff'`
  return isLong ? (await countKeys(sql, withoutLink(sql, meeting, false))).count : 0
}

/** Counts the voting members who were left out where an organiser has chosen by name. A run-off keeps the voters of its first round. */
export async function countUnselected(sql: ISql, meeting: number): Promise<number> {
  const [{ count }] = await sql<[{ count: number }]>`
    select count(*)::int from (
      select member_id from plenum.member where entitled and not is_voteless
        and exists (select from membership_meeting where id = ${meeting} and not allmembers)
        and not exists (select from plenum.meeting_group where meeting_id = ${meeting})
        and not exists (select from plenum.long_vote where meeting_id = ${meeting} and run_off_of is not null)
      except select member_id from membership_meeting_members where meeting_id = ${meeting}
      except select member_id from plenum.roll where meeting_id = ${meeting}) others`
  return count
}
