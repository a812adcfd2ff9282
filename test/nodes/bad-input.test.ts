import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { readCluster } from '../../src/db/claims.ts'
import { dialNats } from '../../src/edge/network/nats.ts'
import { wire } from '../../src/hub/nodes/messages.ts'
import { changeBundle } from '../support/changed-bundle.ts'
import { serves } from '../support/meeting-fixture.ts'
import { hasNats, startOurNats } from '../support/nats-server.ts'
import { openNodes, talkAcross } from '../support/nodes.ts'
import { currentRuntime, runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const skip = !hasNats && 'there is no nats-server'

suite('how nodes handle bad input', { concurrency: 2 }, () => {
  test('a node whose bus is unavailable at startup becomes ready, serves, and reports the problem', async (t) => {
    const house = await openNodes(t, [currentRuntime()], { bus: 'nats://plenum:hushhush@127.0.0.1:1' })
    const [node] = house.nodes
    assert.ok(node)
    const { reason } = await node.logged(({ event }) => event === 'busLost')
    assert.match(String(reason), /refused/i)
    await serves(house.fixture.db.sql, node)
    assert.doesNotMatch(node.stderr.join(), /hushhush/)
  })

  test(
    'messages from another cluster are ignored; messages without our key or version are dropped and counted',
    { skip },
    async (t) => {
      const nats = await startOurNats()
      t.after(() => nats.stop())
      const bus = `nats://plenum:secret@127.0.0.1:${nats.port}`
      const ours = await openNodes(t, [currentRuntime(), 'node'], { bus })
      const theirs = await openNodes(t, ['node', 'node'], { bus })
      // Their nodes, meetings and members have the same numbers as ours.
      await Promise.all([talkAcross(ours), talkAcross(theirs)])
      const metrics = async (): Promise<string> => (await ours.nodes[0]?.get('/metrics'))?.body ?? ''
      assert.doesNotMatch(await metrics(), /^plenum_bus_messages_dropped_total\S* [1-9]/m)

      const login = { user: 'plenum', password: 'secret', credentials: null, tls: null }
      const forger = await dialNats({ host: '127.0.0.1', port: nats.port, pingMs: 60_000, ...login })
      t.after(() => forger.close())
      const [to, from] = await Promise.all([ours, theirs].map(({ fixture }) => readCluster(fixture.db.sql)))
      const subject = `plenum.${to?.id}.nodes`
      for await (const { data } of forger.subscribe(`plenum.${from?.id}.nodes`, { max: 1 }))
        forger.publish(subject, data)
      for (const version of [wire, wire + 1]) forger.publish(subject, `1 ${version} 9 1/1:forged`)
      await until('all three are counted', async () => {
        const text = await metrics()
        return ['"key"} 2', '"version"} 1'].every((end) =>
          text.includes(`bus_messages_dropped_total{reason=${end}\n`),
        )
      })
      await talkAcross(ours)
    },
  )

  test('two nodes with the same name serve together, each under its own number', async (t) => {
    const house = await openNodes(t, ['node', currentRuntime()], { flags: ['-node', 'twin'] })
    await talkAcross(house)
    const { stdout } = await runPlenum(['status', '-dburl', house.fixture.db.url])
    assert.equal(new Set(stdout.match(/^node \d+ +twin /gm)).size, 2)
  })

  test('a node with a different protocol reports that it is waiting, and serves once the last old node has stopped', async (t) => {
    const { fixture, nodes } = await openNodes(t, ['node'])
    const { bundle, remove } = await changeBundle(/\bwire = \d+;/, `wire = ${wire + 1};`)
    t.after(remove)
    const next = await fixture.start({ bundle, ready: false })
    const readiness = () => next.get('/readyz').catch(() => ({ status: 0, body: '' }))
    await until('it says why it waits', async () => /version/.test((await readiness()).body), 20_000)
    assert.equal((await readiness()).status, 503)
    await nodes[0]?.stop()
    await until('it is ready', async () => (await readiness()).status === 200)
    await serves(fixture.db.sql, next)
  })
})
