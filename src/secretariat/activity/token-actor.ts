// A token acts under a name that says who made it. The log, incidents and minutes all use that name.

import type { ISql, PendingQuery, Row } from 'postgres'

/** A token's own name has no brackets, so the maker's can be read back. */
export const tokenActorName = (maker: string, token: string): string => `${maker} (API token ${token})`

/** SQL for the organiser who answers for entry `a` of the activity log, or null. */
export const answeringOrganiser = (sql: ISql): PendingQuery<Row[]> => sql`(case a.actor_type
  when 'organiser' then a.actor when 'token' then substring(a.actor from '^(.*) [(]API token [^()]+[)]$') end)`

/** SQL for whether entry `a` concerns this meeting. A change of members names none, but the log of links has it at the same time. */
export const concernsMeeting = (
  sql: ISql,
  meeting: number,
): PendingQuery<Row[]> => sql`(a.meeting = ${meeting}
  or (a.actor, a.done_at) in (select organiser, done_at from plenum.link_log where meeting_id = ${meeting}))`
