import assert from 'node:assert/strict'
import { generateKeyPairSync, webcrypto } from 'node:crypto'
import { test } from 'node:test'
import { sign } from 'hono/jwt'
import {
  listen,
  openPresenceDatabase,
  Page,
  presenceConfig,
  PresenceFixture,
  tokenOf,
} from '../../test/support/presence-service.ts'
import { openTcpProxy } from '../../test/support/tcp-proxy.ts'
import { until } from '../../test/support/until.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import { Access } from './access.ts'
import type { PresenceService } from './service.ts'
import { createSession, findSessions, logOut, renewSession } from './store/sessions.ts'

const fixture = new PresenceFixture()
const keyOf = (user: string, client = 'default') => ({ domain: 'default', user, client })

/** Opens a tab and returns `welcome`, `cut`, or the reason of its `bye`. The tab leaves unless `stays`. */
async function knock(
  service: PresenceService,
  hello: object,
  { session = null as string | null, stays = false } = {},
): Promise<string> {
  const page = new Page(service, session)
  page.say({ type: 'hello', ...hello })
  await until('it is in or out', () => page.frames.length > 0 || page.socket.endedBy !== undefined, 15_000)
  if (!stays) page.say({ type: 'leave' })
  return page.frames[0]?.reason ?? page.frames[0]?.type ?? 'cut'
}

async function logOutAt(service: PresenceService, user: string, client = 'default'): Promise<void> {
  await logOut(fixture.database.sql, keyOf(user, client))
  service.hub.kick('default', [{ user, client }], 'logout')
}

for (const outage of ['refuses connections', 'hangs'])
  test(`while the database ${outage}, second tabs and resumes can join, and are introduced later`, async (t) => {
    const url = new URL(fixture.url)
    const port = Number(url.port)
    const cable = await openTcpProxy(port)
    url.port = String(cable.port)
    const database = openPresenceDatabase(url.href)
    const service = await fixture.open(t, { database, graceMs: 600_000 })
    t.after(() => database.sql.end({ timeout: 1 }).then(() => cable.close()))
    const [ada, ben] = [await Page.join(service, 'ada'), await Page.join(service, 'ben')]
    ada.say({ type: 'link', query: 'ben' })
    await until('they are linked', () => ada.frames.some(({ init }) => init))
    const { token: session, domestic } = await createSession(database.sql, keyOf('cleo'), false)
    await knock(service, { domestic }, { session, stays: true })

    if (outage === 'hangs') cable.isolate('both')
    else cable.lead(1)
    assert.equal(await knock(service, { domestic }, { session }), 'welcome')
    ada.client.ended('lost')
    const back = await Page.join(service, 'ada', { resume: { key: ada.frames[0]?.['resume'], n: 0 } })
    assert.equal(back.frames[0]?.['resumed'], true)
    const second = await Page.join(service, 'ada', { token: await tokenOf('ada', { iat: 5 }) })
    assert.deepEqual(second.frames[0]?.['links'], back.frames[0]['links'])
    const event = { domain: 'default', event: '["x"]', except: null, confirmMs: null }
    assert.equal((await service.reach.send({ ...event, targets: [{ user: 'ada' }] })).delivered, 2)
    if (outage !== 'hangs') assert.equal(await knock(service, { token: await tokenOf('new') }), 'cut')

    cable.lead(port)
    cable.heal()
    await until('the second tab is introduced', () => ben.frames.length > 1, 15_000)
    assert.deepEqual(
      ben.frames.slice(1).map(({ init, from }) => [init, from]),
      [[true, second.sid]],
    )
  })

test('the JWT of a connected tab is not verified again until it expires', async (t) => {
  const service = await fixture.open(t)
  const token = await tokenOf('dan')
  const verify = t.mock.method(webcrypto.subtle, 'verify')
  const first = await Page.join(service, 'dan', { token })
  await knock(service, { token }, { stays: true })
  first.say({ type: 'leave' })
  assert.deepEqual([await knock(service, { token }), verify.mock.callCount()], ['welcome', 1])
  const later = Date.now() + 601_000
  t.mock.method(Date, 'now', () => later)
  assert.equal(await knock(service, { token }), 'refused')
})

test('a tab vouches neither for a device that is logged out nor for an older JWT', async (t) => {
  const service = await fixture.open(t)
  const token = await tokenOf('eve', { iat: 5 })
  for (const client of ['desk', 'phone']) await Page.join(service, 'eve', { token, client })
  await logOutAt(service, 'eve', 'phone')
  assert.equal(await knock(service, { token, client: 'phone' }), 'refused')
  const fresh = await tokenOf('eve', { iat: Math.ceil(Date.now() / 1000) })
  assert.equal(await knock(service, { token: fresh, client: 'phone' }, { stays: true }), 'welcome')
  assert.equal(await knock(service, { token, client: 'phone' }), 'refused')
  assert.equal(await knock(service, { token, client: 'desk' }), 'welcome')
})

test('`token` refuses a JWT of another user, domain or device, and a revoked one', async (t) => {
  const service = await fixture.open(t)
  const now = Math.ceil(Date.now() / 1000) + 30
  await logOutAt(service, 'kim', 'desk')
  const desk = await Page.join(service, 'kim', { token: await tokenOf('kim', { iat: now }), client: 'desk' })
  const answerTo = async (id: string, user: string, claims: object): Promise<string | undefined> => {
    desk.say({ type: 'token', id, token: await tokenOf(user, { iat: now, ...claims }) })
    const answer = () => desk.frames.find((frame) => frame['id'] === id)
    await until('it is answered', () => answer() !== undefined)
    return answer()?.msg ?? answer()?.type
  }
  for (const [id, user, claims] of [
    ['user', 'lea', {}],
    ['domain', 'kim', { dom: 'other' }],
    ['revoked', 'kim', { iat: 5 }],
    ['device', 'kim', { client: 'phone' }],
  ] as const)
    assert.equal(await answerTo(id, user, claims), 'This token is of somebody else, or not good', id)
  assert.equal(await answerTo('same', 'kim', { client: 'desk' }), 'ack')
  assert.equal(await answerTo('any', 'kim', {}), 'ack')
})

test('a logout ends a tab that is waiting for its welcome', async (t) => {
  const connect = await listen(t, (_request, response) => {
    service.hub.kick('default', [{ user: 'fay' }], 'logout')
    response.end()
  })
  const service: PresenceService = await fixture.open(t, { hooks: { ...presenceConfig.hooks, connect } })
  assert.equal(await knock(service, { token: await tokenOf('fay') }), 'logout')
})

test('a logout that overtakes a credential check causes the credential to be refused', async (t) => {
  const service = await fixture.open(t)
  async function overtaken(this: Access, ...given: Parameters<Access['identify']>) {
    t.mock.restoreAll()
    const identity = await this.identify(...given)
    await logOutAt(service, 'gus')
    return identity
  }
  t.mock.method(Access.prototype, 'identify', overtaken)
  assert.equal(await knock(service, { token: await tokenOf('gus') }), 'refused')
})

test('a tab does not keep a replaced cookie valid, nor a session whose logout this node has missed', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] })
  const service = await fixture.open(t)
  const { sql } = fixture.database
  const old = await createSession(sql, keyOf('hal'), false)
  const show = ({ token: session, domestic }: typeof old, stays = false) =>
    knock(service, { domestic }, { session, stays })
  await show(old, true)
  const [session] = (await findSessions(sql, [hashOf(old.token)])).values()
  const next = await renewSession(sql, session?.id ?? 0, old.token)
  assert.ok(next)
  // From here on a cookie is accepted only if a tab vouches for it.
  await sql`update plenum.presence_session set login_at = now() - interval '15 days'`
  t.mock.timers.tick(10_000)
  await until('the old cookie is refused', async () => (await show(old)) === 'refused')
  assert.equal(await show(next), 'welcome')
  await sql`update plenum.presence_session set login_at = now(), renewed_at = now()`
  assert.equal(await show(old, true), 'welcome')
  await sql`update plenum.presence_session set renewed_at = now() - interval '61 seconds'`
  assert.equal(await show(old), 'refused')
  await logOut(sql, keyOf('hal'))
  t.mock.timers.tick(10_000)
  await until('the tabs have ended', () => service.stats().connections.v1 === 0)
  assert.equal(await show(next), 'refused')
})

test('a tab does not keep a withdrawn key valid', async (t) => {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519')
  const keys = [{ ...publicKey.export({ format: 'jwk' }), kid: 'k' }]
  const url = await listen(t, (_request, response) => response.end(JSON.stringify({ keys })))
  let now = 0
  const service = await fixture.open(t, { tokenKey: { type: 'published', url }, now: () => now })
  const key = { ...privateKey.export({ format: 'jwk' }), alg: 'EdDSA', kid: 'k' }
  const token = await sign({ sub: 'ida', exp: Date.now() / 1000 + 600 }, key, 'EdDSA')
  assert.equal(await knock(service, { token }, { stays: true }), 'welcome')
  keys.pop()
  now = 601_000
  assert.equal(await knock(service, { token }), 'refused')
})

test('a connection keeps its session active', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] })
  const service = await fixture.open(t)
  const { sql } = fixture.database
  const { token: session, domestic } = await createSession(sql, keyOf('jon'), false)
  await sql`update plenum.presence_session set active_at = now() - interval '2 days'`
  await knock(service, { domestic }, { session, stays: true })
  t.mock.timers.tick(10_000)
  const active = () => sql`select from plenum.presence_session where active_at > now() - interval '1 day'`
  await until('that is written', async () => (await active()).length === 1)
})
