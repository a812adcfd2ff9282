// The clock leaves signs of life in the database. A gap between two of them is a time in which no server took votes.

import type { ISql } from 'postgres'
import { acceptanceEnd } from './organising.ts'
import { readIncidents } from '../incidents/store.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import { codeOf } from '../store/states.ts'
import { readAdvanceVote } from './advance/read.ts'
import type { Instant } from './data.ts'
import { isBefore, longOutage, outage, postponement, silenceSeconds, type State } from './phases.ts'
import { instantOf, openingTime, type Vote } from './read.ts'
import { wasJustRefused } from './refused-writes.ts'
import { takeStep } from './steps.ts'
import { phasesWith } from '../voting/phase-kinds.ts'

/** Replaces only the sign that the clock has looked at, so that a gap which began since then is not covered up. */
export async function leaveSign(sql: ISql, silentSince: Instant | null): Promise<void> {
  await sql`
    insert into plenum.long_clock (seen_at) values (now()) on conflict (one) do update set seen_at = now(), refused_at = null
    where not ${wasJustRefused(sql)}
      and long_clock.seen_at >= coalesce(${silentSince}::text::timestamptz, now() - make_interval(secs => ${silenceSeconds.usual}))`
}

/** Leaves the questions out, so that one which cannot be read does not stop the clock for all votes. */
const readPeriods = (
  sql: ISql,
  since: Instant,
  meeting?: number,
): Promise<(State & Pick<Vote, 'meeting' | 'terms'>)[]> => sql`
  select m.id meeting, l.phase, l.terms, null "calledOff", ${instantOf(sql, sql`clock_timestamp()`)} "now",
    ${instantOf(sql, sql`l.held_until`)} "heldUntil",
    ${instantOf(sql, sql`coalesce(l.opened_at, ${openingTime(sql)})`)} opens, ${instantOf(sql, sql`l.until`)} "until"
  from plenum.long_vote l join membership_meeting m on m.id = l.meeting_id
  where (l.phase in ${phasesWith(sql, 'hasDeadline')} or (l.phase in ${phasesWith(sql, 'isScheduled')} and ${acceptanceEnd(sql)} > ${since}::text::timestamptz))
    ${meeting === undefined ? sql`` : sql`and m.id = ${meeting}`}`

/** The votes to which the gap since that time matters, and the meetings that may have taken votes in advance. */
export async function runningSince(sql: ISql, since: Instant, until?: Instant): Promise<number[]> {
  const votes = (await readPeriods(sql, since)).filter((one) =>
    outage({ ...one, now: until ?? one.now }, since),
  )
  const meetings = await sql<{ meeting: number }[]>`
    select m.id meeting from membership_meeting m join plenum.assembly y on y.meeting_id = m.id
    where m.state = ${codeOf('pending')} and y.rules ? 'advance' and m.id not in (select meeting_id from plenum.long_vote)`
  return [...votes, ...meetings].map(({ meeting }) => meeting).toSorted((one, other) => one - other)
}

/** Records the gap from that time until now or `until`, if it matters to this vote and no other node has recorded it. */
export async function recordOutage(
  tx: ISql,
  meeting: number,
  since: Instant,
  until?: Instant,
): Promise<void> {
  await holdMeetingWrites(tx, meeting)
  const [period] = await readPeriods(tx, since, meeting)
  const stored = period ?? (await readAdvanceVote(tx, meeting))
  if (!stored) return
  const vote = { ...stored, now: until ?? stored.now }
  // One that ends in the future was recorded by a clock that was ahead.
  const outages = await readIncidents(tx, meeting, 'outage')
  const known = outages.findLast((one) => !isBefore(stored.now, one.until))?.until
  const from = known !== undefined && isBefore(since, known) ? known : since
  const step = period ? outage(vote, from) : longOutage(vote, from)
  await takeStep(tx, vote, step)
  if (step) await takeStep(tx, vote, postponement(vote, from))
}
