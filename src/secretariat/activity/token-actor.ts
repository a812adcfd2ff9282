// A token acts under a name that says who made it. The log, incidents and minutes all use that name.

import type { ISql, PendingQuery, Row } from 'postgres'

/** A token's own name has no brackets, so the maker's can be read back. */
export const tokenActorName = (maker: string, token: string): string => `${maker} (API token ${token})`

/** SQL for the organiser who answers for entry `a` of the activity log, or null. */
export const answeringOrganiser = (sql: ISql): PendingQuery<Row[]> => sql`(case a.actor_type
  when 'organiser' then a.actor when 'token' then substring(a.actor from '^(.*) [(]API token [^()]+[)]$') end)`
