import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../support/assembly.ts'
import { makeElection } from '../../support/election.ts'
import { election, inHours, LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { assertTurnout } from '../../support/turnout.ts'
import { until } from '../../support/until.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const [ada, bo, cy, di] = await club.addMembers([
  { name: 'Ada' },
  { name: 'Bo' },
  { name: 'Cy' },
  { name: 'Di', weight: '0' },
])
const strike = (vote: LongVote, member: number) =>
  vote.desk('elector', { member, entitled: false, reason: 'Has left' })
const tied = [
  election('Treasurer', ['Pia', 'Quin'], 'limited', 1, {
    election: { method: 'limited', seats: 1, openTie: true },
  }),
]

test('a chair with only a casting vote is no part of the turnout, and nobody without a question is missing', async () => {
  const rules = { ...houseRules, castingVoteOnly: true }
  const vote = await makeLongVote(club, {
    chair: ada,
    rules,
    questions: [motion('Pay them?', { barred: [ada, di] })],
  })
  await vote.cast(bo, 0)
  await assertTurnout(vote, 1, 3)
  const { missing, shares } = (await vote.desk()).turnout
  assert.deepEqual([missing, shares], [[cy], { voters: '2', voted: '1' }])
  await vote.end()
  await assertTurnout(vote, 1, 3)
})

test('a secret ballot stays in the turnout when its voter is struck off, and nobody who was struck off is in the run-off', async () => {
  const electorate = await makeElection(club, { chair: ada, questions: tied })
  const { vote } = electorate
  await electorate.cast(ada, [1, 0])
  await electorate.cast(bo, [0, 1])
  await strike(vote, bo)
  await strike(vote, cy)
  await assertTurnout(vote, 2, 3)
  await vote.end()
  await assertTurnout(vote, 2, 3)
  const { id } = await club.ok('POST', `/meetings/${vote.id}/runoff`, {})
  const runOff = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
  assert.deepEqual(
    (await runOff.desk()).voters.map(({ name }) => name),
    ['Ada', 'Di'],
  )
})

test('a member of exactly the days that the terms ask for may stand, and one of a day less may not', async () => {
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    terms: { standingDays: 180 },
    questions: [{ ...election('Treasurer'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  const opening = (await vote.desk()).opens.slice(0, 10)
  for (const [member, days] of [
    [bo, 180],
    [cy, 179],
  ])
    await club.db
      .sql`update plenum.member set joined_on = ${opening}::text::date - ${days}::int where member_id = ${member}`
  await vote.stand(bo)
  await assert.rejects(vote.stand(cy), /mayNotStand/)
})

test('a ballot without weight does not count towards the least number of ballots', async () => {
  // Unequal weights are counted in secret only from 30 ballots on.
  const others = await club.addMembers(Array.from({ length: 29 }, (_, n) => ({ name: `Owner ${n}` })))
  const majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails', by: 'shares' }
  const electorate = await makeElection(club, {
    chair: ada,
    terms: { leastBallots: 30 },
    questions: [motion('Buy a boat?', { majority })],
  })
  const { vote } = electorate
  for (const member of [...others, di]) await electorate.cast(member, 0)
  await vote.timeUp()
  await until('the vote has ended', async () => (await vote.phase()) !== 'open', 20_000)
  const { phase, holds } = await vote.desk()
  assert.deepEqual(
    [phase, holds.map(({ type, ballots }) => [type, ballots])],
    ['interrupted', [['fewBallots', 29]]],
  )
})
