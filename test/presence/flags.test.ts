import assert from 'node:assert/strict'
import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { sign } from 'hono/jwt'
import { createDatabase } from '../support/database.ts'
import { EventReader } from '../support/event-reader.ts'
import { apiSecret, callApi, PresenceClient, presenceFolder } from '../support/presence-client.ts'
import { type Plenum, startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

// This server has the flags that the other tests leave at their defaults.

const pairs = {
  EdDSA: generateKeyPairSync('ed25519'),
  ES256: generateKeyPairSync('ec', { namedCurve: 'P-256' }),
  RS256: generateKeyPairSync('rsa', { modulusLength: 2048 }),
}
type Algorithm = keyof typeof pairs
const jwkOf = (key: KeyObject, alg: string) => ({ ...key.export({ format: 'jwk' }), alg, kid: alg })
const keys = Object.entries(pairs).map(([alg, { publicKey }]) => jwkOf(publicKey, alg))
const issuer = createServer((_, response) => response.end(JSON.stringify({ keys })))
await new Promise<void>((resolve) => issuer.listen(0, '127.0.0.1', resolve))

const origin = 'https://app.example'
const iceServers = [{ urls: 'turns:turn.example:443', username: 'plenum', credential: 'secret' }]
const folder = await presenceFolder()
await writeFile(join(folder, 'ice'), JSON.stringify(iceServers))
await writeFile(join(folder, 'keys'), `app:${apiSecret}\n`)
const database = await createDatabase()
// The first two are older than a day, and all are younger than the default of a week.
await database.sql`
  insert into plenum.presence_event (domain, seq, at, kind, user_id)
  select 'past', seq, now() - hours * interval '1 hour', 'userOnline', 'user-' || seq
  from unnest(array[72, 25, 23, 2, 1]) with ordinality ages (hours, seq)`
const plenum = await startPlenum({
  database: database.url,
  origin,
  flags: [
    ...['-presence', '-presence-keys', join(folder, 'keys'), '-presence-ice', join(folder, 'ice')],
    ...['-presence-jwks', `http://127.0.0.1:${(issuer.address() as AddressInfo).port}/`],
    ...['-presence-audience', 'plenum', '-presence-domain', 'club', '-presence-cookie', 'login'],
    ...['-presence-foreign', '-presence-keep', '1', '-presence-grace', '0'],
    ...['-presence-ping', '4', '-ping', '3600', '-loglevel', 'debug'],
  ],
})
after(async () => {
  await plenum.kill()
  await database.drop()
  issuer.close()
})

const claims = { sub: 'ada', aud: 'plenum', exp: Math.floor(Date.now() / 1000) + 3600 }
const tokenBy = (alg: Algorithm, more: object = {}, key = pairs[alg].privateKey): Promise<string> =>
  sign({ ...claims, ...more }, jwkOf(key, alg), alg)

function greet(hello: object, headers: Record<string, string> = {}, server: Plenum = plenum): PresenceClient {
  const client = new PresenceClient(server, { headers })
  client.say({ type: 'hello', ...hello })
  return client
}

test('each published key authenticates users, and the welcome has the configured domain and ICE servers', async () => {
  for (const alg of ['EdDSA', 'ES256', 'RS256'] as const) {
    const welcome = await greet({ token: await tokenBy(alg) }).welcomed()
    assert.deepEqual([welcome['user'], welcome['domain'], welcome['iceServers']], ['ada', 'club', iceServers])
  }
})

test('a JWT is refused if it has the wrong audience or none, never expires, or is forged', async () => {
  for (const token of [
    await tokenBy('EdDSA', { aud: 'shop' }),
    await tokenBy('EdDSA', { aud: undefined }),
    await tokenBy('EdDSA', { exp: undefined }),
    await tokenBy('EdDSA', {}, generateKeyPairSync('ed25519').privateKey),
  ])
    assert.equal(await greet({ token }).ended(), 4520)
})

test('a public key in a file verifies EdDSA, and is never used as an HS256 secret', async (t) => {
  const pem = pairs.EdDSA.publicKey.export({ type: 'spki', format: 'pem' })
  await writeFile(join(folder, 'public'), pem)
  const own = await createDatabase()
  const flags = ['-presence', '-presence-jwtkey', join(folder, 'public')]
  const server = await startPlenum({ database: own.url, flags })
  t.after(() => server.kill().then(() => own.drop()))
  const welcome = await greet({ token: await tokenBy('EdDSA') }, {}, server).welcomed()
  assert.deepEqual(welcome['iceServers'], [])
  const forged = await sign(claims, { kty: 'oct', k: Buffer.from(pem).toString('base64url') }, 'HS256')
  assert.equal(await greet({ token: forged }, {}, server).ended(), 4520)
})

async function logIn(user: string): Promise<{ session: string; domestic: string; cookie: string }> {
  const { body } = await callApi(plenum, 'sessions', { user })
  const session = String(body['session'])
  return { session, domestic: String(body['domestic']), cookie: `login=${session}` }
}

test('with -presence-foreign a page without the proof is marked as foreign, and a wrong proof is refused', async () => {
  const { session, domestic, cookie } = await logIn('ben')
  assert.equal((await greet({}, { origin, cookie }).welcomed())['domestic'], false)
  assert.equal((await greet({ domestic }, { origin, cookie }).welcomed())['domestic'], true)
  assert.equal(await greet({ domestic: 'wrong' }, { origin, cookie }).ended(), 4520)
  assert.equal(await greet({ domestic }, { origin, cookie: `session=${session}` }).ended(), 4520)
})

test('a foreign origin is refused in both protocols despite a valid cookie, and the log contains no secret', async () => {
  const { session, domestic, cookie } = await logIn('cleo')
  const upgrade = {
    connection: 'upgrade',
    upgrade: 'websocket',
    'sec-websocket-version': '13',
    'sec-websocket-key': Buffer.alloc(16).toString('base64'),
    'sec-websocket-protocol': 'plenum.v1',
  }
  const old = `/socket.io/?EIO=3&_domestic=${domestic}&transport=`
  for (const foreign of ['https://evil.example', `${origin}.evil.example`, 'null'])
    for (const [path, more] of [
      ['/ws/presence', upgrade],
      [`${old}websocket`, upgrade],
      [`${old}polling`, {}],
    ] as const) {
      const { status, headers } = await plenum.get(path, { ...more, cookie, origin: foreign })
      assert.deepEqual([status, headers['access-control-allow-origin']], [403, undefined], path)
    }
  await plenum.logged(({ path }) => String(path).startsWith('/socket.io'))
  for (const secret of [session, domestic]) assert.ok(!plenum.stderr.join('\n').includes(secret))
})

test('a session is idle after 3 days without use, and 14 days after its login', async () => {
  const { sql } = database
  for (const [column, days] of Object.entries({ active_at: 3, login_at: 14 })) {
    const { session, domestic, cookie } = await logIn(column)
    const stateAfter = async (hours: number): Promise<unknown> => {
      await sql`
        update plenum.presence_session set ${sql(column)} = now() - ${hours} * interval '1 hour'
        where user_id = ${column}`
      return (await callApi(plenum, 'sessions/check', { session })).body['state']
    }
    assert.deepEqual([await stateAfter(days * 24 - 2), await stateAfter(days * 24 + 2)], ['active', 'idle'])
    assert.equal(await greet({ domestic }, { origin, cookie }).ended(), 4520)
  }
})

test('a machine that answers no ping goes offline according to -presence-ping, regardless of -ping', async () => {
  const client = greet({ token: await tokenBy('EdDSA', { sub: 'dan' }) })
  await client.welcomed()
  client.ws.pause()
  const read = () => database.sql`
    select why from plenum.presence_event where user_id = 'dan' and kind = 'userOffline'`
  await until('they are offline', async () => (await read()).length > 0, 15_000)
  assert.deepEqual([...(await read())], [{ why: 'lost' }])
  client.lose()
})

test('the log is kept for -presence-keep; a reader resumes from Last-Event-ID, or is notified of a gap', async () => {
  const kept = () => database.sql`select from plenum.presence_event where domain = 'past'`
  await until('the old events are deleted', async () => (await kept()).length === 3, 15_000)
  const read = async (from: number, headers: Record<string, string> = {}): Promise<string[]> => {
    const url = plenum.url(`/presence/events?domain=past&after=${from}`)
    const reader = new EventReader(url, { authorization: `Bearer ${apiSecret}`, ...headers })
    await until('the last event is read', () => reader.events.some(({ id }) => id === '5'))
    reader.close()
    const told = reader.events.filter(({ event }) => event !== 'tick')
    return told.map(({ event, id, data }) => id || `${event} ${data}`)
  }
  const gap = 'gap {"domain":"past","first":3}'
  assert.deepEqual(await read(1), [gap, '3', '4', '5'])
  assert.deepEqual(await read(2), ['3', '4', '5'])
  assert.deepEqual(await read(0, { 'last-event-id': '4' }), ['5'])
  // A position beyond the end comes from another log.
  assert.deepEqual(await read(6), [gap, '3', '4', '5'])
})
