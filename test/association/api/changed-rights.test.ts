// Rights that end, or that hold for one meeting and not for the next.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { holdMeeting, homeOf } from '../../support/decisions.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const [ada, bo, voteless] = await club.addMembers([
  { name: 'Ada' },
  { name: 'Bo', email: 'bo@example.org' },
  { name: 'Cy', entitled: false, isVoteless: true },
])

test('a pass to shared minutes opens nothing while their meeting is open again', async () => {
  const { id, give } = await holdMeeting(club, ada, { members: [ada] })
  await club.ok('PUT', `/meetings/${id}/shared`, { isShared: true })
  const { headers } = await club.request('GET', `${await homeOf(club, bo)}&minutes=${id}`, {})
  const { pathname } = new URL(headers.get('location'), club.origin)
  assert.equal((await club.request('GET', pathname, {})).status, 200)
  await give({ type: 'open' })
  assert.equal((await club.request('GET', pathname, {})).status, 404)
})

test('a ban holds only for its own meeting', async () => {
  const [first, second] = [await makeLongVote(club, { chair: ada }), await makeLongVote(club, { chair: ada })]
  await club.db
    .sql`insert into plenum.ban (meeting_id, member_id, banned_by) values (${first.id}, ${bo}, ${ada})`
  assert.equal((await first.as(bo, 'json')).status, 404)
  await second.cast(bo, 0)
})

test('an officer cannot add a member without a vote to the voting list', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  const { json } = await vote.at(vote.officers, 'elector', { member: voteless, reason: 'Forgotten' })
  assert.equal(json.code, 'notInvited')
  assert.equal((await vote.desk()).turnout.voters, 2)
})
