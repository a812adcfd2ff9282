// The clock leaves signs of life in the database. A gap between two of them is a time in which no server ran.

import type { ISql } from 'postgres'
import { readIncidents } from '../../secretariat/incidents.ts'
import { holdMeetingWrites } from '../../secretariat/meeting-tables.ts'
import { codeOf } from '../store/states.ts'
import { readAdvanceVote } from './advance/read.ts'
import type { Instant } from './data.ts'
import { isBefore, longOutage, outage, silenceSeconds } from './phases.ts'
import { readVote } from './read.ts'
import { takeStep } from './steps.ts'

/** Replaces only the sign that the clock has looked at, so that a gap which began since then is not covered up. */
export async function leaveSign(sql: ISql, silentSince: Instant | null): Promise<void> {
  await sql`
    insert into plenum.long_clock (seen_at) values (now()) on conflict (one) do update set seen_at = now()
    where long_clock.seen_at >= coalesce(${silentSince}::text::timestamptz, now() - make_interval(secs => ${silenceSeconds.usual}))`
}

/** The votes that were open or took nominations at that time, and the meetings that may have taken votes in advance. */
export async function runningSince(sql: ISql, since: Instant): Promise<number[]> {
  const rows = await sql<{ id: number }[]>`
    select m.id from membership_meeting m join plenum.assembly y on y.meeting_id = m.id
      left join plenum.long_vote l on l.meeting_id = m.id
    where l.phase in ('open', 'collecting') or (l.phase = 'waiting' and l.nominations_until > ${since}::text::timestamptz)
      or (l.phase is null and m.state = ${codeOf('pending')} and y.rules ? 'advance')
    order by m.id`
  return rows.map(({ id }) => id)
}

/** Records the gap from that time until now or `until`, if it matters to this vote and no other node has recorded it. */
export async function recordOutage(
  tx: ISql,
  meeting: number,
  since: Instant,
  until?: Instant,
): Promise<void> {
  await holdMeetingWrites(tx, meeting)
  const stored = (await readVote(tx, meeting)) ?? (await readAdvanceVote(tx, meeting))
  if (!stored) return
  const vote = { ...stored, now: until ?? stored.now }
  const known = (await readIncidents(tx, meeting, 'outage')).at(-1)?.until
  const from = known !== undefined && isBefore(since, known) ? known : since
  const isPeriod = vote.kind === 'long' && vote.phase !== 'waiting'
  await takeStep(tx, vote, isPeriod ? outage(vote, from) : longOutage(vote, from))
}
