// Records from when to when the database holds what a vote's count deletes, so that the backups of that time can go too.

import type { ISql, PendingQuery, Row } from 'postgres'
import { lockSpace, locks } from '../../db/schema.ts'
import type { SecretPeriod } from '../../hub/door.ts'
import { codeOf } from '../store/states.ts'
import { phasesWith } from '../voting/phase-kinds.ts'

/** A backup takes its time and its snapshot under this lock. So it sees a transaction exactly if its time is the later one. */
const betweenBackups = (tx: ISql): PendingQuery<Row[]> =>
  tx`pg_advisory_xact_lock_shared(${lockSpace}, ${locks.migration})`

/** Only the first call for a vote counts. */
export async function beginSecretPeriod(tx: ISql, meeting: number): Promise<void> {
  await tx`
    insert into plenum.secret_period (vote_id, since) select ${meeting}::bigint, clock_timestamp() from ${betweenBackups(tx)}
    where not exists (select from plenum.secret_period where vote_id = ${meeting})
    on conflict do nothing`
}

export async function endSecretPeriod(tx: ISql, meeting: number): Promise<void> {
  const running = await tx`select from plenum.secret_period where vote_id = ${meeting} and until is null`
  if (running.count === 0) return
  await tx`select ${betweenBackups(tx)}`
  await tx`update plenum.secret_period set until = clock_timestamp(), are_answers_lost = false where vote_id = ${meeting}`
}

/**
 * Adds the beginnings and ends that the votes have and their periods lack. While an upgrade replaces the nodes, an older one
 * can open or count a vote without recording it. The earliest and the latest possible time then stand for the true ones.
 */
export async function completeSecretPeriods(sql: ISql): Promise<void> {
  await sql`
    insert into plenum.secret_period (vote_id, since)
    select meeting_id, coalesce(case when e.statement is null then opened_at else least(planned_at, opened_at) end, now())
    from plenum.long_vote l left join plenum.election e using (meeting_id)
    where not exists (select from plenum.secret_period where vote_id = l.meeting_id)
      and (e.uuid is not null
        or (terms ->> 'names' = 'totals' and exists (select from plenum.written_vote where meeting_id = l.meeting_id)))
    on conflict do nothing`
  await sql`
    update plenum.secret_period set are_answers_lost = false,
      until = coalesce((select min(made_at) from plenum.minutes where meeting_id = vote_id), now())
    from plenum.long_vote l join membership_meeting m on m.id = l.meeting_id
    where vote_id = l.meeting_id and secret_period.until is null
      and (l.phase in ${phasesWith(sql, 'isCounted')} or m.state > ${codeOf('open')})`
}

export async function readSecretPeriods(sql: ISql): Promise<SecretPeriod[]> {
  // The backup before an upgrade is of the older tables, and may hold any vote's secrets.
  const [table] = await sql`select where to_regclass('plenum.secret_period') is not null`
  if (!table) return [{ since: new Date(0), until: null }]
  // An end in the future is of a clock that was set back. No backup can be later yet.
  return await sql<SecretPeriod[]>`
    select since, case when until < now() then until end "until" from plenum.secret_period
    where until is not null
      or vote_id in (select meeting_id from plenum.long_vote where phase not in ${phasesWith(sql, 'isFinished')})`
}
