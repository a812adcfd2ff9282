import type { ISql } from 'postgres'
import { lockRoll } from './keys/roll-lock.ts'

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
    insert into plenum.identity (issuer, subject, member_id, way, bound_on)
    select issuer, subject, member_id, way, least(bound_on, ${vote.day}::text::date) from bound order by member_id`
  await tx`
    with dated as (delete from plenum.sign_in where ${isVoter()} returning *)
    insert into plenum.sign_in (member_id, day, account, times)
    select member_id, least(day, ${vote.day}::text::date), account, sum(times) from dated group by 1, 2, 3 order by 1, 2, 3`
}
