import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sayAllStayed } from '../support/overnight.ts'
import { finishMeetings } from './purposeless.ts'
import { voteFlags } from './running-votes.ts'
import { leftBy, upgrade } from './saved-votes.ts'

test('meetings that 0.9.0 has left open, with votes that have no purpose, decide what they did under 0.9.0', async (t) => {
  const club = await upgrade(t, 'purposeless-163', voteFlags)
  const { open, decided } = leftBy('purposeless-163')
  const { members } = await club.ok('GET', '/members')
  const chair = members.find(({ name }) => name === 'Ada Berg').id
  for (const id of [open.evening, open.answered]) await sayAllStayed(await club.join(id, chair))
  assert.deepEqual(await finishMeetings(club, open), decided)
})
