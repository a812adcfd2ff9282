import type { ISql } from 'postgres'
import { connectingActs } from '../activity/changes.ts'
import { lockRoll } from './keys/roll-lock.ts'
import { oweRewrite } from '../db/rewrite.ts'

/**
 * Dates the sign-ins of a secret vote's voters back to its opening, as they have the order of the ballots. The rows are written
 * anew, since they have that order on disk too. That also ends the passes to their pages, which have exact times.
 */
export async function blurSignIns(tx: ISql, meeting: number): Promise<void> {
  const [vote] = await tx<{ day: string }[]>`
    select (opened_at at time zone coalesce(plenum.known_zone(a.zone), current_setting('timezone')))::date::text as day
    from plenum.long_vote, plenum.association a where meeting_id = ${meeting} and opened_at is not null
      and exists (select from plenum.sign_in union all select from plenum.identity)`
  if (!vote) return
  // A binding that ends meanwhile must not be written again.
  await lockRoll(tx)
  const isVoter = () => tx`(member_id in (
    select member_id from plenum.election_credential where meeting_id = ${meeting} and ballots > 0)) is true`
  await tx`
    with bound as (delete from plenum.identity where ${isVoter()} returning *)
    insert into plenum.identity (issuer, client, claim, subject, shown_as, member_id, way, bound_on)
    select issuer, client, claim, subject, shown_as, member_id, way, least(bound_on, ${vote.day}::text::date) from bound order by member_id`
  await tx`
    with dated as (delete from plenum.sign_in where ${isVoter()} returning *)
    insert into plenum.sign_in (member_id, day, account, times)
    select member_id, least(day, ${vote.day}::text::date), account, sum(times) from dated group by 1, 2, 3 order by 1, 2, 3`
  // An account has to stay newer than an answer that it could still replace in another vote (`isAccountNewer`).
  // Such entries all get the time of the count instead.
  const afterAnswers = tx`
    select entry.id from plenum.activity entry join (
      select meeting_id, member_id, cast_at from plenum.written_vote
      union all select meeting_id, member_id, cast_at from plenum.election_credential) answer on answer.member_id = entry.member
    where entry.act = any(${[...connectingActs]}::text[])
      and answer.meeting_id = any(array(select id from membership_meeting where state < 2 and id <> ${meeting}))
      and cast_at between (select opened_at from plenum.long_vote where meeting_id = ${meeting}) and entry.done_at`
  // The log's entries keep their numbers, and take them in the order of the list.
  await tx`
    with logged as (
      delete from plenum.activity a using plenum.member, plenum.long_vote v
      where member_id = a.member and v.meeting_id = ${meeting} and act = any(${[...connectingActs]}::text[]) and done_at > opened_at and ${isVoter()}
      returning a.*, case when a.id in (${afterAnswers}) then statement_timestamp() else opened_at end blurred_at)
    insert into plenum.activity (id, done_at, actor_type, actor, act, member, name) overriding system value
    select numbers.id, blurred_at, actor_type, actor, act, member, name
    from (select id, row_number() over (order by id) place from logged) numbers
      join (select *, row_number() over (order by member, id) place from logged) entries using (place)
    order by place`
  // Signing out writes a member's keys. A meeting under way may be writing its own.
  await tx`
    with fetched as (
      delete from membership_membermeetingkey where ${isVoter()} and id in (select key_id from plenum.invitation where by_sign_in)
        and meeting_id not in (select id from membership_meeting where state = 1 except select meeting_id from plenum.long_vote)
      returning *)
    insert into membership_membermeetingkey select * from fetched order by id`
  await oweRewrite(tx, 'plenum.identity', 'plenum.sign_in', 'plenum.activity', 'membership_membermeetingkey')
}
