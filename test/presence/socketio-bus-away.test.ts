import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import { test } from 'node:test'
import { WebSocket } from 'ws'
import { hasNats, startNats } from '../support/nats-server.ts'
import { presenceFlags, tokenOf } from '../support/presence-client.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { until } from '../support/until.ts'

type Client = { connected: boolean; close: () => void }
const io = createRequire(import.meta.url)('socket.io-client-4') as (url: string, options: object) => Client

test(
  'while the bus is down, a Socket.IO client gets in at another node than it has posted to',
  { skip: !hasNats && 'there is no nats-server' },
  async (t) => {
    const nats = await startNats()
    t.after(() => nats.stop())
    const flags = await presenceFlags(['-bus', `nats://plenum:secret%20word@127.0.0.1:${nats.port}`])
    const fixture = await openServerFixture(t, { flags })
    const [first, second] = [await fixture.start(), await fixture.start()]
    const proxy = await openTcpProxy([first.port, second.port])
    t.after(() => proxy.close())
    const stored = () => fixture.db.sql`select * from plenum.presence_posted`
    const token = await tokenOf('ann')
    const post = async (): Promise<string> => {
      const url = `http://127.0.0.1:${first.port}/socket.io/?EIO=4&transport=polling`
      const { sid } = JSON.parse((await (await fetch(url)).text()).slice(1)) as { sid: string }
      const answer = await fetch(`${url}&sid=${sid}`, {
        method: 'POST',
        body: `40${JSON.stringify({ token })}`,
      })
      assert.equal(await answer.text(), 'ok')
      return sid
    }

    await nats.restart(async () => {
      await until('the loss is noticed', async () =>
        /^plenum_bus_connected 0$/m.test((await first.get('/metrics')).body),
      )
      await fixture.db.sql`insert into plenum.presence_posted values ('old', '', now() - interval '1 minute')`
      const sid = await post()
      const [row, ...others] = await stored()
      assert.deepEqual([row?.['sealed'] === '', others], [false, []])
      assert.ok(!Buffer.from(String(row?.['sealed']), 'base64').includes(token))
      const socket = new WebSocket(
        `ws://127.0.0.1:${second.port}/socket.io/?EIO=4&transport=websocket&sid=${sid}`,
      )
      t.after(() => socket.terminate())
      const heard: string[] = []
      socket.on('open', () => socket.send('5')).on('message', (data: Buffer) => heard.push(data.toString()))
      await until('it is answered', () => heard.length > 0 || socket.readyState === WebSocket.CLOSED)
      assert.match(heard[0] ?? second.stderr.join('\n'), /^40\{"sid"/)
      assert.equal((await stored()).length, 0)

      const client = io(`http://127.0.0.1:${proxy.port}`, { auth: { token }, reconnection: false })
      t.after(() => client.close())
      await until('a real client behind round robin is let in', () => client.connected, 15_000)
    })
  },
)
