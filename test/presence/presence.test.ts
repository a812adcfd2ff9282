import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, test } from 'node:test'
import { eventColumns, type PresenceEvent } from '../../src/presence/store/store.ts'
import { createDatabase } from '../support/database.ts'
import { isLong } from '../support/long-form.ts'
import {
  apiSecret,
  callApi,
  presenceFlags,
  PresenceClient,
  shopSecret,
  tokenOf,
} from '../support/presence-client.ts'
import { faultsOf } from '../support/presence-faults.ts'
import { rawConnection } from '../support/raw-request.ts'
import { startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const database = await createDatabase()
const plenum = await startPlenum({
  database: database.url,
  origin: 'https://app.example',
  flags: [
    ...(await presenceFlags(['-presence-grace', '3', '-presence-watch', 'all', '-rate', '0'])),
    // A stalled reader must be dropped for its unread data before it is dropped for its silence.
    ...['-presence-ping', '600'],
  ],
})
after(async () => {
  await plenum.kill()
  await database.drop()
})

const join = (user: string, claims: object = {}, hello: object = {}): Promise<PresenceClient> =>
  PresenceClient.join(plenum, user, claims, hello)
const api = (path: string, body: object | string | null = null, secret?: string | null) =>
  callApi(plenum, path, body, secret)
const logOf = async (user: string): Promise<string[]> =>
  (
    await database.sql<{ kind: string; client: string | null; why: string | null }[]>`
      select kind, client, why from plenum.presence_event where user_id = ${user} order by seq`
  ).map(({ kind, client, why }) => [kind, client, why].filter((part) => part !== null).join(' '))

test('a welcomed client is reachable by name, device and connection, and each connection gets an event once', async () => {
  const [tab, other, phone] = [await join('ada'), await join('ada'), await join('ada', { client: 'phone' })]
  assert.deepEqual(
    [tab.welcome['user'], tab.welcome['client'], phone.welcome['client'], tab.welcome['resumed']],
    ['ada', 'default', 'phone', false],
  )
  assert.match(tab.sid, /^[\w-]{28}$/)
  const send = async (more: object): Promise<unknown> =>
    (await api('send', { event: ['hi', { n: 1 }], ...more })).body
  assert.deepEqual(await send({ user: 'ada' }), { delivered: 3, silent: 0 })
  assert.deepEqual(await send({ user: 'ada', client: 'phone' }), { delivered: 1, silent: 0 })
  assert.deepEqual(await send({ to: [{ user: 'ada' }, { user: 'ada', sid: tab.sid }], except: other.sid }), {
    delivered: 2,
    silent: 0,
  })
  assert.deepEqual(await send({ user: 'nobody' }), { delivered: 0, silent: 0 })
  assert.deepEqual(
    await phone.hears(3),
    [1, 2, 3].map(() => ['hi', { n: 1 }]),
  )
  assert.deepEqual([(await tab.hears(2)).length, (await other.hears(1)).length], [2, 1])
  assert.deepEqual(
    tab.of('event').map(({ n }) => n),
    [1, 2],
  )
  const confirming = send({ user: 'ada', client: 'phone', confirm: 5000 })
  await phone.hears(4)
  phone.say({ type: 'got', n: 4 })
  assert.deepEqual(await confirming, { delivered: 1, confirmed: 1, silent: 0 })
  assert.deepEqual(await send({ user: 'ada', client: 'phone', confirm: 50 }), {
    delivered: 1,
    confirmed: 0,
    silent: 0,
  })
  const active = await api('active?user=ada')
  assert.deepEqual([active.body['clients'], active.body['connections']], [['default', 'phone'], 2])
  const connections = (await api('connections?user=ada')).body as unknown as { sid: string }[]
  assert.deepEqual(
    connections.map(({ sid }) => sid).toSorted(),
    [tab, other, phone].map(({ sid }) => sid).toSorted(),
  )
  assert.deepEqual(await logOf('ada'), ['userOnline', 'clientOnline default', 'clientOnline phone'])
  for (const client of [tab, other, phone]) client.say({ type: 'leave' })
  await until('they are offline', async () => (await logOf('ada')).includes('userOffline left'))
  assert.equal(await tab.ended(), 1000)
  assert.equal((await logOf('ada')).length, 6)
})

test('a brief disconnect is not a departure, and a client that resumes gets the events it missed', async () => {
  const first = await join('ben')
  const send = (n: number) => api('send', { user: 'ben', event: ['n', n] })
  await send(1)
  await first.hears(1)
  first.lose()
  await until('it is lost', async () => (await send(2)).body['delivered'] === 0)
  const resume = { key: first.welcome['resume'], n: 1 }
  const second = await join('ben', {}, { resume })
  assert.deepEqual([second.welcome['resumed'], second.sid], [true, first.sid])
  const missed = await second.hears(1)
  assert.deepEqual(missed[0], ['n', 2])
  // A resume key works once, and only for its owner.
  const third = await join('ben', {}, { resume })
  const thief = await join('eve', {}, { resume: { key: second.welcome['resume'], n: 1 } })
  for (const { welcome, sid } of [third, thief])
    assert.deepEqual([welcome['resumed'], sid === first.sid], [false, false])
  second.lose()
  third.lose()
  await until('they are gone', async () => (await logOf('ben')).length === 4)
  assert.deepEqual(await logOf('ben'), [
    'userOnline',
    'clientOnline default',
    'clientOffline default lost',
    'userOffline lost',
  ])
})

test('a watcher receives who is online, then each change once', async () => {
  const watcher = await join('watcher', {}, { watch: ['carl'] })
  const changes = (): unknown[] => watcher.of('presence').flatMap(({ changes }) => changes as unknown[])
  await until('it is told how things are', () => changes().length === 1)
  const dora = await join('dora')
  assert.deepEqual((await watcher.ask({ type: 'watch', users: ['dora', 'emil'] }))['online'], ['dora'])
  const carl = await join('carl')
  await until('carl is seen', () => changes().length === 2)
  carl.say({ type: 'leave' })
  dora.say({ type: 'leave' })
  await until('both are seen to go', () => changes().length === 4)
  assert.deepEqual(changes().slice(0, 3), [
    ['carl', false],
    ['carl', true],
    ['carl', false],
  ])
  await watcher.ask({ type: 'unwatch', users: ['carl'] })
  const restricted = await join('fred', { watch: ['team-*'] })
  const { msg, users } = await restricted.ask({ type: 'watch', users: ['carl', 'team-b'] })
  assert.deepEqual([msg, users], ['You may not watch this user', ['carl']])
  assert.equal((await restricted.ask({ type: 'watch', users: ['team-a'] })).type, 'ack')
})

test('all invalid credentials are refused in the same way', async () => {
  const [good, expired] = [await tokenOf('gus'), await tokenOf('gus', {}, -10)]
  const [head, body, signature] = good.split('.')
  const other = (await tokenOf('hal')).split('.')[1]
  for (const token of [
    expired,
    `${head}.${other}.${signature}`,
    `${head}.${body}.`,
    'x',
    null,
    await tokenOf(''),
  ]) {
    const client = new PresenceClient(plenum)
    client.say({ type: 'hello', token })
    assert.equal(await client.ended(), 4520)
    assert.deepEqual(client.frames, [{ type: 'bye', reason: 'refused', again: false }])
  }
  // The requested host name makes no difference.
  for (const host of ['shop', 'shop.example', 'localhost:1']) {
    const headers = { authorization: `Bearer ${good}`, host, 'x-forwarded-host': 'shop' }
    const program = new PresenceClient(plenum, { headers })
    program.say({ type: 'hello' })
    const { user, domain } = (await program.welcomed()) as unknown as { user: string; domain: string }
    assert.deepEqual([user, domain], ['gus', 'default'])
  }
  const rude = new PresenceClient(plenum)
  rude.say({ type: 'watch', users: [] })
  assert.equal(await rude.ended(), 4521)
})

test('a session authenticates a same-origin page that can read the other cookie, until its user is logged out', async () => {
  const login = await api('sessions', { user: 'ida', client: 'laptop', remember: true })
  const { session, domestic, cookies } = login.body as {
    session: string
    domestic: string
    cookies: string[]
  }
  assert.equal(login.status, 201)
  assert.match(
    cookies[0] ?? '',
    /^session=[\w-]{44}; Max-Age=31536000; Path=\/; HttpOnly; Secure; SameSite=Lax$/,
  )
  assert.match(cookies[1] ?? '', /^domestic=[\w-]{24}; Max-Age=31536000; Path=\/; Secure; SameSite=Lax$/)
  const page = (token = session, origin = 'https://app.example') =>
    new PresenceClient(plenum, { headers: { cookie: `session=${token}`, origin } })
  const ida = page()
  ida.say({ type: 'hello', domestic })
  assert.deepEqual([(await ida.welcomed())['client'], ida.welcome['domestic']], ['laptop', true])
  for (const [client, proof] of [
    [page(), null],
    [page(), 'wrong'],
    [page('wrong'), domestic],
    [new PresenceClient(plenum, { headers: { cookie: `session=${session}` } }), domestic],
  ] as const) {
    client.say({ type: 'hello', domestic: proof })
    assert.equal(await client.ended(), 4520)
  }
  const check = async (token: string) => (await api('sessions/check', { session: token, domestic })).body
  assert.deepEqual(await check(session), { state: 'active', user: 'ida', client: 'laptop', domestic: true })
  assert.deepEqual(await check('wrong'), { state: 'guest' })
  // Another application does not know it.
  assert.deepEqual((await api('sessions/check', { session }, shopSecret)).body, { state: 'guest' })
  const renew = async () => {
    const { session: next, domestic: proof } = (await api('sessions/renew', { session })).body
    return { session: String(next), domestic: String(proof) }
  }
  // A browser has several requests in flight, and may keep the cookies from any of them.
  const [renewed, again] = await Promise.all([renew(), renew()])
  assert.deepEqual(again, renewed)
  assert.notEqual(renewed.session, session)
  // Other requests with the old cookie may still be in flight.
  assert.equal((await check(session))['state'], 'active')
  assert.equal((await check(renewed.session))['domestic'], false)
  const byToken = await join('ida', { iat: Math.floor(Date.now() / 1000) - 5 })
  assert.deepEqual((await api('logout', { user: 'ida' })).body, { kicked: 2, silent: 0 })
  assert.deepEqual([await ida.ended(), await byToken.ended()], [4510, 4510])
  assert.equal((await check(renewed.session))['state'], 'idle')
  const back = new PresenceClient(plenum)
  back.say({ type: 'hello', token: await tokenOf('ida', { iat: Math.floor(Date.now() / 1000) - 5 }) })
  assert.equal(await back.ended(), 4520)
  assert.deepEqual((await logOf('ida')).at(-1), 'userOffline kick')
})

test('a kick disconnects only its target', async () => {
  const [desk, phone] = [await join('jan', { client: 'desk' }), await join('jan', { client: 'phone' })]
  assert.deepEqual((await api('kick', { user: 'jan', client: 'phone' })).body, { kicked: 1, silent: 0 })
  assert.equal(await phone.ended(), 4511)
  await until('the phone is gone', async () => {
    const clients = (await api('active?user=jan')).body['clients']
    return String(clients) === 'desk'
  })
  assert.deepEqual((await api('kick', { user: 'jan', again: true })).body, { kicked: 1, silent: 0 })
  assert.equal(await desk.ended(), 4011)
})

test('an application with an invalid key gets an error, and one from another domain reaches nobody here', async () => {
  const event = ['hi']

  const cases: [body: object | string, secret: string | null, status: number, error: RegExp][] = [
    [{ user: 'a', event }, null, 401, /key is missing/],
    [{ user: 'a', event }, 'wrong', 401, /not good/],
    [{ user: 'a', event, domain: 'default' }, shopSecret, 403, /another domain/],
    ['{', apiSecret, 400, /Invalid JSON/],
    [{ event }, apiSecret, 400, /no user/],
    [{ user: 'a' }, apiSecret, 400, /no event/],
    [{ user: 'a\0', event }, apiSecret, 400, /no user/],
    [{ user: 'a', event: [1] }, apiSecret, 400, /begins with its name/],
    [{ user: 'a', event: ['x', 'x'.repeat(70_000)] }, apiSecret, 400, /too long/],
  ]
  for (const [body, secret, status, error] of cases) {
    const answer = await api('send', body, secret)
    assert.equal(answer.status, status, JSON.stringify(body).slice(0, 100))
    assert.match(String(answer.body['error']), error)
  }
  const kim = await join('kim')
  assert.deepEqual((await api('send', { user: 'kim', event }, shopSecret)).body, { delivered: 0, silent: 0 })
  const inShop = await join('kim', { dom: 'shop' })
  assert.deepEqual((await api('send', { user: 'kim', event }, shopSecret)).body, { delivered: 1, silent: 0 })
  await inShop.hears(1)
  assert.deepEqual(kim.events, [])
})

test('an application can page through online users, and query many in one request', async () => {
  for (const user of ['b', 'ä', 'a', 'B']) await join(user, { dom: 'list' })
  await join('a', { dom: 'list', client: 'phone' })
  await join('outsider')
  const list = async (query: string) => (await api(`users?domain=list&${query}`)).body['users']
  assert.deepEqual(await list(''), ['B', 'a', 'b', 'ä'])
  assert.deepEqual(await list('limit=2'), ['B', 'a'])
  assert.deepEqual(await list('limit=2&after=a'), ['b', 'ä'])
  assert.deepEqual(await list('after=ä'), [])
  const { body } = await api('active', { domain: 'list', users: ['ä', 'a', 'a', 'outsider', 'nobody'] })
  const each = ['ä', 'a', 'outsider', 'nobody'].map(async (user) => ({
    user,
    ...(await api(`active?domain=list&user=${user}`)).body,
  }))
  assert.deepEqual(body, { users: await Promise.all(each) })
  assert.deepEqual(
    (body['users'] as Record<string, unknown>[]).map(({ connections }) => connections),
    [1, 2, 0, 0],
  )
  assert.deepEqual((await api('active', { users: [] })).body, { users: [] })
  assert.equal((await api('active?domain=list&user=b&client=phone')).body['active'], false)
  assert.equal((await api('users?domain=list', null, shopSecret)).status, 403)
})

test('the error for a bad request names the field, and the request does not reach the database', async () => {
  const cases: [path: string, body: object | null, error: string][] = [
    ['users?limit=1001', null, 'limit is a number up to 1000'],
    ['users?after=%00', null, 'Invalid after'],
    ['users?domain=%00', null, 'Invalid or no domain'],
    ['events?domain=%00', null, 'Invalid or no domain'],
    ['events?after=-1', null, 'after is the number of an event'],
    ['active', {}, 'Invalid or no users'],
    ['active', { users: ['\0'] }, 'Invalid or no user'],
    ['active', { users: Array(1001).fill('a') }, 'Too many users, at most 1000'],
  ]
  for (const [path, body, error] of cases)
    assert.deepEqual(await api(path, body), { status: 400, body: { error } }, path)
  assert.equal((await callApi(plenum, 'links/%00', null, apiSecret, 'DELETE')).status, 404)
})

test('a body over 1 MiB is refused, whether its length is declared or not', async () => {
  const size = 1024 * 1024 + 1
  const head = `POST /presence/send HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer ${apiSecret}\r\n`
  for (const rest of [
    `Content-Length: ${size}\r\n\r\n`,
    `Transfer-Encoding: chunked\r\n\r\n${size.toString(16)}\r\n${'x'.repeat(size)}`,
  ])
    assert.match(await rawConnection(plenum.port, [head, rest]).ended, /^HTTP\/1.1 413 /)
  const small = 'Transfer-Encoding: chunked\r\n\r\n1a\r\n{"user":"a","event":["x"]}\r\n0\r\n\r\n'
  assert.match(await rawConnection(plenum.port, [head, small]).ended, /^HTTP\/1.1 200 /)
})

test('the module for pages has an ETag, but the API responses next to it do not', async () => {
  const etagOf = async (path: string) =>
    (await plenum.get(`/presence/${path}`, { authorization: `Bearer ${apiSecret}` })).headers.etag
  assert.ok(await etagOf('client.js'))
  assert.equal(await etagOf('users'), undefined)
})

test('a binary frame and a second hello are refused with a message, and an oversized frame closes the connection', async () => {
  const lea = await join('lea')
  lea.ws.send(Buffer.from('{}'))
  await lea.ask({ type: 'hello' })
  assert.deepEqual(
    lea.of('error').map(({ msg }) => msg),
    ['Only text frames of UTF-8 are understood', 'Already welcome'],
  )
  lea.ws.send('x'.repeat(256 * 1024 + 1))
  await lea.ended()
})

test('an upgrade that does not offer the subprotocol gets 426', async () => {
  const open = (protocol: string[]) => once(new PresenceClient(plenum, { protocol }).ws, 'open')
  for (const offers of [[], ['other']]) await assert.rejects(open(offers), /response: 426/)
  await open(['other', 'plenum.v1'])
})

test("a tab that stops reading is disconnected, and that user's other tab misses nothing", async () => {
  const [stopped, reading] = [await join('max'), await join('max')]
  stopped.ws.pause()
  const padding = 'x'.repeat(60_000)
  let sent = 0
  for (let delivered: unknown = 2; delivered === 2; await reading.hears(sent)) {
    assert.ok(sent < 1000, 'the server buffers without a limit')
    delivered = (await api('send', { user: 'max', event: ['n', sent++, padding] })).body['delivered']
  }
  await plenum.logged(({ event }) => event === 'slowReader')
  assert.deepEqual(
    reading.events.map((event) => (event as unknown[])[1]),
    Array.from({ length: sent }, (_, n) => n),
  )
  stopped.lose()
  const back = await join('max', {}, { resume: { key: stopped.welcome['resume'], n: 0 } })
  assert.equal(back.welcome['resumed'], false)
  assert.deepEqual(await logOf('max'), ['userOnline', 'clientOnline default'])
})

test('connections that are reset while they upgrade or join leave no ghost', async () => {
  const count = isLong ? 1000 : 40
  for (let n = 0; n < count; n++) {
    // The old protocol joins without a frame from the client.
    const { socket, ended } = rawConnection(plenum.port, [
      'GET /socket.io/?EIO=3&transport=websocket HTTP/1.1\r\nHost: x\r\nConnection: upgrade\r\nUpgrade: websocket\r\n',
      `Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ${Buffer.alloc(16).toString('base64')}\r\n`,
      `Authorization: Bearer ${await tokenOf(`user-${n}`, { dom: 'reset' })}\r\n\r\n`,
    ])
    socket.once(n % 2 ? 'data' : 'connect', () => setTimeout(() => socket.resetAndDestroy(), n % 10))
    await ended
  }
  // This client joins after all of them.
  const last = await join('last', { dom: 'reset' })
  last.say({ type: 'leave' })
  const { sql } = database
  const rows = () => sql`select from plenum.presence where domain = 'reset'`
  await until('nobody is left', async () => (await rows()).length === 0, 10_000)
  const events = await sql<PresenceEvent[]>`
    select ${eventColumns(sql)} from plenum.presence_event where domain = 'reset' order by seq`
  assert.deepEqual(faultsOf(events), [])
})
