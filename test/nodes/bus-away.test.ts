import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import { disconnects } from '../../src/meeting/model/disconnects.ts'
import type { Member } from '../support/meeting-client.ts'
import { createMeetingFixture, disconnectText, settle, shown } from '../support/meeting-fixture.ts'
import { hasNats, startNats } from '../support/nats-server.ts'
import { openNodes } from '../support/nodes.ts'
import { currentRuntime } from '../support/server.ts'
import { assertShows } from '../support/server-fixture.ts'
import { until } from '../support/until.ts'

/** The chair connects to the node that owns the meeting, and everybody else to the follower. */
async function open(t: TestContext, options: { poll?: number } = {}) {
  const nats = await startNats()
  t.after(() => nats.stop())
  const bus = `nats://plenum:secret%20word@127.0.0.1:${nats.port}`
  const house = await openNodes(t, ['node', currentRuntime()], { bus, grace: 3600, ...options })
  const [owner, follower] = house.nodes
  assert.ok(owner && follower)
  const meeting = await createMeetingFixture(house.fixture.db.sql, house, 4, { state: 1, allowrejoin: true })
  const chair = await meeting.join(0)
  house.out.add(owner)
  return { nats, owner, follower, meeting, chair }
}

suite('while NATS is down', { concurrency: 2, skip: !hasNats && 'there is no nats-server' }, () => {
  test('members at a follower get lines, polls, kicks and the state from the database, and nothing twice later', async (t) => {
    const { nats, follower, meeting, chair } = await open(t)
    const [member, kicked, banned] = await meeting.joinAll(1, 2, 3)
    await nats.restart(async () => {
      member.say('this waits')
      await settle(chair, member)
      chair.send({ type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 5 })
      await shown(member)
      chair.send({ type: 'vote', question: 'Tea?', vote: 0 })
      await shown(member, ({ tally }) => tally[0] === 1)
      chair.send({ type: 'kick', user: meeting.user(2), canrejoin: true })
      chair.send({ type: 'kick', user: meeting.user(3), canrejoin: false })
      for (const one of [kicked, banned]) assert.equal(await disconnectText(one), disconnects.kicked)
      chair.send({ type: 'abortpoll' })
      chair.send({ type: 'finish' })
      await member.next('status', ({ data }) => data.isfinished)
      assert.equal((await follower.get('/readyz')).status, 200)
      const { body } = await follower.get('/metrics')
      assert.match(body, /^plenum_bus_connected 0$/m)
      assert.match(body, /^plenum_room_gaps_total [1-9]/m)
    })
    const isBack = async (): Promise<boolean> => {
      await settle(chair)
      return member.texts().includes('this waits')
    }
    await until('the bus returns while the chair talks', isBack, 30_000)
    await settle(member, chair)
    assertShows(member.lines(), await meeting.record())
    assert.equal(member.texts().filter((text) => text === 'this waits').length, 1)
    assert.equal(member.frames.findLast((frame) => frame.type === 'poll')?.data, null)
  })

  test('a kick that the bus has lost is delivered by the next snapshot, or after a takeover', async (t) => {
    // The follower does not poll the database by itself.
    const { nats, owner, meeting, chair } = await open(t, { poll: 600 })
    const [first, second] = await meeting.joinAll(1, 2)
    const kick = async (index: number): Promise<void> => {
      chair.send({ type: 'kick', user: meeting.user(index), canrejoin: true })
      await chair.line(`User ${meeting.name(index)} has been disconnected by ${meeting.name(0)}`)
    }
    const toldTo = async (member: Member): Promise<string> => {
      await until('the connection ends', () => member.isClosed, 30_000)
      return await disconnectText(member)
    }
    await nats.restart(() => kick(1))
    assert.equal(await toldTo(first), disconnects.kicked)
    await nats.restart(async () => {
      await kick(2)
      await owner.kill()
      assert.equal(await toldTo(second), disconnects.kicked)
    })
  })

  test('a follower disconnects joining clients, keeps its members, and takes over from an owner that dies', async (t) => {
    const { nats, owner, follower, meeting, chair } = await open(t)
    const member = await meeting.join(1)
    await nats.restart(async () => {
      const joining = await meeting.connect(2)
      await until('the joining client is disconnected', () => joining.isClosed, 60_000)
      assert.deepEqual(joining.frames, [])
      member.say('this is refused')
      await member.next('error')
      await settle(chair, member)
      await owner.kill()
      await until('the follower has taken over', async () =>
        /^plenum_room_takeovers_total 1$/m.test((await follower.get('/metrics')).body),
      )
      await settle(member)
      assertShows(member.lines(), await meeting.record())
      assert.ok(!member.texts().some((text) => text.includes(meeting.name(2))))
    })
  })
})
