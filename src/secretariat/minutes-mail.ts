// Who still has to be mailed a meeting's minutes. The organiser's page and the meeting's own pages both send them.

import type { ISql, PendingQuery, Row } from 'postgres'
import { lockRoll } from './keys/roll-lock.ts'
import type { MinutesMailing } from './result-data.ts'

type Fragment = PendingQuery<Row[]>

/** SQL for whether member `own` still belongs to the association. */
export const isStillMember = (sql: ISql): Fragment => sql`(
  coalesce((own.entitled or own.is_voteless) and not own.is_unlisted, false) and coalesce(own.left_on >= (
    select (now() at time zone coalesce(plenum.known_zone(zone), current_setting('timezone')))::date from plenum.association), true))`

/** SQL for whether invitation `i` has carried the minutes as they are now. */
export const hasNewestMinutes = (sql: ISql, meeting: number): Fragment => sql`((
  i.minutes_sent >= (select coalesce(max(version), 0) from plenum.minutes where meeting_id = ${meeting})
  and coalesce(i.sent_at, '-infinity') >= (select coalesce(max(made_at), '-infinity') from plenum.minutes_note
    where meeting_id = ${meeting} and kind in ('writeup', 'correction'))) is true)`

/** A vote without a meeting mails its result by itself. */
const readers = (sql: ISql, meeting: number): Fragment => sql`(
  select k.id key_id, k.member_id, case when own.email is null then 'unreached'
    when i.due_at is not null and i.occasion = 'minutes' then 'waiting' when ${hasNewestMinutes(sql, meeting)} then 'sent'
    when i.refusal is not null and i.occasion = 'minutes' then 'unreached' else 'unsent' end progress
  from membership_membermeetingkey k join plenum.member own using (member_id) left join plenum.invitation i on i.key_id = k.id
  where k.meeting_id = ${meeting} and ${isStillMember(sql)} and exists (select from plenum.mail_server)
    and exists (select from membership_meeting m join plenum.seal on meeting_id = m.id where m.id = ${meeting} and m.state > 1)
    and not exists (select from plenum.long_vote where meeting_id = ${meeting}))`

/** All are 0 without a mail server, and before the finish. */
export async function readMinutesMailing(sql: ISql, meeting: number): Promise<MinutesMailing> {
  const rows = await sql<{ progress: keyof MinutesMailing; count: number }[]>`
    select progress, count(*)::int from ${readers(sql, meeting)} r group by progress`
  const counts = Object.fromEntries(rows.map(({ progress, count }) => [progress, count]))
  return { unsent: 0, waiting: 0, sent: 0, unreached: 0, ...counts }
}

/** The first by name. `askForMinutesMails` would write to those who are `unsent`. */
export const listReaders = (
  sql: ISql,
  meeting: number,
  progress: keyof MinutesMailing,
  limit: number,
): Promise<{ id: number; name: string }[]> =>
  sql<{ id: number; name: string }[]>`
    select member_id id, fullname as name from ${readers(sql, meeting)} r join membership_member on user_id = member_id
    where progress = ${progress} order by lower(normalize(fullname, nfd)), member_id limit ${limit}`

/** Returns how many mails it has stored. Asking again adds none, until the minutes change. */
export async function askForMinutesMails(tx: ISql, meeting: number): Promise<number> {
  await lockRoll(tx)
  const { count } = await tx`
    insert into plenum.invitation as known (key_id, meeting_id, member_id, due_at, occasion)
    select key_id, ${meeting}, member_id, now(), 'minutes' from ${readers(tx, meeting)} r where progress = 'unsent'
    on conflict (key_id) do update
      set due_at = now(), occasion = 'minutes', is_reminder = false, tries = 0, unconfirmed = 0, blocked_at = null
      where known.claim is null or known.due_at is null`
  return count
}

/** The meetings whose minutes were made or added to in these last days, and that no later meeting has approved. */
export async function listRecentMinutes(
  sql: ISql,
  days: number,
): Promise<{ meeting: number; title: string }[]> {
  return await sql<{ meeting: number; title: string }[]>`
    select id meeting, name title from membership_meeting where id in (
      select meeting_id from (select meeting_id, made_at from plenum.minutes union all select meeting_id, made_at from plenum.minutes_note) made
      where made_at > now() - make_interval(days => ${days})
      except select meeting_id from plenum.minutes_note where kind = 'approval' and member_id = 0)
    order by id`
}
