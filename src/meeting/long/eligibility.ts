import type { ISql } from 'postgres'
import { followGroups, groupUses } from '../preparation/groups.ts'
import type { MemberId } from '../model/member.ts'
import type { Vote } from './read.ts'
import { refused } from './refused.ts'

type Ruled = Pick<Vote, 'meeting' | 'terms'>

/** Whether the terms let somebody stand, on the day of the opening. Null is a person outside the list. */
export async function mayStand(
  sql: ISql,
  { meeting, terms }: Ruled,
  member: MemberId | null,
): Promise<boolean> {
  const [group = null, days = null] = [terms.standingGroup?.group, terms.standingDays]
  if (group === null && days === null) return true
  const found = await sql`
    select from plenum.member m where member_id = ${member}::bigint
      and coalesce(joined_on + ${days}::int <= plenum.meeting_day(${meeting}::bigint), true)
      and (${group}::bigint is null or exists (select from plenum.group_member where group_id = ${group} and member_id = m.member_id))`
  return found.count > 0
}

export async function requireMayStand(
  sql: ISql,
  vote: Ruled,
  member: MemberId | null,
  name: string,
): Promise<void> {
  if (!(await mayStand(sql, vote, member))) throw refused('mayNotStand', { name })
}

/** Reads the groups that an unopened vote names into its questions. A copy can name a group that has been deleted. */
export async function resolveGroups(tx: ISql, meeting: number): Promise<void> {
  const missing = await tx`
    select from ${groupUses(tx)} u where meeting_id = ${meeting} and group_id not in (select id::text from plenum.member_group)`
  if (missing.count > 0) throw refused('noGroup')
  const title = await followGroups(tx, meeting)
  if (title !== null) throw refused('groupTooLarge', { title })
}
