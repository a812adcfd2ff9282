import type { Choice, QuestionData } from '../src/meeting/assembly/data.ts'
import { openChecker } from '../src/meeting/parts/ballot/check.ts'
import type { Ballot } from '../src/meeting/parts/ballot/texts.ts'
import { isRanked } from '../src/meeting/voting/ranks.ts'
import type { Attendee, ShownPoll } from '../src/meeting/cli/rehearsal/attendee.ts'
import { fill } from '../src/meeting/cli/rehearsal/secret.ts'

export type Poll = ShownPoll & Partial<QuestionData>

/** The vote of somebody who likes the answer at `leaning` best, and then those after it. */
export function choiceOf({ answers, election }: Poll, leaning: number): Choice {
  const best = leaning % answers.length
  if (!election) return best
  const ranks = answers.map((_, place) => ((place - best + answers.length) % answers.length) + 1)
  if (isRanked(election.method)) return ranks
  return ranks.map((rank) => (rank <= election.seats ? 1 : election.method === 'each' ? -1 : 0))
}

/** Draws and marks a paper of a secret vote for each of `votes`, as a page does. */
export async function markPapers(
  attendee: Attendee,
  meeting: number,
  { id = 0, question, answers, election, key = '', stampKey = '' }: Poll,
  votes: readonly { member: number; choice: Choice }[],
): Promise<Ballot[]> {
  const vote = { meeting, poll: id, question, answers, ...(election && { election }) }
  const checker = await openChecker(vote, { key, stampKey })
  const ballots: Ballot[] = []
  for (const one of votes) ballots.push(await fill(checker, attendee, one))
  return ballots
}
