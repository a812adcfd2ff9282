import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { StatusReport } from '../../src/page/client/status/report.ts'
import { ChatClient, invite } from '../support/chat-client.ts'
import { createMeetingFixture, type MeetingFixture, settle, shown } from '../support/meeting-fixture.ts'
import type { Member } from '../support/meeting-client.ts'
import { hasNats, startNats, startOurNats } from '../support/nats-server.ts'
import { openNodes } from '../support/nodes.ts'
import { runPlenum } from '../support/server.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { until } from '../support/until.ts'

/** Waits until each member has exactly the lines of the record. */
async function haveRecord(meeting: MeetingFixture, members: readonly Member[]): Promise<void> {
  const record = (await meeting.record()).map(({ id }) => id)
  for (const [n, member] of members.entries())
    await until(`member ${n} has the record`, () => member.lines().at(-1)?.id === record.at(-1))
  for (const member of members)
    assert.deepEqual(
      member.lines().map(({ id }) => id),
      record,
    )
}

suite('several nodes', { concurrency: 2 }, () => {
  test(
    'a node that the bus refuses at startup serves its own clients, and reports the problem',
    { skip: !hasNats && 'there is no nats-server' },
    async (t) => {
      const nats = await startNats()
      t.after(() => nats.stop())
      // This NATS server expects a different password.
      const refusing = await startOurNats()
      t.after(() => refusing.stop())
      const wrong = await openTcpProxy(refusing.port)
      const bus = `nats://plenum:secret%20word@127.0.0.1:${wrong.port}`
      // Without the client patch, a reset that arrives after everything is over would end the process on
      // Deno.
      const house = await openNodes(t, ['deno'], { bus })
      const [node] = house.nodes
      assert.ok(node)
      const { reason } = await node.logged(({ event }) => event === 'busLost')
      assert.match(String(reason), /refuses the user or the password/)
      const meeting = await createMeetingFixture(house.fixture.db.sql, house, 2, {
        state: 1,
        allowrejoin: true,
      })
      const [chair, second] = await meeting.joinAll(0, 1)
      second.say('alone')
      await chair.line('alone')
      await wrong.close()
      const network = await openTcpProxy(nats.port, wrong.port)
      t.after(() => network.close())
      await node.logged(({ event }) => event === 'busJoined', 20_000)
      second.say('with a bus')
      await chair.line('with a bus')
    },
  )

  test('every node serves the chat', async (t) => {
    const house = await openNodes(t, ['node', 'deno'], { flags: ['-chat'] })
    const joinChat = async (name: string) =>
      new ChatClient(house, await invite(house.fixture.db.sql, name, 1)).joined()
    const [ada, bob] = [await joinChat('Ada'), await joinChat('Bob')]
    ada.say('there')
    await bob.hears('there')
    bob.say('and back')
    await ada.hears('and back')
  })

  test('crowd mode applies at a follower too, and members of a node that died leave once', async (t) => {
    const house = await openNodes(t, ['node', 'deno'], { grace: 1, flags: ['-crowd', '2'] })
    const meeting = await createMeetingFixture(house.fixture.db.sql, house, 3, {
      state: 1,
      allowrejoin: true,
    })
    const [chair, member] = await meeting.joinAll(0, 1)
    const voter = await meeting.join(2)
    chair.send({ type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 5 })
    await shown(voter)
    voter.send({ type: 'vote', question: 'Tea?', vote: 0 })
    await shown(member, ({ tally }) => tally[0] === 1)
    await settle(chair, member)
    const aboutVoter = (one: Member): number =>
      one.texts().filter((text) => text.includes(meeting.name(2))).length
    assert.deepEqual([chair, member].map(aboutVoter), [2, 0])
    await house.nodes[1]?.kill()
    const left = `Member ${meeting.name(1)} left the meeting`
    await chair.line(left, 20_000)
    await settle(chair)
    assert.deepEqual(
      (await meeting.texts()).filter((text) => text.endsWith(' left the meeting')),
      [left],
    )
  })

  for (const bus of ['postgres', 'nats'])
    test(
      `a meeting runs across all nodes: lines, people, a poll, and its end (${bus})`,
      { skip: bus === 'nats' && !hasNats && 'there is no nats-server' },
      async (t) => {
        const nats = bus === 'nats' ? await startOurNats() : null
        if (nats) t.after(() => nats.stop())
        const house = await openNodes(t, ['node', 'deno'], {
          bus: nats ? `nats://plenum:secret@127.0.0.1:${nats.port}` : bus,
        })
        const meeting = await createMeetingFixture(house.fixture.db.sql, house, 4, {
          state: 1,
          allowrejoin: true,
        })
        const members = await meeting.joinAll(0, 1, 2, 3)
        const [chair, second, third, fourth] = members
        for (let n = 0; n < 50; n++) members[n % 4]?.say(`line ${n}`)
        await until('all lines are stored', async () => (await meeting.texts()).length === 54)
        await haveRecord(meeting, members)
        chair.send({ type: 'newpoll', question: 'Is it so?', answers: ['Yes', 'No'], minutes: 1 })
        for (const member of members) await member.next('poll', ({ data }) => data !== null)
        for (const member of members) member.send({ type: 'vote', question: 'Is it so?', vote: 0 })
        for (const member of members) await member.next('poll', ({ data }) => data === null)
        const listed = await runPlenum(['status', '-dburl', house.fixture.db.url])
        assert.match(listed.stdout, new RegExp(`^node \\d+ .* meeting\\.${meeting.id}$`, 'm'))
        assert.match(listed.stdout, /^node \d+ .* no rooms$/m)
        for (const node of house.nodes)
          await until('each node says how all stand', async () => {
            const { nodes } = JSON.parse((await node.get('/status.json')).body) as StatusReport
            const each = nodes.map(({ rooms, connections, isHeard }) => `${rooms} ${connections} ${isHeard}`)
            return each.sort().join() === '0 2 true,1 2 true'
          })
        for (const [n, node] of house.nodes.entries()) {
          const figures = ['bus_connected 1', 'nodes 2', `rooms{role="${n === 0 ? 'owned' : 'followed'}"} 1`]
          await until('its metrics say the same', async () => {
            const { body } = await node.get('/metrics')
            return figures.every((figure) => body.includes(`\nplenum_${figure}\n`))
          })
        }
        await fourth.close()
        for (const member of [chair, second, third]) await member.next('removeuser')
        await haveRecord(meeting, [chair, second, third])
        // A member who returns to a node that has unloaded the meeting can post like everybody else.
        const [owning, other] = house.nodes
        assert.ok(owning && other)
        await second.close()
        await until('the other node has forgotten it', async () => {
          const { meetings } = JSON.parse((await other.get('/status.json')).body) as StatusReport
          return meetings.length === 0
        })
        house.out.add(owning)
        const again = await meeting.join(1)
        for (let n = 0; n < 20; n++) again.say(`again ${n}`)
        await chair.line('again 19')
        assert.equal((await meeting.texts()).filter((text) => text.startsWith('again')).length, 20)
      },
    )
})
