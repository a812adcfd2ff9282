// What the organiser's list and the mails need to know of a secret long vote.

import type { ISql, PendingQuery, Row } from 'postgres'
import { phasesWith } from '../../voting/phase-kinds.ts'
import type { Envelope } from './data.ts'
import { readEnvelope } from './postal-store.ts'

/** SQL for whether long vote `l` waits for tellers whose step is overdue. */
export const hasLateTellers = (sql: ISql): PendingQuery<Row[]> => sql`
  exists (select from plenum.election e where e.meeting_id = l.meeting_id and l.phase in ${phasesWith(sql, 'needsTellers')}
    and e.stage in ('keys', 'shuffling', 'decrypting') and e.round_due <= now())`

/** `step` is that of the key's three, or 0 in the count. `mail` says how recently they were mailed, if they can be. */
type LateTellers = Record<'round' | 'names' | 'when', string> &
  Record<'step' | 'n', number> & { wasReminded: boolean; mail: 'none' | 'recent' | 'old' }

export async function readLateTellers(sql: ISql, meeting: number): Promise<LateTellers | undefined> {
  const [late] = await sql<LateTellers[]>`
    select round, reminders > 0 "wasReminded", to_json(round_due) "when", count(*)::int n, string_agg(fullname, ', ' order by place) as names,
      case when stage <> 'keys' then 0 when task = 'certificate' then 1 when task = 'polynomial' then 2 else 3 end step,
      case when count(email) = 0 or not exists (select from plenum.mail_server) then 'none'
        when remind_at <= clock_timestamp() or exists (select from plenum.post where meeting_id = ${meeting} and kind = 'teller'
          and (due_at is not null or sent_at > now() - interval '1 hour')) then 'recent' else 'old' end mail
    from plenum.election e join plenum.long_vote l using (meeting_id) join plenum.election_teller t using (meeting_id)
      join membership_member on user_id = member_id left join plenum.member using (member_id), split_part(round, ' ', 1) task
    where meeting_id = ${meeting} and ${hasLateTellers(sql)}
      and case task when 'certificate' then certificate when 'polynomial' then polynomial when 'key' then output
        when 'setup' then setup when 'tally' then tally when 'shuffle' then shuffle else decryption end is null
    group by e.meeting_id, task`
  return late
}

type TellerRefusal = { meeting: number; member: number; name: string; cause: string }

/** The tellers who have stopped, in elections that are not over. */
export const readTellerRefusals = (sql: ISql): Promise<TellerRefusal[]> => sql<TellerRefusal[]>`
  select meeting_id::int meeting, member_id::int member, fullname "name", refusal cause
  from plenum.election_teller join plenum.election using (meeting_id) join membership_member on user_id = member_id
  where refusal is not null and stage not in ('done', 'abandoned') order by place`

/** Has the clock remind the late tellers now, and returns whether it will. */
export async function remindTellers(tx: ISql, meeting: number): Promise<boolean> {
  await tx`select from plenum.election where meeting_id = ${meeting} for no key update`
  if ((await readLateTellers(tx, meeting))?.mail !== 'old') return false
  await tx`update plenum.election set remind_at = now() where meeting_id = ${meeting}`
  return true
}

/** Whether a ballot was counted for this member. It is undefined unless they had a vote in a secret vote that is counted. */
export async function readOwnBallot(
  sql: ISql,
  meeting: number,
  member: number,
): Promise<{ isCounted: boolean; envelope?: Envelope } | undefined> {
  const [own] = await sql<{ isCounted: boolean }[]>`
    select ballots > 0 "isCounted" from plenum.election_credential join plenum.election using (meeting_id)
    where meeting_id = ${meeting} and member_id = ${member} and stage = 'done'`
  return own && { ...own, ...(await readEnvelope(sql, meeting, member)) }
}

/** SQL for whether the holder of key `k` is a teller who has been called, and has not done that step. A column stores each step. */
export const isTellersTurn = (sql: ISql): PendingQuery<Row[]> => sql`
  exists (select from plenum.election e join plenum.election_teller t using (meeting_id)
    where meeting_id = k.meeting_id and t.member_id = k.member_id and e.stage in ('keys', 'shuffling', 'decrypting')
      and to_jsonb(t) -> replace(split_part(e.round, ' ', 1), 'key', 'output') = 'null')`
