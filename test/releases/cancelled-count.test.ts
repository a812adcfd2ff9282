import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sayAllStayed } from '../support/overnight.ts'
import { RealMeeting } from '../support/real-meeting.ts'
import { voteFlags } from './running-votes.ts'
import { leftBy, upgrade } from './saved-votes.ts'

test('an upgrade unseats nobody whose demanded count was cancelled before it', async (t) => {
  const club = await upgrade(t, 'cancelled-179', voteFlags)
  const { meeting: id, chair, outcome } = leftBy('cancelled-179')
  assert.deepEqual(outcome.names, ['Gus'])
  const meeting = Object.assign(new RealMeeting(club, {}), { id, desk: await club.join(id, chair) })
  await meeting.desk.next('agenda')
  await sayAllStayed(meeting.desk)
  const { short } = await meeting.finish()
  assert.deepEqual(meeting.item('Treasurer').outcome, outcome)
  assert.match(short, /Elected: Gus/)
})
