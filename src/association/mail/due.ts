// The mails that nobody has stored: the reminder of a long vote, the warning about its invitations, and the answers to those who have asked for their links.
import type { ISql, PendingQuery, Row, Sql } from 'postgres'
import { lockRoll } from '../roll.ts'
import { answerRequests } from '../invitations/own-links.ts'
import { isAnyMailDue, storeMails } from './queue.ts'
import {
  countUninvited,
  hasIncident,
  holdMeetingWrites,
  isOpenVote,
  readIncidents,
  recordIncident,
} from '../../meeting/api.ts'
import { describeMailServer } from './mail-server.ts'
import { minutesToSend, readPace } from './pace.ts'

/** SQL for how long before the end of vote `v` its reminder is due: two days, or the last third of a shorter vote. */
export const reminderLead = (sql: ISql): PendingQuery<Row[]> =>
  sql`least(interval '48 hours', (v.until - v.opened_at) / 3)`

/** SQL for a table of the votes whose reminder is due. */
const unreminded = (sql: ISql): PendingQuery<Row[]> => sql`
  select v.meeting_id, extract(epoch from ahead)::float8 seconds
  from plenum.long_vote v, ${reminderLead(sql)} ahead
  where ${isOpenVote(sql)} and v.until - ahead <= now() and not exists (select from plenum.reminded where meeting_id = v.meeting_id)`

async function remind(tx: ISql): Promise<void> {
  await lockRoll(tx)
  const [vote] = await tx<{ meeting: number; seconds: number }[]>`
    select meeting_id::int meeting, seconds from (${unreminded(tx)}) due limit 1`
  if (!vote) return
  await tx`insert into plenum.reminded (meeting_id) values (${vote.meeting})`
  // Who has just been invited or reminded is left in peace.
  await storeMails(tx, vote.meeting, 'toRemind', vote.seconds / 2)
}

/** Returns whether a mail may be waiting. While nothing is due this is one query, however many votes are open. */
export async function queueDue(sql: Sql): Promise<boolean> {
  const [due] = await sql<{ reminder: boolean; requests: boolean; stored: boolean }[]>`
    select exists (${unreminded(sql)}) reminder, exists (select from plenum.link_request where not is_answered) requests,
      ${isAnyMailDue(sql)} as stored
    from plenum.mail_server`
  if (!due) return false
  if (due.requests) await sql.begin(answerRequests)
  if (due.reminder) await sql.begin(remind)
  return due.requests || due.reminder || due.stored
}

/** A mail that goes within this time is not late, as when a member was added a moment ago. */
const promptMinutes = 15

/** How many voters have no invitation, if some of them will still have none in the middle of the period; else 0. */
async function countLate(sql: ISql, meeting: number, minutesToMiddle: number): Promise<number> {
  const { count, waiting } = await countUninvited(sql, meeting)
  if (minutesToMiddle < 0 && (count > waiting || (await describeMailServer(sql))?.trouble)) return count
  const pace = waiting > 0 ? await readPace(sql) : null
  return pace && minutesToSend(pace) > Math.max(minutesToMiddle, promptMinutes) ? count : 0
}

/** Warns the people in charge of each open vote whose invitations are late, once. */
export async function warnOfUninvited(sql: Sql): Promise<void> {
  const votes = await sql<{ meeting: number; minutes: number }[]>`
    select meeting_id::int meeting, minutes
    from plenum.long_vote v, float8(extract(epoch from v.opened_at + (v.until - v.opened_at) / 2 - now()) / 60) minutes
    where ${isOpenVote(sql)} and (minutes < 0 or meeting_id in (select meeting_id from plenum.invitation where due_at is not null))
      and not ${hasIncident(sql, sql`v.meeting_id`, ['slowInvitations'])}`
  for (const { meeting, minutes } of votes) {
    const count = await countLate(sql, meeting, minutes)
    if (count === 0) continue
    await sql.begin(async (tx) => {
      await holdMeetingWrites(tx, meeting)
      const [isOpen] =
        await tx`select from plenum.long_vote v where meeting_id = ${meeting} and ${isOpenVote(tx)}`
      if (isOpen && (await readIncidents(tx, meeting, 'slowInvitations')).length === 0)
        await recordIncident(tx, meeting, { type: 'slowInvitations', count })
    })
  }
}
