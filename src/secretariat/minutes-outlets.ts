import type { ISql } from 'postgres'

/** Whether the association has mailed, published, shared or announced a meeting's decisions. A mail that waits counts, since it may be written at any moment. */
export async function wereMinutesPassedOn(sql: ISql, meeting: number): Promise<boolean> {
  const outlets = await sql`
    select from plenum.invitation
    where meeting_id = ${meeting} and (minutes_first_sent_at is not null or occasion = 'minutes')
    union all select from plenum.published_result where meeting_id = ${meeting}
    union all select from plenum.shared_minutes where meeting_id = ${meeting}
    union all select from plenum.webhook_event where meeting_id = ${meeting} and type = 'result.announced' limit 1`
  return outlets.count > 0
}
