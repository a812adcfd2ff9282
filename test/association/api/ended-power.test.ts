import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findCredentials } from '../../../src/meeting/store/credentials.ts'
import { holdMeeting } from '../../support/decisions.ts'
import { LongVote } from '../../support/long-vote.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const [ada] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
const { id } = await holdMeeting(club, ada)
const meeting = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)

test('a meeting is no vote, and a link that may not ask is refused before that is said', async () => {
  const report = { meeting: id, title: 'Result' }
  assert.equal((await club.request('GET', `${await meeting.pathOf(ada)}/teller.json`, {})).status, 404)
  assert.equal((await meeting.at(meeting.officers, 'report', report)).status, 404)
  assert.equal((await meeting.at(meeting.officers, 'report', { meeting: 'next' })).status, 422)
  assert.equal((await meeting.minutes('teller.json')).status, 403)
  assert.equal((await meeting.as(ada, 'report', report)).status, 403)
})

test('a chair who has left gets no desk at the finished meeting', async () => {
  const key = (await meeting.pathOf(ada)).split('/').at(-1)
  const hasDesk = async () => (await findCredentials(club.db.sql, [{ meeting: id, key }]))[0].admin
  assert.equal(await hasDesk(), true)
  await club.db.sql`update plenum.member set left_on = current_date - 2 where member_id = ${ada}`
  assert.equal(await hasDesk(), false)
})

test('erasing the only meeting does not bring back the first steps, which would hide its stub', async () => {
  await club.ok('DELETE', `/meetings/${id}`)
  assert.equal((await club.ok('GET', '/association')).hasVotes, true)
})
