import type { Association } from '../support/association.ts'
import { makeLongVote } from '../support/long-vote.ts'
import { connectProgram } from '../support/program.ts'
import { castRankings, council, voters } from '../support/ranked-election.ts'
import { publish } from './settled.ts'

/** Approves and publishes an election by the single transferable vote, in which a winner has few first preferences. */
export async function settleRanked(club: Association) {
  const members = await club.addMembers(voters)
  const [chair] = members
  const vote = await makeLongVote(club, { chair, questions: [council('scottish')] })
  await castRankings(vote, members)
  const meetings = [await publish(club, vote.id, chair, true)]
  const { token } = await connectProgram(club, 'Website')
  return { link: club.link, token, meetings }
}
