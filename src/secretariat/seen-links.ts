// Finds that an organiser has seen a member's link, and so can vote with it.
import type { ISql } from 'postgres'

/**
 * Whether an organiser has seen a member's link although the member had it anyway: by mail, by signing in, or because they had
 * answered with it at `at`. Without that condition, each change of mind would be suspect where invitations go by letter.
 */
export async function wasLinkSeenNeedlessly(
  sql: ISql,
  meeting: number,
  member: number,
  at: string,
): Promise<boolean> {
  const [link] = await sql<{ seen: Date | null; hasOwnWay: boolean }[]>`
    select sent_at is not null or by_sign_in "hasOwnWay", greatest(exported_at, printed_at, (
      select case when action = 'shown' then done_at end from plenum.link_log
      where meeting_id = ${meeting} and member_id = ${member} and action in ('shown', 'replaced') order by id desc limit 1)) seen
    from membership_membermeetingkey k join plenum.invitation i on i.key_id = k.id
    where k.meeting_id = ${meeting} and k.member_id = ${member}`
  if (!link?.seen) return false
  return link.hasOwnWay || new Date(link.seen).getTime() > Date.parse(at)
}

/** It holds for earlier links too. The log does not name the members of an export or a print run, so those count for all. */
export async function mayLinkBeSeen(sql: ISql, meeting: number, member: number): Promise<boolean> {
  const entries = await sql`
    select from plenum.link_log where meeting_id = ${meeting} and action in ('shown', 'exported', 'printed')
      and coalesce(member_id = ${member}, true) limit 1`
  return entries.count > 0
}
