// What is mailed to all voters is an event for the webhook too, whether or not there is a mail server.
import type { ISql } from 'postgres'

export type EventType =
  | 'meeting.convened'
  | 'meeting.opened'
  | 'vote.scheduled'
  | 'nominations.opened'
  | 'invitation.changed'
  | 'vote.opened'
  | 'vote.extended'
  | 'vote.ends_soon'
  | 'vote.called_off'
  | 'notice.given'
  | 'result.announced'

/**
 * Stores an event if a webhook was ever set. The sender decides whether it may be told. One transaction can have several
 * incidents, so each gets its own time.
 */
export async function storeEvent(
  tx: ISql,
  meeting: number,
  type: EventType,
  incident: number | null = null,
): Promise<void> {
  await tx`
    insert into plenum.webhook_event (meeting_id, type, happened_at, incident_id)
    select ${meeting}, ${type}, ${incident === null ? tx`now()` : tx`clock_timestamp()`}, ${incident}::bigint from plenum.webhook
    on conflict do nothing`
}
