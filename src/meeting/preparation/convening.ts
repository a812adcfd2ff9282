import type { ISql, PendingQuery, Row } from 'postgres'
import { readRules } from './rules.ts'
import type { Convening } from './convening-data.ts'
import { comesBySignIn } from '../../secretariat/provider.ts'

// The association door writes who was invited, and the meeting door needs it too.

type Expression = PendingQuery<Row[]>

/**
 * SQL for a table of the versions of a meeting's notice that no longer hold, with the names of what has
 * `changed`. Once business has begun, agenda, papers and rules are the chair's. This only finds who
 * needs a new invitation; `store/sent/` says how an item differs.
 */
export const outdatedNotices = (sql: ISql, meeting: Expression): Expression => sql`(
  select n.version, array(select key from jsonb_each(n.told - settled) where value <> present -> key) changed
  from plenum.notice n,
    (select plenum.notice_of(${meeting}) present, case when exists (
      select from plenum.item where meeting_id = ${meeting} and started_at is not null) then '{agenda,papers,terms}'::text[] else '{}' end settled offset 0) p
  where n.meeting_id = ${meeting} and n.told - settled <> present - settled)`

/** SQL for a meeting's `Convening`. It is null on a site's database, where Plenum invites nobody. */
const convening = (sql: ISql, meeting: number, noticeDays: number | null): Expression => sql`(
  with planned as materialized (
    select held.id, zone, (held.dateandtime at time zone zone)::date as day, ${noticeDays}::int days,
      case when d.typed_up_by is null then 'infinity' else held.dateandtime end last_notice
    from membership_meeting held left join plenum.details d on d.meeting_id = held.id
      cross join coalesce(plenum.known_zone(d.timezone), current_setting('timezone')) zone
    where held.id = ${meeting}::bigint and exists (select from plenum.association)),
  same_day as materialized (
    select version from planned join plenum.notice n on n.meeting_id = planned.id
    where (to_timestamp((n.told ->> 'begins')::bigint) at time zone zone)::date = day),
  roll as materialized (
    select p.fullname, reached.*, planned.id in (select meeting_id from plenum.long_vote) and ${comesBySignIn(sql)} signs_in
    from planned join membership_membermeetingkey k on k.meeting_id = planned.id
      join plenum.member e on e.member_id = k.member_id join membership_member p on p.user_id = k.member_id
      -- Looked up for each member: with the statistics of a new meeting, a join would compare everybody with everybody.
      cross join lateral (
        select (array_agg(s.way order by s.sent_at))[1] way, max(s.version) as version,
          (min(s.sent_at) at time zone zone)::date as first,
          bool_or((s.sent_at at time zone zone)::date <= day - days and s.version in (select version from same_day)) is_timely
        from plenum.delivery s where s.meeting_id = k.meeting_id and s.member_id = k.member_id and s.sent_at < last_notice) reached)
  select jsonb_build_object('day', day, 'today', (now() at time zone zone)::date, 'noticeDays', days, 'lastDay', day - days,
    'members', (select count(*) from roll),
    'ways', (select coalesce(jsonb_agg(one order by one.first, one.members desc, one.way), '[]') from (
      select way, count(*) members, min(first) as first, max(first) as last from roll where way is not null group by way) one),
    'unreached', (select count(*) from roll where way is null and not signs_in),
    'unreachedNames', to_jsonb(array(select fullname from roll where way is null and not signs_in order by fullname limit 20)),
    'late', (select count(*) from roll where days is not null and way is not null and is_timely is not true),
    'outdated', (select count(*) from roll where version = any(array(select version from ${outdatedNotices(sql, sql`planned.id`)} old))))
  from planned)`

/** When and how a meeting's members were invited, who was not reached, and the period of notice. */
export async function readConvening(sql: ISql, meeting: number): Promise<Convening | null> {
  const rules = await readRules(sql, meeting)
  const [{ facts }] = await sql<[{ facts: Convening | null }]>`
    select ${convening(sql, meeting, rules?.noticeDays ?? null)} facts`
  return facts
}

/** SQL for whether anybody but its chairs was invited to a meeting. Until then it may be no more than a trial. */
export const isConvened = (sql: ISql, meeting: PendingQuery<Row[]>): PendingQuery<Row[]> => sql`exists (
  select from plenum.delivery sent where meeting_id = ${meeting} and not exists (
    select from membership_meeting_meetingadmins where meeting_id = sent.meeting_id and member_id = sent.member_id))`
