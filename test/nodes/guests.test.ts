import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll, houseRules, toldOf } from '../support/assembly.ts'
import { join } from '../support/meeting-client.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { openNodes } from '../support/nodes.ts'

const v1 = { protocols: ['plenum.v1'] }

test('a guest at another node hears that they are one, sees a guest speaker, and casts the vote that they hold', async (t) => {
  const house = await openNodes(t, ['node', 'node'])
  const { sql } = house.fixture.db
  const [first, second] = house.nodes
  assert.ok(first && second)
  const meeting = await createMeetingFixture(sql, house, 3, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1])
  const chair = await join(first, meeting.id, meeting.key(0), v1)
  const give = async (command: object, by = chair) => assert.equal(await ask(by, command), 'done')
  await give({ type: 'rules', rules: { ...houseRules, mandates: { ...houseRules.mandates, guests: true } } })
  await give({ type: 'open' })
  await chair.line('Members on the roll: 2')
  await give({ type: 'enqueue', name: 'Greta Gast' })
  const guest = await join(second, meeting.id, meeting.key(2), v1)
  assert.deepEqual(await toldOf(guest, 'guest'), { isGuest: true })
  await toldOf(guest, 'floor', ({ queue }) => queue[0]?.name === 'Greta Gast')
  await give({ type: 'mandate', principal: meeting.user(1), holder: meeting.user(2) })
  await give({ type: 'newpoll', kind: 'motion', question: 'Roof?', minutes: 5 })
  await give({ type: 'vote', question: 'Roof?', vote: 0, for: meeting.user(1) }, guest)
  await give({ type: 'vote', question: 'Roof?', vote: 0 })
  assert.deepEqual((await guest.next('pollend')).data.tally, [2, 0, 0])
})
