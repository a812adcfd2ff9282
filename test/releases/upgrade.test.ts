import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { openNodes } from '../support/nodes.ts'
import { Random } from '../support/random.ts'
import { ScriptedMeeting } from '../support/scripted-meeting.ts'
import { openPages } from '../support/server-fixture.ts'

test('a rolling upgrade of three nodes while members talk and vote loses nothing and records no departure', async (t) => {
  const house = await openNodes(t, ['node', 'deno', 'node'], { grace: 3600 })
  const { sql } = house.fixture.db
  const meeting = await createMeetingFixture(sql, house, 4, { state: 1, allowrejoin: true })
  const pages = await openPages(t, meeting, house, [0, 1, 2, 3])
  const script = new ScriptedMeeting(sql, meeting, pages, { random: new Random(1) })
  t.after(() => script.pause())
  script.resume()
  for (const node of [...house.nodes]) {
    house.out.add(node)
    await node.stop()
    await house.restart(node)
    house.out.delete(node)
    // Like an operator, wait until members have reconnected before replacing the next node.
    await script.settle(40_000)
    script.resume()
  }
  await script.settle(40_000)
  await script.check()
  assert.deepEqual(
    (await script.comings()).filter((text) => !text.endsWith(' joined the meeting')),
    [],
  )
})
