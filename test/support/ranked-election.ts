import { election, type LongVote } from './long-vote.ts'

// An election for two seats that Eve wins with one first preference, while Ben has three.

export const candidates = ['Eve', 'Ben', 'Cy', 'Dan', 'Ann']

/** The ballot that ranks candidates by their initials, as in `ranking('AE')`. */
export const ranking = (initials: string): number[] => candidates.map((name) => initials.indexOf(name[0]) + 1)

export const rankings = [...Array(7).fill('AE'), 'B', 'B', 'B', 'CE', 'E'].map(ranking)

export const voters = rankings.map((_, n) => ({ name: `Voter ${n}`, email: `voter${n}@example.org` }))

export const council = (method: string, more = {}, title = 'Council') =>
  election(title, candidates, method, 2, { election: { method, seats: 2, ...more } })

/** Each member casts one of the ballots on every question, and Dan withdraws from the first. */
export async function castRankings(vote: LongVote, members: number[], ballots = rankings): Promise<void> {
  const { questions } = await vote.desk()
  for (const [n, ballot] of ballots.entries()) await vote.cast(members[n], ...questions.map(() => ballot))
  await vote.desk('withdrawal', { item: 1, answer: 3, reason: 'Moved away' })
  await vote.end()
}
