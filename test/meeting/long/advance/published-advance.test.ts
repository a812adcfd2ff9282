import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting, roof } from '../../../support/advance.ts'
import { openAssociation } from '../../../support/association.ts'
import { decisionsOf } from '../../../support/decisions.ts'
import { until } from '../../../support/until.ts'

test('a public result counts those who voted in advance, as the minutes do', async (t) => {
  const club = await openAssociation(t)
  const [chair, bo, cy] = await club.addMembers(['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name })))
  const { id, desk, give, vote } = await prepareMeeting(club, { chair, items: [roof] })
  for (const member of [bo, cy]) await vote.cast(member, 0)
  await give({ type: 'open' })
  await give({ type: 'goto', item: 1 })
  await give({ type: 'newpoll', kind: 'motion', item: 1, question: 'Roof', minutes: 5 })
  await give({ type: 'vote', question: 'Roof', vote: 0 })
  await desk.next('pollend')
  await give({ type: 'finish' })
  await until('it is listed', async () => (await decisionsOf(club)).length > 0)
  const { text } = await vote.minutes('minutes.txt')
  assert.match(text, /opening: 1 present, 0 represented and 2 by votes in advance, of 4/)
  const { result } = await club.ok('GET', `/meetings/${id}/published`)
  assert.deepEqual(result.turnout, { of: 'attendance', count: 1, entitled: 4, advance: 2 })
  assert.match(result.summary, /^1 of 4 .* 2 more by votes in advance$/)
})
