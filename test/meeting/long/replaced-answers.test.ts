import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../../support/advance.ts'
import { makeElection } from '../../support/election.ts'
import { type LongVote, makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { changeMember } from '../../support/organisers.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo, cy] = members

/** Cy changes his own mind, and somebody else changes Bo's. Returns the incidents. */
async function replace(
  vote: LongVote,
  voters: { cast: (member: number, choice: number) => Promise<unknown> } = vote,
) {
  async function moveBo(email: string): Promise<void> {
    await changeMember(club, bo, { email })
    await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
    await mails()
    vote.keys.clear()
  }
  await moveBo('bo@example.org')
  for (const member of members) await voters.cast(member, 0)
  await voters.cast(cy, 1)
  await moveBo('other@example.org')
  await voters.cast(bo, 1)
  await voters.cast(bo, 2)
  const told = (await mails()).split('\n').filter((mail) => mail.includes('newer link'))
  assert.deepEqual(told.map((mail) => mail.replace(/@.*/, '')).sort(), ['bo', 'other'])
  assert.doesNotMatch(told.join(), /http/)
  await moveBo('bo@example.org')
  return (await vote.desk()).incidents.map(({ at: _at, ...incident }) => incident)
}

test('an answer that is replaced through a newer link is recorded, and told to each address', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  assert.deepEqual(await replace(vote), [{ type: 'answerReplaced', member: bo, name: 'Bo' }])
  await vote.end()
  assert.deepEqual((await mails()).match(/^\w+(?=@.*Your vote was replaced)/gm), ['bo'])
  assert.match((await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' '), /answer of Bo was replaced/)
})

test('so is a secret ballot, but nothing keeps whose it was', async () => {
  const voters = await makeElection(club, { chair: ada })
  await voters.vote.reaches('open')
  assert.deepEqual(await replace(voters.vote, voters), [{ type: 'ballotReplaced' }])
  await voters.vote.end()
  const told = await mails()
  assert.deepEqual(told.match(/^\w+(?=@.*may have been yours)/gm), ['bo'])
  assert.doesNotMatch(told, /^bo@.*Your ballot was counted/m)
  assert.equal(
    (await club.db.sql`select from plenum.post where details::text like '%answerReplaced%'`).length,
    0,
  )
})

test('so is a vote in advance', async () => {
  const { vote } = await prepareMeeting(club, { chair: ada })
  assert.deepEqual(await replace(vote), [{ type: 'answerReplaced', member: bo, name: 'Bo' }])
})

for (const isSecret of [false, true])
  test(`${isSecret ? 'a ballot' : 'an answer'} that is replaced through a link that an organiser has looked up is recorded and told`, async () => {
    const election = isSecret ? await makeElection(club, { chair: ada }) : null
    const vote = election?.vote ?? (await makeLongVote(club, { chair: ada }))
    const voters = election ?? vote
    await vote.reaches('open')
    const lookUp = (member: number) => club.ok('POST', `/meetings/${vote.id}/invitations/link`, { member })
    // Cy gets his link by hand, and changes his own mind.
    await lookUp(cy)
    for (const member of members) await voters.cast(member, 0)
    await voters.cast(cy, 1)
    await lookUp(bo)
    await voters.cast(bo, 1)
    assert.deepEqual((await mails()).match(/^\w+(?=@.*an organiser had seen)/gm), ['bo'])
    await voters.cast(bo, 2)
    await mails()
    const { incidents } = await vote.end()
    assert.deepEqual(
      incidents.filter(({ type }) => type.startsWith('seenLink')).map(({ at: _at, ...incident }) => incident),
      [isSecret ? { type: 'seenLinkBallot' } : { type: 'seenLinkAnswer', member: bo, name: 'Bo' }],
    )
    const told = await mails()
    assert.match(told, /^bo@.*is over.*an organiser had seen/m)
    assert.doesNotMatch(told, /^ada@.*an organiser had seen/m)
    assert.equal((await club.db.sql`select from plenum.post where details::text like '%seenLink%'`).length, 0)
  })
