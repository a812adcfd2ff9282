import assert from 'node:assert/strict'
import { test } from 'node:test'
import { eventColumns, type PresenceEvent } from '../../../src/presence/store/store.ts'
import { openNodes } from '../../support/nodes.ts'
import { callApi, PresenceClient, presenceFlags } from '../../support/presence-client.ts'
import { faultsOf } from '../../support/presence-faults.ts'
import { type Plenum, startPlenum } from '../../support/server.ts'
import { openTcpProxy } from '../../support/tcp-proxy.ts'
import { until } from '../../support/until.ts'

/** Events, signals and kicks cross all nodes, for a user and for one of their devices. */
async function reachAcross(nodes: readonly [Plenum, Plenum, Plenum]): Promise<void> {
  for (const node of nodes)
    await until('each hears the others', async () => {
      const status = JSON.parse((await node.get('/status.json')).body) as { nodes: { isHeard: boolean }[] }
      return status.nodes.filter(({ isHeard }) => isHeard).length === 3
    })
  const [first, second, third] = nodes
  const desk = await PresenceClient.join(second, 'eve', { client: 'desk' })
  const phone = await PresenceClient.join(third, 'eve', { client: 'phone' })
  await callApi(first, 'send', { user: 'eve', client: 'phone', event: ['one'] })
  await callApi(first, 'send', { user: 'eve', event: ['all'] })
  assert.deepEqual([await desk.hears(1), await phone.hears(2)], [[['all']], [['one'], ['all']]])
  const fay = await PresenceClient.join(first, 'fay')
  const { token } = await fay.ask({ type: 'link', query: { user: 'eve', client: 'phone' } })
  await until('the phone is to offer', () => phone.of('peer').length === 1)
  for (const device of [desk, phone]) device.say({ type: 'peer', token, to: fay.sid, bye: true })
  await until('both signals are handled', () => fay.of('peer').length + desk.of('peer').length === 2)
  assert.deepEqual([fay.of('peer')[0]?.['from'], desk.of('peer')[0]?.['error']], [phone.sid, 'FORBIDDEN'])
  await callApi(first, 'kick', { user: 'eve', client: 'phone' })
  await until('the link ends with the device', () => fay.of('peer').some(({ closed }) => closed), 15_000)
  assert.deepEqual([await phone.ended(), desk.closeCode], [4511, null])
  await callApi(first, 'kick', { user: 'eve' })
  assert.equal(await desk.ended(), 4511)
}

test('one of three nodes is stopped and one is cut off permanently: their users go offline, once', async (t) => {
  const flags = await presenceFlags(['-presence-links', 'any'])
  const house = await openNodes(t, ['node', 'deno'], { flags })
  const [alive, stopped] = house.nodes as [Plenum, Plenum]
  const { sql, url } = house.fixture.db
  const detour = new URL(url)
  const cable = await openTcpProxy(Number(detour.port))
  detour.port = String(cable.port)
  const cut = await startPlenum({ database: detour.href, flags: [...flags, '-bus', 'postgres'] })
  t.after(() => cut.kill().then(() => cable.close()))
  await reachAcross([alive, stopped, cut])

  await PresenceClient.join(stopped, 'ada')
  await PresenceClient.join(cut, 'ben')
  for (const node of [stopped, cut]) await PresenceClient.join(node, 'cleo')
  const cleo = await PresenceClient.join(alive, 'cleo')
  for (const query of ['ada', 'ben']) assert.equal((await cleo.ask({ type: 'link', query })).type, 'ack')
  // Both keep their locks in the database, so only their silence gives them away.
  stopped.signal('SIGSTOP')
  cable.isolate('both')
  const stoppedAt = Date.now()
  assert.equal((await callApi(alive, 'active?user=cleo')).body['connections'], 3)
  // An event waits only for the nodes that have its targets.
  for (const [target, delivered, silent] of [
    [{ user: 'fay' }, 1, 0],
    [{ user: 'ada' }, 0, 1],
    [{ user: 'ada', client: 'phone' }, 0, 0],
    [{ user: 'cleo' }, 1, 2],
  ] as const)
    assert.deepEqual((await callApi(alive, 'send', { ...target, event: ['hi'] })).body, { delivered, silent })
  const nodesLeft = () => sql`select distinct node from plenum.presence`
  await until('only the living node has rows', async () => (await nodesLeft()).length === 1, 40_000)
  await until(
    'both links are closed',
    () => cleo.of('peer').filter(({ closed }) => closed).length === 2,
    15_000,
  )
  const log = await sql<PresenceEvent[]>`select ${eventColumns(sql)} from plenum.presence_event order by seq`
  assert.deepEqual(faultsOf(log), [])
  const gone = log.filter(({ kind, user }) => kind === 'userOffline' && user !== 'eve')
  assert.deepEqual(gone.map(({ user, why }) => `${user} ${why}`).toSorted(), ['ada node', 'ben node'])
  for (const { user, at } of gone)
    t.diagnostic(`${user} was offline after ${(Date.parse(at) - stoppedAt) / 1000} s`)
  await stopped.kill()
})
