// The account's limits for an hour and for any 24 hours, and how long mails take under them.
import type { ISql, PendingQuery, Row } from 'postgres'
import { isInvitationDue, isPostDue } from './claims.ts'

const dayMinutes = 24 * 60

/** SQL for the mails that count towards the day's limit. Those of the future are of a clock that was set back since. */
const counted = (sql: ISql): PendingQuery<Row[]> => sql`plenum.mail_sent where sent_at <= clock_timestamp()`

/**
 * SQL for when the row of plenum.mail_server lets the next mail go. Only the pause for a missing password lasts more
 * than an hour; any other that does means that the clock was set back.
 */
export const nextTurn = (sql: ISql): PendingQuery<Row[]> => sql`
  greatest(case when next_at between clock_timestamp() + interval '61 minutes' and '9000-01-01' then now() else next_at end,
    case when per_day is not null then
      (select sent_at + interval '24 hours' from ${counted(sql)} order by sent_at desc offset per_day - 1 limit 1) end)`

/** Counts a mail towards the day's limit. That is done before it goes, so that other nodes see it. */
export async function countMail(sql: ISql, claim: string): Promise<void> {
  await sql`
    with old as (delete from plenum.mail_sent where sent_at < now() - interval '24 hours')
    insert into plenum.mail_sent (claim) values (${claim})`
}

export async function uncountMail(sql: ISql, claim: string): Promise<void> {
  await sql`delete from plenum.mail_sent where claim = ${claim}`
}

/** `sent` are the times of the last day's mails, in minutes from now and in order. `waiting` includes the `receipts`. */
export type Pace = Readonly<{
  perHour: number
  perDay: number | null
  sent: readonly number[]
  waiting: number
  receipts: number
}>

/** Null without a mail server. */
export async function readPace(sql: ISql): Promise<Pace | null> {
  const [pace] = await sql<Pace[]>`
    select per_hour "perHour", per_day "perDay", receipts,
      to_json(array(select extract(epoch from sent_at - now()) / 60 from ${counted(sql)} and per_day is not null order by 1)) sent,
      posts + (select count(*)::int from plenum.invitation where ${isInvitationDue(sql)}) waiting
    from plenum.mail_server, (
      select count(*)::int posts, count(*) filter (where kind = 'receipt')::int receipts from plenum.post where ${isPostDue(sql)}) post`
  return pace ?? null
}

/** The minutes until the waiting mails and `more` have gone, if the provider takes them. Receipts give way, and are left out. */
export function minutesToSend({ perHour, perDay, sent, waiting, receipts }: Pace, more = 0): number {
  const times = [...sent]
  let next = 0
  for (let left = waiting - receipts + more; left > 0; left--) {
    const dayBefore = perDay === null ? undefined : times.at(-perDay)
    if (dayBefore !== undefined) next = Math.max(next, dayBefore + dayMinutes)
    times.push(next)
    next += 60 / perHour
  }
  return Math.max(1, Math.round(next))
}
