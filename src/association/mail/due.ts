// The mails that nobody has stored: the reminder of a long vote, and the answers to those who have asked for their links.
import type { ISql, PendingQuery, Row, Sql } from 'postgres'
import { lockRoll } from '../roll.ts'
import { isOpenVote } from '../invitations/notice.ts'
import { answerRequests } from '../invitations/own-links.ts'
import { storeMails } from './queue.ts'

/** SQL for a table of the votes whose reminder is due: two days before the end, or in the last third of a shorter vote. */
const unreminded = (sql: ISql): PendingQuery<Row[]> => sql`
  select v.meeting_id, extract(epoch from ahead)::float8 seconds
  from plenum.long_vote v, least(interval '48 hours', (v.until - v.opened_at) / 3) ahead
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

/** While nothing is due this is one query, however many votes are open. */
export async function queueDue(sql: Sql): Promise<void> {
  const [due] = await sql<{ reminder: boolean; requests: boolean }[]>`
    select exists (${unreminded(sql)}) reminder, exists (select from plenum.link_request where not is_answered) requests
    from plenum.mail_server`
  if (due?.requests) await sql.begin(answerRequests)
  if (due?.reminder) await sql.begin(remind)
}
