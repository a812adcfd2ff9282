import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import { hasNats, startNats } from '../../support/nats-server.ts'
import { type NodesFixture, openNodes } from '../../support/nodes.ts'
import { callApi, presenceFlags, PresenceClient, tokenOf } from '../../support/presence-client.ts'
import type { Plenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

type NodeGroup = Readonly<{ house: NodesFixture; one: Plenum; other: Plenum }>

async function openNodeGroup(t: TestContext, bus: string): Promise<NodeGroup> {
  const flags = await presenceFlags([
    '-presence-grace',
    '20',
    '-presence-watch',
    'all',
    '-presence-links',
    'any',
  ])
  const house = await openNodes(t, ['node', 'deno'], { bus, flags })
  const [one, other] = house.nodes
  assert.ok(one && other)
  for (const node of house.nodes)
    await until('each hears the other', async () => {
      const { nodes } = JSON.parse((await node.get('/status.json')).body) as { nodes: { isHeard: boolean }[] }
      return nodes.filter(({ isHeard }) => isHeard).length === 2
    })
  return { house, one, other }
}

const logOf = async ({ house }: NodeGroup, user: string): Promise<string[]> =>
  (
    await house.fixture.db.sql<{ kind: string; why: string | null }[]>`
      select kind, why from plenum.presence_event where user_id = ${user} and client is null order by seq`
  ).map(({ kind, why }) => `${kind}${why === null ? '' : ` ${why}`}`)

suite('presence on several nodes', { concurrency: 2 }, () => {
  for (const bus of ['postgres', 'nats'])
    test(
      `a user is one person, whichever nodes their connections are on (${bus})`,
      { skip: bus === 'nats' && !hasNats && 'there is no nats-server' },
      async (t) => {
        const nats = bus === 'nats' ? await startNats() : null
        if (nats) t.after(() => nats.stop())
        const nodes = await openNodeGroup(
          t,
          nats ? `nats://plenum:secret%20word@127.0.0.1:${nats.port}` : bus,
        )
        const { one, other } = nodes
        const watcher = await PresenceClient.join(other, 'watcher', {}, { watch: ['ada'] })
        const changes = (): unknown[] => watcher.of('presence').flatMap(({ changes }) => changes as unknown[])
        await until('it is told how things are', () => changes().length === 1)
        const [here, there] = [await PresenceClient.join(one, 'ada'), await PresenceClient.join(other, 'ada')]
        await until('they are seen', () => changes().length === 2)
        const send = async (to: object) => (await callApi(one, 'send', { event: ['hi'], ...to })).body
        assert.deepEqual(await send({ user: 'ada' }), { delivered: 2, silent: 0 })
        assert.deepEqual(await send({ user: 'ada', to: [{ user: 'ada', sid: there.sid }] }), {
          delivered: 1,
          silent: 0,
        })
        assert.deepEqual([(await there.hears(2)).length, (await here.hears(1)).length], [2, 1])
        const listed = (await callApi(one, 'connections?user=ada')).body as unknown as { sid: string }[]
        assert.deepEqual(listed.map(({ sid }) => sid).toSorted(), [here.sid, there.sid].toSorted())
        // Links: both pairs get one offer each, and their signals are relayed.
        const ben = await PresenceClient.join(one, 'ben')
        const { token } = (await ben.ask({ type: 'link', query: 'ada' })) as unknown as { token: string }
        await until('both are to offer', () =>
          [here, there].every((client) => client.of('peer').length === 1),
        )
        there.say({ type: 'peer', token, to: ben.sid, sdp: { type: 'offer', sdp: 'v=0' } })
        await until('the offer comes', () => ben.of('peer').length === 1)
        assert.equal(ben.of('peer')[0]?.['from'], there.sid)
        assert.deepEqual((await callApi(one, 'kick', { user: 'ada', sid: there.sid })).body, {
          kicked: 1,
          silent: 0,
        })
        assert.equal(await there.ended(), 4511)
        await until('they hear that it is gone', () => ben.of('peer').some(({ gone }) => gone === true))
        // A page that was on this node resumes on the other, and gets everything that arrived meanwhile.
        here.lose()
        await until('it is lost', async () => (await send({ user: 'ada' }))['delivered'] === 0)
        const resume = { key: here.welcome['resume'], n: 1 }
        const thief = await PresenceClient.join(other, 'eve', {}, { resume })
        assert.deepEqual([thief.welcome['resumed'], thief.events], [false, []])
        const back = await PresenceClient.join(other, 'ada', {}, { resume })
        assert.deepEqual([back.welcome['resumed'], back.sid === here.sid], [true, false])
        await back.hears(1)
        await until('they hear its other name', () =>
          ben.of('peer').some(({ renamed }) => renamed === back.sid),
        )
        back.say({ type: 'peer', token, to: ben.sid, ice: null })
        await until('they hear each other', () => ben.of('peer').some(({ ice }) => ice === null))
        assert.equal(back.of('peer').length, 0)
        back.say({ type: 'leave' })
        await until('they are seen to go', () => changes().length === 3)
        assert.deepEqual(changes(), [
          ['ada', false],
          ['ada', true],
          ['ada', false],
        ])
        assert.deepEqual(await logOf(nodes, 'ada'), ['userOnline', 'userOffline left'])
        assert.ok(ben.of('peer').some(({ closed }) => closed === true))
        assert.equal((await PresenceClient.join(other, 'ada', {}, { resume })).welcome['resumed'], false)
        // A logout takes effect immediately at a node where a tab has vouched for the token.
        const hello = { type: 'hello', token: await tokenOf('fay', { iat: 5 }) }
        await PresenceClient.join(other, 'fay', {}, hello)
        assert.deepEqual((await callApi(one, 'logout', { user: 'fay' })).body, { kicked: 1, silent: 0 })
        const late = new PresenceClient(other)
        late.say(hello)
        assert.equal(await late.ended(), 4520)
      },
    )

  test('users of a node that is killed or stopped go offline once, unless they reconnect', async (t) => {
    const nodes = await openNodeGroup(t, 'postgres')
    const { house, one, other } = nodes
    for (const user of ['cleo', 'dan']) await PresenceClient.join(one, user)
    const killedAt = Date.now()
    await one.kill()
    await PresenceClient.join(other, 'cleo')
    await until('dan is offline', async () => (await logOf(nodes, 'dan')).length === 2, 30_000)
    t.diagnostic(`dan was offline after ${(Date.now() - killedAt) / 1000} s`)
    assert.deepEqual(await logOf(nodes, 'dan'), ['userOnline', 'userOffline node'])
    const next = await house.restart(one)
    await other.stop()
    await PresenceClient.join(next, 'cleo')
    const { sql } = house.fixture.db
    await until(
      'nothing is left of the others',
      async () => {
        const [row] = await sql<{ count: number }[]>`select count(*)::int count from plenum.presence`
        return row?.count === 1
      },
      30_000,
    )
    assert.deepEqual(await logOf(nodes, 'cleo'), ['userOnline'])
  })
})
