import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { createRequire } from 'node:module'
import { createInterface } from 'node:readline'
import { after, test, type TestContext } from 'node:test'
import { readCluster } from '../../src/db/claims.ts'
import { Tickets } from '../../src/presence/socketio/ticket.ts'
import { createDatabase } from '../support/database.ts'
import { scaledTimeout } from '../support/timeouts.ts'
import { callApi, PresenceClient, presenceFlags, tokenOf } from '../support/presence-client.ts'
import { noPythonSocketIo, python } from '../support/python-socketio.ts'
import { startPlenum } from '../support/server.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { until } from '../support/until.ts'

// Tests the real Socket.IO clients, in every version, against two nodes behind a round-robin proxy.

const database = await createDatabase()
const flags = await presenceFlags(['-bus', 'postgres', '-rate', '0', '-presence-links', 'any'])
flags.push('-presence-grace', '600')
const options = { database: database.url, origin: 'https://app.example', flags }
const nodes = [
  await startPlenum({ ...options, runtime: 'node' }),
  await startPlenum({ ...options, runtime: 'deno' }),
]
// A node is ready even before it has reached the bus.
for (const node of nodes)
  await until('it knows the other', async () => /^plenum_nodes 2$/m.test((await node.get('/metrics')).body))
const proxy = await openTcpProxy(nodes.map(({ port }) => port))
after(async () => {
  await proxy.close()
  for (const node of nodes) await node.kill()
  await database.drop()
})
const [first] = nodes as [(typeof nodes)[0]]

/** The client interface that all versions share. */
type Client = {
  on: (event: string, listener: (...values: unknown[]) => void) => void
  emit: (event: string, ...values: unknown[]) => void
  close: () => void
  connect: () => void
  auth: object
  io: { engine: { close: () => void; transport: { name: string } } }
}
type Connect = (url: string, options: object) => Client

const pythonClient = 'test/support/socketio-client.py'
const require = createRequire(import.meta.url)

/** Connects a client that records the events it receives. */
function connect(t: TestContext, version: string, options: object) {
  const io = require(`socket.io-client-${version}`) as Connect
  const client = io(`http://127.0.0.1:${proxy.port}`, {
    forceNew: true,
    forceNode: version < '3',
    ...options,
  })
  t.after(() => client.close())
  const heard: unknown[][] = []
  for (const event of ['connect', 'connect_error', 'error', 'disconnect', 'event', 'reply', 'peer'])
    client.on(event, (...values) => heard.push([event, ...values]))
  const hears = async (event: string): Promise<unknown[]> => {
    const find = (): unknown[] | undefined => heard.find(([name]) => name === event)
    await until(`${version} hears ${event}: ${JSON.stringify(heard)}`, () => find() !== undefined, 15_000)
    return find() ?? []
  }
  return { client, heard, hears }
}

for (const version of ['1', '2', '3', '4'])
  test(`socket.io-client ${version} connects by polling, whichever node it reaches, and is present like any other client`, async (t) => {
    const token = await tokenOf(`user ${version}`)
    // In browsers, newer versions send the token in `auth`.
    const credential =
      version < '3' ? { extraHeaders: { authorization: `Bearer ${token}` } } : { auth: { token } }
    const { client, heard, hears } = connect(t, version, credential)
    await hears('connect')
    const { body } = await callApi(first, 'send', { user: `user ${version}`, event: ['grüße', { n: 1 }] })
    assert.equal(body['delivered'], 1)
    assert.deepEqual(await hears('event'), ['event', ['grüße', { n: 1 }]])
    client.emit('action', { _id: 7, method: 'GET', url: '/ünknown' })
    const [, reply] = await hears('reply')
    assert.deepEqual([(reply as { _id: number })._id, (reply as { status: string }).status], [7, '404'])
    assert.deepEqual(
      heard.filter(([event]) => !['connect', 'event', 'reply'].includes(String(event))),
      [],
    )
    client.close()
    await until('its user is gone', async () => {
      const { body } = await callApi(first, `active?user=user+${version}`)
      return body['active'] === false
    })
  })

for (const version of ['1', '4'])
  test(`socket.io-client ${version} reports why it is refused, and does not reconnect`, async (t) => {
    const { heard, hears } = connect(t, version, { reconnectionDelay: 10 })
    const [, error] = await hears(version === '1' ? 'error' : 'connect_error')
    assert.equal(error instanceof Error ? error.message : error, 'not authorized')
    // If it were going to reconnect, it would do so before this client has connected.
    const other = connect(t, version, { extraHeaders: { authorization: `Bearer ${await tokenOf('other')}` } })
    await other.hears('connect')
    assert.equal(heard.filter(([event]) => event === 'error' || event === 'connect_error').length, 1)
  })

for (const version of ['3', '4']) {
  test(`socket.io-client ${version} gets in at its first attempt with a token that comes after the upgrade`, async (t) => {
    let give: ((auth: object) => void) | null = null
    const { client, heard, hears } = connect(t, version, {
      reconnection: false,
      auth: (done: typeof give) => (give = done),
    })
    await until('it has upgraded', () => give !== null && client.io.engine.transport.name === 'websocket')
    give?.({ token: await tokenOf(`late ${version}`) })
    await hears('connect')
    assert.deepEqual(heard, [['connect']])
  })

  test(`socket.io-client ${version} gets in with a new token from the handler of its refusal`, async (t) => {
    const token = await tokenOf(`again ${version}`)
    const { client, heard, hears } = connect(t, version, { auth: { token: await tokenOf('old', {}, -1) } })
    client.on('connect_error', () => {
      client.auth = { token }
      client.connect()
    })
    await hears('connect')
    await callApi(first, 'send', { user: `again ${version}`, event: ['hi'] })
    await hears('event')
    assert.deepEqual(
      heard.map(([event]) => event),
      ['connect_error', 'connect', 'event'],
    )
  })
}

for (const version of ['2', '3', '4'])
  test(`socket.io-client ${version} stays online while it replaces its transport, and leaves when it says so`, async (t) => {
    const user = `reloading ${version}`
    const extraHeaders = { authorization: `Bearer ${await tokenOf(user)}` }
    const { client, heard, hears } = connect(t, version, { extraHeaders, reconnectionDelay: 10 })
    const logged = async (): Promise<string[]> => {
      const rows = await database.sql`
        select concat_ws(' ', kind, why) as told from plenum.presence_event
        where user_id = ${user} and kind like 'user%' order by seq`
      return rows.map(({ told }) => told)
    }
    await hears('connect')
    client.io.engine.close()
    await until('it is back', () => heard.filter(([event]) => event === 'connect').length === 2)
    assert.deepEqual(await logged(), ['userOnline'])
    client.close()
    // The first connection is still in its grace period, and the second has none.
    const lostOf = (list: unknown): boolean[] => (list as { lost: boolean }[]).map(({ lost }) => lost)
    await until('the second has left', async () => {
      const { body } = await callApi(first, `connections?user=${encodeURIComponent(user)}`)
      return lostOf(body).join() === 'true'
    })
  })

for (const kind of ['plain', 'asyncio'])
  test(
    `python-socketio (${kind}) connects with its default options`,
    { skip: noPythonSocketIo },
    async (t) => {
      const args = [pythonClient, kind, `http://127.0.0.1:${proxy.port}`, await tokenOf(kind)]
      const child = spawn(python, args, { stdio: ['ignore', 'pipe', 'inherit'] })
      t.after(() => child.kill())
      const lines: string[] = []
      createInterface(child.stdout).on('line', (line) => lines.push(line))
      await until('it connects, or gives up', () => lines.length > 0 || child.exitCode !== null, 30_000)
      await callApi(first, 'send', `{"user":"${kind}","event":["id",9007199254740993]}`)
      await until('it has the event', () => lines.length > 1)
      assert.deepEqual(lines, ['connected', "['id', 9007199254740993]"])
    },
  )

test('the origin of the server itself lets a token in, but no cookie', async () => {
  const { body } = await callApi(first, 'sessions', { user: 'own origin' })
  const headers = { origin: `http://${first.listen}`, cookie: `session=${String(body['session'])}` }
  const [byToken, byCookie] = [new PresenceClient(first, { headers }), new PresenceClient(first, { headers })]
  byToken.say({ type: 'hello', token: await tokenOf('own origin') })
  byCookie.say({ type: 'hello', domestic: body['domestic'] })
  await byToken.welcomed()
  assert.equal(await byCookie.ended(), 4520)
  const neighbour = new PresenceClient(first, { headers: { origin: 'http://127.0.0.1:1' } })
  assert.equal(await neighbour.ended(), 1006)
})

test('two clients are linked, and their offers and candidates are relayed unchanged', async (t) => {
  const join = async (user: string, version: string) => {
    const headers = { authorization: `Bearer ${await tokenOf(user)}` }
    const one = connect(t, version, { extraHeaders: headers })
    await one.hears('connect')
    return one
  }
  const [ada, ben] = [await join('ada', '1'), await join('ben', '2')]
  ada.client.emit('link', 'nobody')
  assert.deepEqual(await ada.hears('peer'), ['peer', { error: 'OFFLINE', query: 'nobody' }])
  ada.heard.length = 0
  ada.client.emit('link', 'ben')
  // The client that connected first makes the offer.
  const [, init] = (await ada.hears('peer')) as [
    string,
    { token: string; from: string; query: unknown; init: true },
  ]
  assert.deepEqual([init.query, init.init], ['ben', true])
  const { token, from } = init
  const sdp = { type: 'offer', sdp: 'v=0' }
  const ICE = '{"candidate":"c"}'
  ada.client.emit('peer', { token, to: from, sdp })
  ada.client.emit('peer', { token, to: from, ICE })
  await until('ben has both', () => ben.heard.filter(([event]) => event === 'peer').length === 2)
  const [offer, candidate] = ben.heard
    .filter(([event]) => event === 'peer')
    .map(([, news]) => news) as object[]
  const about = { token, query: { user: 'ada' } }
  assert.deepEqual(offer, { ...about, from: (offer as { from: string }).from, sdp })
  assert.deepEqual(candidate, { ...about, from: (offer as { from: string }).from, ICE })
})

const polling = '/socket.io/?EIO=3&transport=polling'
const newTicket = async (): Promise<string> =>
  /"sid":"([^"]+)"/.exec((await first.get(`${polling}&b64=1`)).body)?.[1] ?? ''
const ticketAged = async (seconds: number): Promise<string> =>
  new Tickets((await readCluster(database.sql)).secret).issue(Date.now() - seconds * 1000)

test('a handshake is binary unless text is requested, is never cached, and allows credentials for its origin', async () => {
  for (const node of nodes) {
    const { headers, body } = await node.get(polling, { origin: options.origin })
    assert.deepEqual(
      [body[0], headers['content-type'], headers['cache-control']],
      ['\0', 'application/octet-stream', 'no-store'],
    )
    assert.equal(headers['access-control-allow-origin'], options.origin)
    assert.equal(headers['access-control-allow-credentials'], 'true')
    assert.match((await node.get(`${polling}&b64=1`)).body, /^\d+:0\{"sid"/)
  }
})

test("bad requests are refused with the codes of Socket.IO's own server", async () => {
  const cases: [method: string, path: string, code: number][] = [
    ['GET', '/socket.io/?transport=polling', 5],
    ['GET', '/socket.io/?EIO=2&transport=polling', 5],
    ['GET', '/socket.io/?EIO=3&transport=websocket', 0],
    ['GET', `${polling}&j=0`, 3],
    ['GET', `${polling}&sid=${new Tickets(Buffer.from('another cluster')).issue(Date.now())}`, 1],
    ['GET', `${polling}&sid=${await ticketAged(31)}`, 1],
    ['POST', `${polling}&sid=x`, 1],
    ['POST', polling, 3],
  ]
  for (const node of nodes) {
    const ask = (path: string, method: string, body: string | null = null): Promise<Response> =>
      fetch(node.url(path), { method, body, signal: AbortSignal.timeout(scaledTimeout(10_000)) })
    for (const [method, path, code] of cases) {
      const answer = await ask(path, method)
      assert.deepEqual([answer.status, ((await answer.json()) as { code: number }).code], [400, code], path)
    }
    assert.equal(await (await ask(`${polling}&sid=${await newTicket()}`, 'POST', '1:2')).text(), 'ok')
    assert.equal((await ask(`${polling}&sid=${await newTicket()}`, 'POST', 'x'.repeat(17_000))).status, 413)
  }
})

test('a client that only polls is refused and counted once, after too many polls or when its ticket expires', async () => {
  const counted = async (): Promise<number> =>
    Number(/^plenum_presence_polling_only_total (\d+)/m.exec((await first.get('/metrics')).body)?.[1] ?? 0)
  const poll = async (ticket: string): Promise<number> => (await first.get(`${polling}&sid=${ticket}`)).status
  const [before, ticket] = [await counted(), await newTicket()]
  const statuses = await Promise.all(Array.from({ length: 43 }, () => poll(ticket)))
  assert.equal(statuses.filter((status) => status === 400).length, 3)
  assert.equal(await counted(), before + 1)
  // Among many nodes, none sees 40 polls before the ticket expires.
  let expiring = ''
  await until('a poll comes in time', async () => (await poll((expiring = await ticketAged(28)))) === 200)
  await until('the ticket expires', async () => (await poll(expiring)) === 400)
  assert.equal(await poll('nonsense'), 400)
  assert.equal(await counted(), before + 2)
})
