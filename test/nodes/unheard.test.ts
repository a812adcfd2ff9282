import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import { administrator } from '../support/database.ts'
import { createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import { hasNats, startOurNats } from '../support/nats-server.ts'
import { openNodes, talkAcross } from '../support/nodes.ts'
import { currentRuntime, type Plenum, runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const skip = !hasNats && 'there is no nats-server'

async function openNats(t: TestContext, change?: (conf: string) => string): Promise<string> {
  const nats = await startOurNats(change)
  t.after(() => nats.stop())
  return `nats://plenum:secret@127.0.0.1:${nats.port}`
}

const permitting = (permissions: string) => (conf: string) =>
  conf.replace(
    /authorization \{.*?\n\}/s,
    `authorization { users = [{ user: plenum, password: secret, permissions: { ${permissions} } }] }`,
  )

/** Asserts that a node reports that it hears nobody, for this reason, and stays in the balancer. */
async function assertIsolated(node: Plenum, reason: RegExp): Promise<void> {
  await until('the node is not healthy', async () => (await node.get('/healthz')).status === 503, 20_000)
  assert.match((await node.get('/healthz')).body, reason)
  await node.logged((line) => line['event'] === 'busLost' && reason.test(String(line['reason'])))
  assert.match((await node.get('/metrics')).body, /^plenum_bus_connected 0$/m)
  assert.equal((await node.get('/readyz')).status, 200)
}

suite('nodes that cannot hear each other', { concurrency: 3 }, () => {
  test(
    'say so, and leave a meeting to its owner, if each is on a NATS server of its own',
    { skip },
    async (t) => {
      const house = await openNodes(t, [currentRuntime()], { bus: await openNats(t) })
      const meeting = await createMeetingFixture(house.fixture.db.sql, house, 2, {
        state: 1,
        allowrejoin: true,
      })
      const chair = await meeting.join(0)
      house.out.add(house.nodes[0]!)
      house.nodes.push(await house.fixture.start({ flags: ['-bus', await openNats(t)] }))
      const joining = await meeting.connect(1)
      for (const node of house.nodes) await assertIsolated(node, /shows node \d at work/)
      await until(
        'the member is sent away, or let in',
        () => joining.isClosed || joining.frames.length > 0,
        60_000,
      )
      assert.deepEqual(joining.frames, [])
      await settle(chair)
      assert.deepEqual(await meeting.texts(), [`Member ${meeting.name(0)} joined the meeting`])
      const [first, second] = house.nodes
      await second!.stop()
      await until(
        'the first is healthy again',
        async () => (await first!.get('/healthz')).status === 200,
        20_000,
      )
    },
  )

  for (const operation of ['publish', 'subscribe'])
    test(`say so, and plenum check fails, if NATS forbids them to ${operation}`, { skip }, async (t) => {
      const bus = await openNats(t, permitting(`${operation}: { deny: "plenum.>" }`))
      const house = await openNodes(t, [currentRuntime(), 'node'], { bus })
      const reason = new RegExp(`forbids this user to ${operation} to plenum\\.`)
      for (const node of house.nodes) await assertIsolated(node, reason)
      const checked = await runPlenum(['check', '-origin', '*', '-dburl', house.fixture.db.url, '-bus', bus])
      assert.equal(checked.code, 1)
      assert.match(checked.stderr, reason)
      for (const { logs } of house.nodes)
        assert.equal(logs.filter(({ event }) => event === 'busLost').length, 1, 'the bus does not flap')
    })

  test(
    'do not arise from a NATS server that allows only their subjects and short messages',
    { skip },
    async (t) => {
      const narrow = permitting('publish: "plenum.>", subscribe: "plenum.>"')
      const bus = await openNats(t, (conf) => narrow(conf).replace('max_payload: 1MB', 'max_payload: 256'))
      const house = await openNodes(t, [currentRuntime(), 'node'], { bus })
      await talkAcross(house)
      const checked = await runPlenum(['check', '-origin', '*', '-dburl', house.fixture.db.url, '-bus', bus])
      assert.equal(checked.code, 0)
      assert.doesNotMatch(checked.stdout, /-bus/)
    },
  )

  test('do not arise when a copy takes the place of the database, and one node is restarted', async (t) => {
    const house = await openNodes(t, [currentRuntime(), 'node'])
    const { name, url } = house.fixture.db
    const admin = administrator(url)
    await admin.unsafe(`alter database ${name} allow_connections false`)
    await admin`select pg_terminate_backend(pid, 5000) from pg_stat_activity where datname = ${name}`
    await admin.unsafe(`create database ${name}_copy template ${name}`)
    await admin.unsafe(`drop database ${name} with (force)`)
    await admin.unsafe(`alter database ${name}_copy rename to ${name}`)
    const [kept, restarted] = house.nodes
    await restarted!.kill()
    await house.restart(restarted!)
    await until(
      'the node that lived through it hears the other',
      async () => /^plenum_nodes 2$/m.test((await house.nodes[1]!.get('/metrics')).body),
      20_000,
    )
    await until('it serves', async () => (await kept!.get('/healthz')).status === 200)
    await talkAcross(house)
  })
})
