import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../../support/advance.ts'
import { openAssociation } from '../../support/association.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { connectProgram } from '../../support/program.ts'

test('of a member who is stored twice, the entry stays on which a vote or a meeting depends', async (t) => {
  const club = await openAssociation(t)
  const others = ['Ada', 'Bo', 'Cy'].map((name) => ({ name }))
  const twice = ['Voter', 'Nominee', 'Principal', 'Holder', 'Teller', 'Chosen'].map((name) => ({
    name,
    email: `${name}@example.org`,
  }))
  const [chair, bo, cy, firstOfVoter] = await club.addMembers([...others, ...twice])
  const second = await club.addMembers(twice)
  const [voter, nominee, principal, holder, teller, chosen] = second

  const secret = await makeElection(club, { chair })
  await secret.vote.reaches('open')
  await club.request('POST', (await secret.vote.pathOf(firstOfVoter)).replace('meeting', 'join'), {})
  await secret.cast(voter, 0)
  const nominating = await makeLongVote(club, {
    chair,
    phase: 'waiting',
    questions: [{ ...election('Chair'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await nominating.nominate(nominee, bo)
  await (await prepareMeeting(club, { chair, items: [] })).give({ type: 'mandate', principal, holder })
  await makeElection(club, { chair, keys: tellersOf([bo, cy, teller]) })
  await club.schedule(chair, { members: [chair, chosen] })

  await (
    await connectProgram(club, 'Register', true)
  ).ok('PUT', '/members', { members: [...others, ...twice] })
  const kept = await club.db.sql`select member_id id from plenum.member where entitled order by 1`
  assert.deepEqual(
    kept.map(({ id }) => id),
    [chair, bo, cy, ...second],
  )
})
