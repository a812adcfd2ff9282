// runner: deno
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { test } from 'node:test'
import { createDatabase } from '../support/database.ts'
import { callApi, PresenceClient, presenceFlags } from '../support/presence-client.ts'
import { startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

test('without a bus a second process answers 503, and serves once the first has exited', async (t) => {
  const database = await createDatabase()
  const options = { database: database.url, flags: await presenceFlags() }
  const plenum = await startPlenum(options)
  const standby = await startPlenum({ ...options, ready: false })
  t.after(() => Promise.all([plenum.kill(), standby.kill()]).then(() => database.drop()))
  await standby.logged(({ event, reason }) => event === 'waiting' && String(reason).includes('lock'), 15_000)
  const status = async (): Promise<number> => (await callApi(standby, 'users')).status
  assert.deepEqual([await status(), (await standby.get('/readyz')).status], [503, 503])
  await assert.rejects(once(new PresenceClient(standby).ws, 'open'), /response: 503/)
  const nia = await PresenceClient.join(plenum, 'nia')
  await plenum.stop()
  assert.equal(await nia.ended(), 1012)
  await until('it serves', async () => (await status()) === 200, 15_000)
  await PresenceClient.join(standby, 'nia')
})
