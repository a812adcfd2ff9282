import type { ISql, PendingQuery, Row } from 'postgres'
import { Conflict } from '../../../hub/room-rules.ts'
import { invitedIn, type MemberScope } from '../../../secretariat/keys/member-scope.ts'
import { isOutsideBody } from '../../preparation/groups.ts'
import type { AssemblyWrite } from '../../model/writes.ts'

/** SQL for who would be on the roll now, each with their weight. On a site's database plenum.member is empty. */
export const entitledWithWeights = (
  sql: ISql,
  meeting: number,
  scope: MemberScope = null,
): PendingQuery<Row[]> => sql`
  select e.member_id, e.name, e.is_voteless, coalesce(w.weight, l.weight, 1) weight
  from ${invitedIn(sql, meeting, scope)} e
    left join plenum.weight w on w.meeting_id = ${meeting} and w.member_id = e.member_id
    left join plenum.member l on l.member_id = e.member_id
  where not (e.is_voteless and ${isOutsideBody(sql, meeting, sql`e.member_id`)})`

/** Whether shares have been entered for a member: at this meeting's desk, or in a list of members that has shares. */
export async function hasShares(sql: ISql, meeting: number, member: number): Promise<boolean> {
  const found = await sql`
    select from plenum.weight where meeting_id = ${meeting} and member_id = ${member}
    union all select from plenum.member where weight <> 1 limit 1`
  return found.count > 0
}

export async function storeWeights(
  tx: ISql,
  meeting: number,
  { given, by }: NonNullable<AssemblyWrite['weights']>,
): Promise<void> {
  const open = await tx`
    select from plenum.assembly where meeting_id = ${meeting} and roll_fixed_at is null for update`
  if (open.count === 0) throw new Conflict('the roll was fixed elsewhere')
  const { count } = await tx`
    insert into plenum.weight (meeting_id, member_id, weight, changed_by)
    select ${meeting}::bigint, member, weight::numeric, ${by}::bigint
    from unnest(${given.map(({ user }) => user)}::bigint[], ${given.map(({ weight }) => weight)}::text[]) g(member, weight)
    on conflict (meeting_id, member_id) do update set weight = excluded.weight, changed_by = excluded.changed_by`
  await tx`select plenum.require_rows('plenum.weight', ${count}, ${given.length})`
}
