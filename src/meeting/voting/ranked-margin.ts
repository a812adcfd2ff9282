// Whether a ranked election is safe from the touched votes. Like margin.ts, it reads only totals.

import type { Stakes, WeighedQuestion } from './margin.ts'

/** Whoever is first on more than half of the papers wins one seat, unless points decide or unranked names are not compared. */
export function keepsFirstPreferences(
  { terms, outcome }: WeighedQuestion,
  { counted, absent, unlisted }: Stakes,
): boolean {
  const { election, census } = terms
  const [winner] = outcome.election?.elected ?? []
  if (election?.seats !== 1 || winner === undefined) return false
  if (election.method === 'borda' || election.unranked === 'no-opinion') return false
  if (outcome.shares ?? census.shares?.perPaper ?? outcome.leastCast ?? outcome.leastShares) return false
  const firsts = outcome.tally.map(Number)
  const lead = firsts.reduce((sum, votes, name) => (name === winner ? sum + votes : sum - votes), 0)
  return lead > 2n * counted.heads + absent.heads + unlisted.heads
}
