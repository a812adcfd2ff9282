import type { ISql } from 'postgres'
import { msBetween } from '../incidents/outages.ts'
import { readIncidents, recordIncident } from '../incidents/store.ts'

const shortestMs = 5 * 60_000

/** Records for how much of a vote nobody could sign in. Call it when the provider is back, and when the vote ends. */
export async function recordProviderOutage(tx: ISql, meeting: number): Promise<void> {
  const [gap] = await tx<{ since: Date; until: Date; provider: string }[]>`
    select greatest(down_since, opened_at) since, least(now(), until) "until", label provider from plenum.provider, plenum.long_vote
    where meeting_id = ${meeting} and down_since is not null and opened_at is not null and ending is null`
  if (!gap) return
  const from = new Date(gap.since).toISOString()
  const until = new Date(gap.until).toISOString()
  const isKnown = (await readIncidents(tx, meeting, 'providerDown')).some((one) => one.from === from)
  if (!isKnown && msBetween(from, until) >= shortestMs)
    await recordIncident(tx, meeting, { type: 'providerDown', from, until, provider: gap.provider })
}
