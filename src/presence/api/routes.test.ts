import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { getRequestListener } from '@hono/node-server'
import { listen, presenceConfig, PresenceFixture } from '../../../test/support/presence-service.ts'
import { AuthThrottle } from '../../edge/http/auth-throttle.ts'
import type { ApiDeps } from './request.ts'
import { apiRoutes } from './routes.ts'

// These tests run the API in their own process, where they can set its clocks.

const fixture = new PresenceFixture()
const nothing = (): undefined => undefined

async function openApi(t: TestContext) {
  const service = await fixture.open(t)
  const authThrottle = new AuthThrottle(() => 0, nothing)
  const routes = apiRoutes({
    sql: fixture.database.sql,
    config: { ...presenceConfig, keys: [{ secret: 'right', domain: null }] },
    service: () => service,
    authThrottle,
    log: nothing,
    callerOf: () => ({ address: '192.0.2.1' }),
    connectionLimits: { opened: nothing, closed: nothing },
  } as unknown as ApiDeps)
  const answer = getRequestListener(routes.fetch)
  const url = await listen(t, (request, response) => void answer(request, response))
  const get = (path: string, key: string): Promise<Response> =>
    fetch(`${url}presence/${path}`, { headers: { authorization: `Bearer ${key}` }, signal: t.signal })
  return { get, authThrottle, service }
}

test('a flood of wrong keys gets 429, and the right key from that address is served', async (t) => {
  const { get, authThrottle } = await openApi(t)
  assert.equal((await get('users', 'wrong')).status, 401)
  for (let n = 0; n < 60; n++) authThrottle.refuse('192.0.2.1', nothing, nothing)
  const { status, headers } = await get('users', 'wrong')
  assert.deepEqual([status, headers.get('retry-after')], [429, '60'])
  assert.equal((await get('users', 'right')).status, 200)
})

test('a quiet log ticks every 20 seconds, without moving the cursor of its reader', async (t) => {
  const { get, service } = await openApi(t)
  t.mock.timers.enable({ apis: ['setInterval'] })
  const response = await get('events', 'right')
  t.mock.timers.tick(59_999)
  t.mock.timers.reset()
  service.feed.close()
  assert.equal(await response.text(), `retry: 2000\n\n${'event: tick\ndata: {}\n\n'.repeat(2)}`)
})
