// Which meetings and votes belong to a group, and so to its organisers.

import type { ISql, PendingQuery, Row } from 'postgres'

type Fragment = PendingQuery<Row[]>

/** SQL for the group that a meeting belongs to, or null. A run-off or a copy belongs to the group of its source. */
export const groupOfMeeting = (sql: ISql, meeting: Fragment): Fragment => sql`(
  select coalesce((select group_id from plenum.meeting_group where meeting_id = asked.id),
    (select group_id from plenum.inherited_group where meeting_id = asked.id))
  from (select ${meeting}::bigint id) asked)`

/** Only the organiser of a group has a `group`. It is null once that is deleted, and then they see nothing. */
export type Scope = Readonly<{ group?: number | null }>

/** SQL for whether a meeting is within somebody's scope. */
export const coversMeeting = (sql: ISql, { group }: Scope, meeting: Fragment): Fragment =>
  group === undefined ? sql`true` : sql`(${groupOfMeeting(sql, meeting)} = ${group}) is true`

/** SQL for whether a member is within somebody's scope. */
export const coversMember = (sql: ISql, { group }: Scope, member: Fragment): Fragment =>
  group === undefined
    ? sql`true`
    : sql`${member} in (select member_id from plenum.group_member where group_id = ${group})`

export const coversGroup = ({ group }: Scope, id: number): boolean => group === undefined || group === id

export async function isMeetingCovered(sql: ISql, scope: Scope, meeting: number): Promise<boolean> {
  return (
    scope.group === undefined ||
    (await sql`select where ${coversMeeting(sql, scope, sql`${meeting}`)}`).count > 0
  )
}

/** Those of `all` whose meeting is within the scope. */
export async function keepCovered<One>(
  sql: ISql,
  scope: Scope,
  all: One[],
  meetingOf: (one: One) => number | undefined,
): Promise<One[]> {
  if (scope.group === undefined) return all
  const rows = await sql<
    { id: number }[]
  >`select id from membership_meeting m where ${coversMeeting(sql, scope, sql`m.id`)}`
  const covered = new Set<number | undefined>(rows.map(({ id }) => id))
  return all.filter((one) => covered.has(meetingOf(one)))
}
