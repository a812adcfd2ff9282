// Lets the work that follows a change of a few members leave all others alone.
import type { ISql, PendingQuery, Row } from 'postgres'

/** The members to look at, or null for all. */
export type MemberScope = readonly number[] | null

/** For more members than this, one pass over the list is cheaper than a look at each. */
export const maxInScope = 20

export function scopeOf(members: Iterable<number>): MemberScope {
  const distinct = new Set(members)
  return distinct.size > maxInScope ? null : [...distinct]
}

/** SQL for whether a row's `member_id` is in the scope. */
export const isInScope = (sql: ISql, scope: MemberScope): PendingQuery<Row[]> =>
  scope ? sql`member_id = any(${[...scope]}::int[])` : sql`true`

/** SQL for the rows of `plenum.invited` that are in the scope. */
export const invitedIn = (sql: ISql, meeting: number, scope: MemberScope): PendingQuery<Row[]> => {
  if (!scope) return sql`plenum.invited(${meeting}::bigint)`
  // The limit tells the planner that these are few, so that it joins other tables by their keys.
  return sql`(select e.* from unnest(${[...scope]}::bigint[]) id, plenum.invited(${meeting}::bigint, id) e limit ${scope.length})`
}
