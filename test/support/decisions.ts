import type { Decision } from '../../src/association/data.ts'
import type { Association } from './association.ts'
import { type LongVote, makeLongVote } from './long-vote.ts'
import { until } from './until.ts'

/** The organisers' list, once the server has read all minutes. */
export async function decisionsOf(
  club: Association,
  query: Record<string, string> = {},
): Promise<Decision[]> {
  const unlisted = () => club.db.sql`select from plenum.minutes where not is_listed`
  await until('all minutes are listed', async () => (await unlisted()).length === 0, 20_000)
  return (await club.ok('GET', `/decisions?${new URLSearchParams(query).toString()}`)).decisions
}

/** Holds a vote without a meeting, until its decisions are listed. */
export async function decide(
  club: Association,
  options: Parameters<typeof makeLongVote>[1],
  ballots: [member: number, ...choices: unknown[]][],
): Promise<LongVote> {
  const vote = await makeLongVote(club, options)
  for (const ballot of ballots) await vote.cast(...ballot)
  await vote.end()
  await decisionsOf(club)
  return vote
}
