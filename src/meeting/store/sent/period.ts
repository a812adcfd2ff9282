// SQL for the bounds within which a meeting looks at the activity log.

import type { ISql, PendingQuery, Row } from 'postgres'
import { lookBackDays, touchDays } from '../../minutes/facts.ts'

export const openingTime = (sql: ISql, meeting: number): PendingQuery<Row[]> =>
  sql`select roll_fixed_at from plenum.assembly where meeting_id = ${meeting}`

export const lookBackStart = (sql: ISql, meeting: number): PendingQuery<Row[]> =>
  sql`coalesce((${openingTime(sql, meeting)}), now()) - make_interval(days => ${lookBackDays})`

/** The last entry before anything was sent to members. */
export const entryAtSending = (sql: ISql, meeting: number): PendingQuery<Row[]> =>
  sql`select min(last_entry) from plenum.sent_plan where meeting_id = ${meeting}`

/** Without an invitation the opening counts, and before both the present. */
export const touchStart = (sql: ISql, meeting: number): PendingQuery<Row[]> => sql`
  least((select min(sent_at) from plenum.delivery where meeting_id = ${meeting}), (${openingTime(sql, meeting)}), now())
    - make_interval(days => ${touchDays})`
