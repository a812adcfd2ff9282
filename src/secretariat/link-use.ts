import type { ISql } from 'postgres'
import { oweRewrite } from '../db/rewrite.ts'

/**
 * Records the first use of a link, which is given by its key or its member. Call it wherever a link's holder acts, but
 * not where a page is only opened: mail scanners do that too.
 */
export async function noteUse(tx: ISql, meeting: number, link: string | number): Promise<void> {
  await tx`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, used_at)
    select id, meeting_id, member_id, now()
    from (select * from membership_membermeetingkey
      where ${typeof link === 'string' ? tx`meeting_id = ${meeting} and key = ${link} for share` : tx`member_id = ${link} offset 0`}) k
    where meeting_id = ${meeting} and exists (select from plenum.association)
    on conflict (key_id) do update set used_at = now() where known.used_at is null`
}

/**
 * Dates each first use during a vote back to its opening, as those times have the order of the secret ballots. The rows are
 * written anew, since they have that order on disk too.
 */
export async function blurUses(tx: ISql, meeting: number, opening: string): Promise<void> {
  await tx`
    update plenum.invitation set used_at = ${opening}::text::timestamptz
    where meeting_id = ${meeting} and used_at > ${opening}::text::timestamptz`
  await tx`
    with used as (delete from plenum.invitation where meeting_id = ${meeting} and used_at is not null returning *)
    insert into plenum.invitation select * from used order by key_id`
  await oweRewrite(tx, 'plenum.invitation')
}

/** Part of a migration: the online votes that are stored count as uses of the links with which they were cast. */
export const votesAsUses = `
  do $$ begin if exists (select from plenum.association) then
    insert into plenum.invitation as known (key_id, meeting_id, member_id, used_at)
    select k.id, k.meeting_id, k.member_id, min(cast_at)
    from membership_membermeetingkey k join (
      select meeting_id, member_id, cast_at from plenum.written_vote where received_on is null
      union all select meeting_id, member_id, cast_at from plenum.election_credential) votes using (meeting_id, member_id)
    where cast_at is not null and not exists (select from plenum.link_log l
      where l.meeting_id = k.meeting_id and l.member_id = k.member_id and l.action = 'replaced' and l.done_at > cast_at)
    group by 1, 2, 3
    on conflict (key_id) do update set used_at = least(known.used_at, excluded.used_at);
  end if; end $$`
