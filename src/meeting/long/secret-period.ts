// Records from when to when the database holds what a vote's count deletes, so that the backups of that time can go too.

import type { ISql, PendingQuery, Row } from 'postgres'
import { lockSpace, locks } from '../../db/schema.ts'
import type { SecretPeriod } from '../../hub/door.ts'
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
