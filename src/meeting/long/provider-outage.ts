import type { ISql } from 'postgres'
import { comesBySignIn } from '../../secretariat/provider.ts'
import { msBetween, type Span } from '../incidents/outages.ts'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import { hasVoted } from '../store/turnout.ts'

const shortestMs = 5 * 60_000

/** Whether a voter whom no mail can reach has yet to vote. */
async function isAnybodyLockedOut(sql: ISql, meeting: number): Promise<boolean> {
  const { count } = await sql`
    select from membership_membermeetingkey k where k.meeting_id = ${meeting} and ${comesBySignIn(sql)}
      and k.member_id in (select member_id from plenum.roll where meeting_id = ${meeting} and not struck) is true
      and ${hasVoted(sql, sql`k.meeting_id`, sql`k.member_id`)} is false limit 1`
  return count > 0
}

/** Keeps a short outage. Returns all that are kept once they add up to an incident, and none before. */
async function collectShortOutage(tx: ISql, meeting: number, { from, until }: Span): Promise<Span[]> {
  await tx`
    insert into plenum.short_outage values (${meeting}, ${from}::text::timestamptz, ${until}::text::timestamptz)`
  const gaps = await tx<Span[]>`
    select to_json(since) "from", to_json(until) "until" from plenum.short_outage where meeting_id = ${meeting} order by since`
  if (gaps.reduce((sum, gap) => sum + msBetween(gap.from, gap.until), 0) < shortestMs) return []
  await tx`delete from plenum.short_outage where meeting_id = ${meeting}`
  return [...gaps]
}

/** Records for how much of a vote nobody could sign in. Call it when the provider is back, when the time is up, and when the vote ends. */
export async function recordProviderOutage(tx: ISql, meeting: number): Promise<void> {
  const [gap] = await tx<{ since: Date; until: Date; provider: string; isProvoked: boolean }[]>`
    select greatest(down_since, opened_at) since, least(clock_timestamp(), until) "until", label provider, is_provoked "isProvoked"
    from plenum.provider, plenum.long_vote
    where meeting_id = ${meeting} and down_since is not null and opened_at is not null and ending is null`
  if (!gap) return
  const since = new Date(gap.since).toISOString()
  // An outage can go on after an extension.
  const recordedUntil = (await readIncidents(tx, meeting, 'providerDown')).at(-1)?.until ?? since
  const from = msBetween(since, recordedUntil) > 0 ? recordedUntil : since
  const until = new Date(gap.until).toISOString()
  const isShort = msBetween(from, until) < shortestMs
  if (msBetween(from, until) <= 0 || (isShort && gap.isProvoked)) return
  // It may have been kept as a short one when the time was up.
  await tx`delete from plenum.short_outage where meeting_id = ${meeting} and since = ${from}::text::timestamptz`
  const gaps = isShort ? await collectShortOutage(tx, meeting, { from, until }) : [{ from, until }]
  if (!gaps[0]) return
  // Strangers must not be able to hold a count.
  const locksOut = !gap.isProvoked && (await isAnybodyLockedOut(tx, meeting))
  await recordIncident(tx, meeting, {
    type: 'providerDown',
    from: gaps[0].from,
    until,
    provider: gap.provider,
    locksOut,
    ...(isShort && { gaps }),
  })
}

/** Records that a network was turned away from signing in. A stranger can cause that, so a vote says it only once. */
export async function recordSignInLimit(tx: ISql, meeting: number): Promise<void> {
  const [open] = await tx<{ now: Date }[]>`
    select now() from plenum.long_vote where meeting_id = ${meeting} and ending is null and until > now()`
  if (!open || (await readIncidents(tx, meeting, 'signInLimited')).length > 0) return
  await recordIncident(tx, meeting, { type: 'signInLimited', from: new Date(open.now).toISOString() })
}
