import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll, houseRules } from '../support/assembly.ts'
import { join } from '../support/meeting-client.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { openNodes } from '../support/nodes.ts'
import { give, putInHall } from '../support/officers.ts'

const v1 = { protocols: ['plenum.v1'] }

test('a chair who is elected at another node has the desk, also after a takeover, until they decline', async (t) => {
  const house = await openNodes(t, ['node', 'node'])
  const { sql } = house.fixture.db
  const [first, second] = house.nodes
  assert.ok(first && second)
  const meeting = await createMeetingFixture(sql, house, 2, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1])
  const chair = await join(first, meeting.id, meeting.key(0), v1)
  await give(
    chair,
    { type: 'rules', rules: houseRules },
    { type: 'item', title: 'Chair', kind: 'election' },
    { type: 'open' },
  )
  await chair.line('Members on the roll: 2')
  const elected = await join(second, meeting.id, meeting.key(1), v1)
  const name = meeting.name(1)
  const poll = await putInHall(chair, 'Who?', {
    item: 1,
    bloc: [name],
    office: ['chair', 'teller'],
    manner: 'assent',
  })
  await give(chair, { type: 'adopt', poll })
  await chair.next('pollend')
  await give(chair, { type: 'accept', item: 1, name, accepts: true })
  await elected.next('meeting', ({ data }) => data.admins.includes(meeting.user(1)))
  await first.kill()
  await give(elected, { type: 'census' }, { type: 'accept', item: 1, name, accepts: false })
  assert.equal(await ask(elected, { type: 'census' }), 'Permission denied')
})
