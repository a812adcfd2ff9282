// Most events are stored with the mail that tells all voters. The others are derived from the state here.

import type { ISql, PendingQuery, Row } from 'postgres'
import type { Unfinished } from '../../hub/door.ts'
import { isConvened, isOpenVote, phasesWith } from '../../meeting/api.ts'
import { unlistedMeetings } from '../../secretariat/decisions.ts'
import type { EventType } from '../../secretariat/webhook-events.ts'
import { reminderLead } from '../mail/due.ts'
import { hasReachedMembers, isForAll, isPractice } from '../outlines.ts'

/** `happenedAt` has the database's full precision. `tries` includes the present one. */
export type QueuedEvent = Readonly<{
  meeting: number
  type: EventType
  happenedAt: string
  tries: number
  incident: number | null
}>

/** The pauses after each failure. They add up to a little more than a day. */
const retrySeconds = [5, 60, 300, 1800, 7200, 18_000, 36_000, 36_000]
/** If a node dies during a call, another repeats it after this time. */
const claimSeconds = 60
/** Older events are not told, as when the webhook was turned off for a while. */
const freshDays = 3
/** A failure is reported for this long, unless a call succeeds. */
const troubleDays = 7

/** SQL for a table of the stored events that wait, and are still true. Nothing is told of what members do not know of yet. */
const storedEvents = (sql: ISql): PendingQuery<Row[]> => sql`
  select meeting_id, type, happened_at from plenum.webhook_event q left join plenum.long_vote v using (meeting_id)
  where due_at is not null and (tries > 1 or happened_at > now() - make_interval(days => ${freshDays}))
    and coalesce(v.phase not in ${phasesWith(sql, 'isHidden')}, ${hasReachedMembers(sql, () => sql`q.meeting_id`)})
    and case when type in ('vote.opened', 'vote.extended') then ${isOpenVote(sql)}
      when type = 'vote.scheduled' then v.phase in ${phasesWith(sql, 'isScheduled')}
      when type = 'nominations.opened' then v.phase in ${phasesWith(sql, 'isScheduled')} and v.nominations_until > now()
      when type = 'invitation.changed' then (select state <= 1 from membership_meeting where id = q.meeting_id)
      when type = 'vote.called_off' then v.opened_at is null
      else type = 'notice.given' end`

/** SQL for a table of the events that are true now, and may be told. A held result has no minutes yet. */
const trueEvents = (sql: ISql): PendingQuery<Row[]> => sql`(
  select e.* from (
    ${storedEvents(sql)}
    union all select meeting_id, 'vote.ends_soon', until - ${reminderLead(sql)} from plenum.long_vote v where ${isOpenVote(sql)}
    union all select m.id, 'meeting.convened', (select min(done_at) from plenum.link_log
        where meeting_id = m.id and member_id is null and action in ('mailed', 'printed'))
      from membership_meeting m
      where m.state = 0 and not exists (select from plenum.long_vote where meeting_id = m.id) and ${isConvened(sql, sql`m.id`)}
    union all select meeting_id, 'meeting.opened', roll_fixed_at from plenum.assembly join membership_meeting m on m.id = meeting_id
      where m.state = 1 and not exists (select from plenum.long_vote where meeting_id = m.id)
        and not exists (select from plenum.details where meeting_id = m.id and typed_up_by is not null)
    union all select meeting_id, case verdict when 'calledOff' then 'vote.called_off' else 'result.announced' end, made_at
      from plenum.minutes join plenum.decision using (meeting_id, version) join membership_meeting m on m.id = meeting_id
      where m.state > 1 and place = 0 and figures is not null
  ) e join membership_meeting m on m.id = e.meeting_id
  where happened_at between (select since from plenum.webhook) and now() and not ${isPractice(sql)}
    and (happened_at >= (select groups_since from plenum.webhook) or ${isForAll(sql)}))`

const isEvent = (sql: ISql, { meeting, type, happenedAt }: QueuedEvent): PendingQuery<Row[]> =>
  sql`meeting_id = ${meeting} and type = ${type} and happened_at = ${happenedAt}::text::timestamptz`

export async function enableWebhook(sql: ISql, tellsOfGroups: boolean): Promise<void> {
  await sql`insert into plenum.webhook default values on conflict do nothing`
  await sql`update plenum.webhook set groups_since = case when ${tellsOfGroups} then coalesce(groups_since, now()) end`
}

export async function queueEvents(sql: ISql): Promise<void> {
  await sql`
    insert into plenum.webhook_event (meeting_id, type, happened_at)
    select * from ${trueEvents(sql)} e where happened_at > now() - make_interval(days => ${freshDays})
    order by 1, 2 on conflict do nothing`
}

/** Takes the oldest event that is due, so that no other node sends it meanwhile. */
export async function claimEvent(sql: ISql): Promise<QueuedEvent | undefined> {
  const [event] = await sql<QueuedEvent[]>`
    update plenum.webhook_event set due_at = now() + make_interval(secs => ${claimSeconds}), tries = tries + 1
    where (meeting_id, type, happened_at) = (
      select meeting_id, type, happened_at from plenum.webhook_event where due_at <= now()
        and (type <> 'result.announced' or meeting_id not in (${unlistedMeetings(sql)}))
      order by happened_at limit 1 for update skip locked)
    returning meeting_id::int meeting, type, to_json(happened_at) "happenedAt", tries, incident_id::int incident`
  return event
}

/** It has used up its tries even if their outcomes could not be stored. */
export async function isStillWanted(sql: ISql, event: QueuedEvent): Promise<boolean> {
  if (event.tries > retrySeconds.length + 1) return false
  return (await sql`select from ${trueEvents(sql)} e where ${isEvent(sql, event)}`).count > 0
}

export async function finishEvent(sql: ISql, event: QueuedEvent): Promise<void> {
  await sql`update plenum.webhook_event set due_at = null where ${isEvent(sql, event)}`
}

/** Returns false if that was its last try. */
export async function retryEvent(sql: ISql, event: QueuedEvent): Promise<boolean> {
  const seconds = retrySeconds[event.tries - 1] ?? null
  await sql`update plenum.webhook_event set due_at = now() + make_interval(secs => ${seconds}) where ${isEvent(sql, event)}`
  return seconds !== null
}

/** `failure` is null if the call has succeeded. */
export async function noteCall(sql: ISql, failure: string | null): Promise<void> {
  if (failure === null)
    await sql`update plenum.webhook set failure = null, failed_at = null, failing_since = null`
  else
    await sql`update plenum.webhook set failure = ${failure}, failed_at = now(), failing_since = coalesce(failing_since, now())`
}

/** `isRecent`: it may still pass by itself. */
type WebhookTrouble = Readonly<{ since: string; reason: string; isRecent: boolean }>

export async function readWebhookTrouble(sql: ISql): Promise<WebhookTrouble | undefined> {
  const [trouble] = await sql<WebhookTrouble[]>`
    select to_json(failing_since) since, failure reason, failed_at < failing_since + interval '15 minutes' "isRecent"
    from plenum.webhook where failed_at > now() - make_interval(days => ${troubleDays})`
  return trouble
}

/** What a restored server would send, although the original may have done so. */
export async function describeWaitingEvents(sql: ISql): Promise<Unfinished[]> {
  const { count } = await sql`
    select from ${trueEvents(sql)} e left join plenum.webhook_event q using (meeting_id, type, happened_at)
    where q.due_at is not null or q.tries is null and happened_at > now() - make_interval(days => ${freshDays})`
  return count > 0 ? [{ text: `webhooks that wait: ${count}`, isAtStake: true }] : []
}
