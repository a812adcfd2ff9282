import type { ISql, PendingQuery, Row } from 'postgres'
import {
  ballotWaitsForOpening,
  hasQuestion,
  hasVoted,
  isOpenVote,
  outdatedNotices,
  readNewItems,
} from '../../meeting/api.ts'
import { findPeople, isFound } from '../../db/find-people.ts'
import { latecomers } from '../../secretariat/keys/latecomers.ts'
import { hasNewestMinutes, isStillMember } from '../../secretariat/minutes-mail.ts'
import { type Counts, type Group, type Invited, listedAtOnce, type Mailing } from './data.ts'
import { comesBySignIn } from '../../secretariat/provider.ts'

export type Whom = Group | Mailing | { member: number; isMinutes?: boolean }

/** Somebody who is invited, with all that a mail or a letter says about them. */
export type Holder = Readonly<{
  id: number
  keyId: number
  key: string
  name: string
  number: string | null
  email: string | null
  isGuest: boolean
  hasVote: boolean
  postal: Readonly<Record<'street' | 'postcode' | 'town' | 'country', string | null>>
  /** The parts of `plenum.notice_of` that are no longer as they were last told. */
  changed: readonly string[]
  /** The titles on the agenda that their last invitation lacked. */
  newItems?: readonly string[] | null
}>

/** SQL for a table of members and guests, with their numbers and addresses. */
export const addressees = (sql: ISql): PendingQuery<Row[]> => sql`(
  select member_id, number, email, false "isGuest" from plenum.member
  union all select member_id, null, email, true from plenum.invited_guest)`

/**
 * SQL for when key `k`, with invitation `i`, was first used. The link's page can be passed by, so coming to the meeting
 * counts too, unless that was with a link which has been replaced since.
 */
export const firstUse = (sql: ISql): PendingQuery<Row[]> => sql`least(i.used_at, (
  select min(s.came) from plenum.stay s
  where s.meeting_id = k.meeting_id and s.member_id = k.member_id and s.came > all (
    select l.done_at from plenum.link_log l
    where l.meeting_id = k.meeting_id and l.member_id = k.member_id and l.action = 'replaced')))`

/** SQL for whether the holder of key `k` is on the voting list of a meeting that has opened. */
export const isVoter = (sql: ISql): PendingQuery<Row[]> => sql`exists (
  select from plenum.roll where meeting_id = k.meeting_id and member_id = k.member_id and not struck)`

/** SQL for whether the holder of key `k` can vote in long vote `v` now, and has not. */
export const owesVote = (sql: ISql): PendingQuery<Row[]> =>
  sql`(${isOpenVote(sql)} and ${isVoter(sql)} and ${hasQuestion(sql, sql`k.member_id`)}
    and not ${hasVoted(sql, sql`k.meeting_id`, sql`k.member_id`)})`

/** The kinds of `plenum.post` that go to many, or stand in for an invitation. The organiser sees them wait, and can stop them. */
export const notices = ['opening', 'extension', 'added', 'result']

/**
 * SQL for a table of everybody who has a key to the meeting, with a column that is true for each `Whom` they are.
 * With a condition on a post's `due_at`, the planner would read all mails that have just been queued, for each member.
 */
const everybody = (sql: ISql, meeting: number): PendingQuery<Row[]> => sql`
  select k.id key_id, k.key, k.member_id id, p.fullname as name, e.number, e.email, e."isGuest", i.refusal, i.code,
    case when is_waiting then 'waiting' when is_refused then 'refused' when u.used_at is not null then 'used'
      when is_sent then 'sent' when i.unconfirmed > 0 then 'unconfirmed' when i.printed_at is not null then 'printed'
      when i.exported_at is not null then 'exported' else 'none' end progress,
    is_sent and not is_late is_sent, true "all", u.used_at is not null used, u.used_at is null unused, (e.email is null or is_refused) and not needs_none unmailed,
    not needs_none and not is_sent and not is_waiting and num_nonnulls(u.used_at, i.printed_at, i.exported_at) = 0 unsent,
    e.email is not null and not is_sent and not is_waiting and not is_late "toInvite",
    not is_waiting and case when v.phase is null then is_sent and u.used_at is null
      else e.email is not null and not is_refused and num_nonnulls(i.sent_at, i.printed_at, i.exported_at, u.used_at) > 0
        and ${owesVote(sql)} end "toRemind",
    not needs_none and (e.email is null or is_refused) and (num_nonnulls(u.used_at, i.printed_at, i.exported_at) = 0 and not is_sent or old.changed is not null
      or (greatest(i.printed_at, i.exported_at, '-infinity') < v.opened_at and ${ballotWaitsForOpening(sql)} and ${owesVote(sql)}) is true) "toPrint",
    i.sent_at, case when v.opened_at is not null then ${isVoter(sql)} end is_voter,
    old.notice, old.changed, old.changed is not null outdated, old.changed is not null and e.email is not null and not is_waiting "toUpdate",
    json_build_object('street', street, 'postcode', postcode, 'town', town, 'country', country) postal,
    has_minutes, is_member,
    is_member and e.email is not null and not has_minutes and not is_waiting "toReport"
  from membership_membermeetingkey k
    join membership_member p on p.user_id = k.member_id
    join ${addressees(sql)} e on e.member_id = k.member_id
    left join plenum.invitation i on i.key_id = k.id
    left join plenum.long_vote v on v.meeting_id = k.meeting_id
    left join plenum.member own on own.member_id = k.member_id
    cross join lateral (
      select (select jsonb_object_agg(version, changed) from ${outdatedNotices(sql, sql`${meeting}::bigint`)} notices) -> max(version)::text changed,
        max(version) notice
      from plenum.delivery where meeting_id = k.meeting_id and member_id = k.member_id) old
    cross join lateral (select ${firstUse(sql)} used_at, v.phase is not null and ${comesBySignIn(sql)} signs_in offset 0) u
    cross join lateral (select k.member_id in (${latecomers(sql, sql`${meeting}`)}) is_late) late
    cross join lateral (select signs_in or is_late needs_none) spared
    cross join lateral (select count(due_at) > 0 is_posted from plenum.post
      where meeting_id = k.meeting_id and member_id = k.member_id and kind = any(${notices}::text[])) post
    cross join lateral (select (i.due_at is not null or is_posted) and e.email is not null is_waiting,
      i.due_at is null and i.refusal is not null is_refused, coalesce(i.sent_to = e.email, false) is_sent,
      ${isStillMember(sql)} is_member, ${hasNewestMinutes(sql, meeting)} has_minutes) mail
  where k.meeting_id = ${meeting}`

/** SQL for a table of some of those who have a key. */
export const chosen = (sql: ISql, meeting: number, whom: Whom): PendingQuery<Row[]> => sql`
  select * from (${everybody(sql, meeting)}) invited
  where ${typeof whom === 'string' ? sql`${sql(whom)}` : sql`id = ${whom.member}`}`

/** Some of those who have a key, by name. Their keys are secret: see `takeLinks`. */
export async function readHolders(
  sql: ISql,
  meeting: number,
  whom: Whom,
  { from = 0, limit = null }: { from?: number; limit?: number | null } = {},
): Promise<Holder[]> {
  const only = typeof whom === 'string' ? null : whom.member
  const holders = await sql<(Holder & { notice: number })[]>`
    select id, key_id "keyId", key, name, number, email, postal, "isGuest", coalesce(changed, '[]') changed, notice,
      coalesce(is_voter, id in (select member_id from plenum.invited(${meeting}::bigint, ${only}::bigint) where not is_voteless)) "hasVote"
    from (${chosen(sql, meeting, whom)}) invited
    order by lower(normalize(name, nfd)), id offset ${from} limit ${limit}`
  const newItems = new Map<number, string[]>()
  for (const { changed, notice } of holders)
    if (changed.includes('agenda') && !newItems.has(notice))
      newItems.set(notice, await readNewItems(sql, meeting, notice))
  return holders.map(({ notice, ...holder }) => ({ ...holder, newItems: newItems.get(notice) ?? null }))
}

export type Link = Pick<Holder, 'id' | 'keyId' | 'key' | 'number' | 'name' | 'email'>

/** Like `readHolders`, with only what an export needs, so that it suits a whole list. */
export const readLinks = (sql: ISql, meeting: number, whom: Whom): Promise<Link[]> => sql<Link[]>`
  select id, key_id "keyId", key, number, name, email from (${chosen(sql, meeting, whom)}) invited
  order by lower(normalize(name, nfd)), id`

export async function countInvited(sql: ISql, meeting: number): Promise<Counts> {
  const [counts] = await sql<[Counts]>`
    select count(*)::int "all", count(*) filter (where used)::int used, count(*) filter (where unused)::int unused,
      count(*) filter (where unsent)::int unsent, count(*) filter (where unmailed)::int unmailed,
      count(*) filter (where "toInvite")::int "toInvite", count(*) filter (where "toRemind")::int "toRemind",
      count(*) filter (where outdated)::int outdated, count(*) filter (where "toUpdate")::int "toUpdate",
      count(*) filter (where "toReport")::int "toReport", count(*) filter (where has_minutes)::int reported,
      count(*) filter (where is_member and not (has_minutes or "toReport" or progress = 'waiting'))::int unreported,
      count(*) filter (where is_sent)::int sent, count(*) filter (where progress = 'waiting')::int waiting,
      count(*) filter (where progress = 'refused')::int refused, count(*) filter (where "toPrint")::int "toPrint"
    from (${everybody(sql, meeting)}) invited`
  return counts
}

/** Counts one group, which spares the look-ups that only the others need. */
export async function countChosen(sql: ISql, meeting: number, whom: Whom): Promise<number> {
  const [{ count }] = await sql<
    [{ count: number }]
  >`select count(*)::int from (${chosen(sql, meeting, whom)}) invited`
  return count
}

export type Search = Readonly<{ group: Group; search: string; from: number }>

/** One page of the list, by name. Those whose mail was refused come first. */
export async function findInvited(
  sql: ISql,
  meeting: number,
  { group, search, from }: Search,
): Promise<{ found: number; invited: Invited[] }> {
  const texts = sql`select id, concat_ws(' ', name, number, email) from (${chosen(sql, meeting, group)}) invited`
  const ids = await findPeople(sql, texts, search)
  const [page] = await sql<[{ found: number; invited: Invited[] }]>`
    with found as materialized (
      select id, name, number, email, progress, refusal from (${chosen(sql, meeting, group)}) invited
      where ${isFound(sql, sql`id`, ids)})
    select (select count(*)::int from found) found, coalesce(json_agg(page), '[]') invited
    from (
      select *, (select coalesce(json_agg(json_build_object('at', sent_at, 'way', way, 'address', address) order by sent_at), '[]')
        from plenum.delivery where meeting_id = ${meeting} and member_id = found.id) deliveries
      from found order by progress <> 'refused', lower(normalize(name, nfd)), id offset ${from} limit ${listedAtOnce}) page`
  return page
}
