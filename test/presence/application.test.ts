import assert from 'node:assert/strict'
import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { createServer, type IncomingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { WebSocket } from 'ws'
import { freePort } from '../../demo/port.ts'
import { createDatabase } from '../support/database.ts'
import { EventReader } from '../support/event-reader.ts'
import {
  apiSecret,
  callApi,
  presenceFlags,
  PresenceClient,
  type PresenceFrame,
  presenceFolder,
  tokenOf,
} from '../support/presence-client.ts'
import { startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

// Tests the requests and events sent to the application, and how browsers are connected to each other.

type Asked = { method: string; path: string; headers: IncomingHttpHeaders; body: string }
const hookSecret = 'a-fourth-secret-of-thirty-two-characters'

/** The stub application. It answers each path as configured, and otherwise with an empty 200. */
const asked: Asked[] = []
const answers = new Map<string, (request: Asked) => { status?: number; body?: unknown }>()
const application = createServer((request, response) => {
  const parts: Buffer[] = []
  request.on('data', (part: Buffer) => parts.push(part))
  request.on('end', () => {
    const { method = '', url: path = '', headers } = request
    const known = { method, path, headers, body: Buffer.concat(parts).toString() }
    asked.push(known)
    if (path === '/actions/never') return
    const { status = 200, body } = answers.get(path.split('?')[0] ?? '')?.(known) ?? {}
    response
      .writeHead(status, { location: '/elsewhere' })
      .end(typeof body === 'string' ? body : JSON.stringify(body))
  })
})
await new Promise<void>((resolve) => application.listen(0, '127.0.0.1', resolve))
const base = `http://127.0.0.1:${(application.address() as AddressInfo).port}`

const folder = await presenceFolder()
await writeFile(join(folder, 'hooks'), `${hookSecret}\n`)
const database = await createDatabase()
const apiPort = await freePort()
/** The endpoint reserved for applications. */
const endpoint = { url: (path: string) => `http://127.0.0.1:${apiPort}${path}` }
const plenum = await startPlenum({
  database: database.url,
  flags: [
    ...(await presenceFlags(['-presence-grace', '0.5', '-rate', '0'])),
    ...['-presence-webhook-secret', join(folder, 'hooks'), '-presence-webhook', `${base}/webhook`],
    ...['-presence-connect-hook', `${base}/connect`, '-presence-peer-hook', `${base}/peer`],
    ...['-presence-actions', `${base}/actions/`, '-presence-listen', `127.0.0.1:${apiPort}`],
    ...['-loglevel', 'debug'],
  ],
})
after(async () => {
  await plenum.kill()
  await database.drop()
  application.close()
})

const joinAs = (user: string, claims: object = {}): Promise<PresenceClient> =>
  PresenceClient.join(plenum, user, claims)
const api = (path: string, body: object | null = null) => callApi(endpoint, path, body)

/** Fails unless the request has a signature, made with the secret, over `signed` and the time. */
function assertSigned({ headers }: Asked, signed: string): void {
  const [, seconds, signature] =
    /^t=(\d+),v1=([\da-f]{64})$/.exec(String(headers['x-plenum-signature'])) ?? []
  assert.equal(signature, createHmac('sha256', hookSecret).update(`${seconds}.${signed}`).digest('hex'))
}

test('the application receives all arrivals and departures in order, including those it did not accept at first', async () => {
  type Told = { domain: string; events: { seq: number; event: string; user: string }[] }
  const told: Told[] = []
  let times = 0
  answers.set('/webhook', (request) => {
    assertSigned(request, request.body)
    if (++times % 2 === 1) return { status: 503 }
    told.push(JSON.parse(request.body) as Told)
    return { body: 'thanks' }
  })
  const seqs = (): number[] => told.flatMap(({ events }) => events.map(({ seq }) => seq))
  const [ada, ben] = [await joinAs('ada'), await joinAs('ben')]
  ada.say({ type: 'leave' })
  await until('all is told', () => seqs().length >= 6)
  assert.deepEqual(seqs(), [1, 2, 3, 4, 5, 6])
  assert.equal(told[0]?.domain, 'default')
  // A reader of the log gets the same events, starting at any position.
  const url = endpoint.url('/presence/events?after=4')
  const reader = new EventReader(url, { authorization: `Bearer ${apiSecret}` })
  await until('both are read', () => reader.events.length >= 2)
  assert.deepEqual(
    reader.events.map(({ event, id }) => [event, id]),
    [
      ['clientOffline', '5'],
      ['userOffline', '6'],
    ],
  )
  const { at, ...event } = JSON.parse(reader.events[0]?.data ?? '') as { at: string }
  assert.deepEqual(event, {
    domain: 'default',
    seq: 5,
    event: 'clientOffline',
    user: 'ada',
    client: 'default',
    why: 'left',
  })
  assert.ok(Math.abs(Date.parse(at) - Date.now()) < 600_000)
  ben.say({ type: 'leave' })
  await until('what comes later is read, too', () => reader.events.length === 4)
  reader.close()
})

test("a new connection first gets the application's data for it, and still joins if the application does not answer", async () => {
  answers.set('/connect', ({ body }) => {
    const { user } = JSON.parse(body) as { user: string }
    return user === 'cleo' ? { body: { events: [['hello', user], 'nonsense'] } } : { status: 500 }
  })
  const cleo = await joinAs('cleo')
  assert.deepEqual(await cleo.hears(1), [['hello', 'cleo']])
  await joinAs('dan')
  answers.delete('/connect')
})

test('an action is answered by the application, which knows who sent it', async () => {
  const eve = await joinAs('eve', { client: 'pho ne' })
  answers.set('/actions/things/7', ({ headers, path, method, body }) => ({
    status: 201,
    body: { events: [['changed', 7]], content: [method, path, headers['x-plenum-user'], body] },
  }))
  const query = { a: 'b c' }
  const reply = await eve.ask({ type: 'action', method: 'POST', url: '/things/7', query, body: { x: 1 } })
  assert.deepEqual(
    [reply.type, reply['status'], reply['content']],
    ['reply', 201, ['POST', '/actions/things/7?a=b+c', 'eve', '{"x":1}']],
  )
  assert.deepEqual(await eve.hears(1), [['changed', 7]])
  const last = asked.findLast(({ path }) => path.startsWith('/actions')) as Asked
  const who = ['default', 'eve', 'pho%20ne', 'true', eve.sid]
  assertSigned(last, ['POST', '/actions/things/7?a=b+c', ...who, '{"x":1}'].join('\n'))
  const count = asked.length
  for (const url of [
    '/../webhook',
    '/a/../../webhook',
    '/%2e%2e/webhook',
    '/..%2fwebhook',
    '//x',
    'x',
    '/a?b',
    '/\\..\\',
  ])
    if (url !== '//x')
      assert.equal((await eve.ask({ type: 'action', method: 'GET', url }))['status'], 400, url)
  assert.equal((await eve.ask({ type: 'action', method: 'TRACE', url: '/' }))['status'], 400)
  assert.equal(asked.length, count)
})

/** Returns the events that a page received about its link peers, one word each. */
const newsOf = (client: PresenceClient): string[] =>
  client.of('peer').map((frame: PresenceFrame) => {
    const word = ['init', 'sdp', 'ice', 'bye', 'gone', 'closed', 'error'].find((word) => word in frame)
    const { from = '' } = frame as { from?: string }
    return `${word} ${from}`.trim()
  })

test('each pair of tabs of two linked users is introduced once, the older tab makes the offer, and none hears from strangers', async () => {
  answers.set('/peer', ({ body }) => {
    const { query, user } = JSON.parse(body) as { query: unknown; user: string }
    return { body: query === 'a gus' ? { user: 'gus', info: { called: user } } : { deny: true } }
  })
  const [gus1, fay1] = [await joinAs('gus'), await joinAs('fay')]
  assert.equal((await fay1.ask({ type: 'link', query: 'somebody' }))['msg'], 'DENIED')
  const { token } = (await fay1.ask({ type: 'link', query: 'a gus' })) as unknown as { token: string }
  assert.match(token, /^[\w-]{28}$/)
  await until('the older one is to offer', () => newsOf(gus1).length === 1)
  assert.deepEqual(gus1.of('peer')[0], {
    type: 'peer',
    token,
    query: { called: 'fay' },
    from: fay1.sid,
    init: true,
  })
  const [gus2, fay2] = [await joinAs('gus'), await joinAs('fay')]
  assert.deepEqual(gus2.welcome['links'], [{ token, query: { called: 'fay' } }])
  await until('all pairs are introduced', () => newsOf(gus1).length === 2 && newsOf(fay1).length === 1)
  await until('the last pair too', () => newsOf(gus2).length === 1)
  assert.deepEqual([gus1, gus2, fay1, fay2].map(newsOf), [
    [`init ${fay1.sid}`, `init ${fay2.sid}`],
    [`init ${fay2.sid}`],
    [`init ${gus2.sid}`],
    [],
  ])
  const offer = { type: 'offer', sdp: 'v=0' }
  gus1.say({ type: 'peer', token, to: fay1.sid, sdp: offer })
  gus1.say({ type: 'peer', token, to: fay1.sid, ice: { candidate: 'x' } })
  await until('the offer and a candidate come', () => newsOf(fay1).length === 3)
  assert.deepEqual(fay1.of('peer')[1]?.['sdp'], offer)
  assert.deepEqual(fay1.of('peer')[2]?.['ice'], { candidate: 'x' })
  const eve = await joinAs('eve')
  eve.say({ type: 'peer', token, to: fay1.sid, bye: true })
  gus1.say({ type: 'peer', token, to: gus2.sid, bye: true })
  await until('neither is let through', () => newsOf(eve).length + newsOf(gus1).length === 4)
  assert.deepEqual([eve.of('peer')[0]?.['error'], gus1.of('peer')[2]?.['error']], ['FORBIDDEN', 'OFFLINE'])
  fay2.say({ type: 'leave' })
  await until('the others hear that this one is gone', () => newsOf(gus1).includes(`gone ${fay2.sid}`))
  fay1.say({ type: 'leave' })
  await until('without that user there is no link', () => newsOf(gus2).includes('closed'))
  assert.deepEqual([...(await database.sql`select from plenum.presence_link`)], [])
})

test('an application can link users itself, and end the link', async () => {
  const parties = { a: { user: 'ida' }, b: { user: 'jon' } }
  assert.equal((await api('links', parties)).status, 409)
  const [ida, jon] = [await joinAs('ida'), await joinAs('jon')]
  const made = await api('links', { ...parties, aInfo: 'Ida' })
  assert.equal(made.status, 201)
  await until('they are led to each other', () => newsOf(ida).length + newsOf(jon).length === 1)
  const other = await callApi(endpoint, `links/${String(made.body['token'])}`, null, apiSecret, 'DELETE')
  assert.equal(other.status, 200)
  await until('both hear of the end', () => [ida, jon].every((client) => newsOf(client).includes('closed')))
})

test('a link is unavailable while the hook fails, and only its parties can end it', async () => {
  const [kim, lou, eve] = [await joinAs('kim'), await joinAs('lou'), await joinAs('eve')]
  for (const failure of [{ status: 500, body: { user: 'lou' } }, { body: 'no JSON' }]) {
    answers.set('/peer', () => failure)
    assert.equal((await kim.ask({ type: 'link', query: 'lou' }))['msg'], 'UNAVAILABLE')
  }
  const { token } = (await api('links', { a: { user: 'kim' }, b: { user: 'lou' } })).body
  const unlink = { type: 'unlink', token }
  assert.equal((await eve.ask(unlink))['msg'], 'This link is not yours')
  assert.equal((await lou.ask(unlink)).type, 'ack')
  await until('both hear of the end', () => [kim, lou].every((client) => newsOf(client).includes('closed')))
  kim.say({ type: 'peer', token, to: lou.sid, bye: true })
  assert.equal((await kim.ask(unlink))['msg'], 'This link is not yours')
  assert.equal(kim.of('peer').at(-1)?.['error'], 'FORBIDDEN')
})

test('an action still gets a reply if the application never answers', async () => {
  const max = await joinAs('max')
  assert.equal((await max.ask({ type: 'action', method: 'GET', url: '/never' }))['status'], 504)
})

test('an action follows no redirect, and accepts no response over 1 MiB', async () => {
  const ned = await joinAs('ned')
  answers.set('/actions/moved', () => ({ status: 307 }))
  answers.set('/actions/long', () => ({ body: 'x'.repeat(1024 * 1024 + 1) }))
  await ned.ask({ type: 'action', method: 'GET', url: '/moved' })
  assert.ok(!asked.some(({ path }) => path === '/elsewhere'))
  assert.equal((await ned.ask({ type: 'action', method: 'GET', url: '/long' }))['status'], 502)
})

test('the application API is served only on its own listener, and the log contains no secret', async () => {
  assert.equal((await plenum.get('/presence/active?user=ada')).status, 404)
  const { figures } = JSON.parse((await plenum.get('/status.json')).body) as {
    figures: { presence: { devices: number } }
  }
  assert.ok(figures.presence.devices > 0)
  assert.match((await plenum.get('/metrics')).body, /^plenum_presence_connections\{wire="v1"\} [1-9]/m)
  const text = plenum.stderr.join('\n')
  assert.match(text, /"path":"\/presence/)
  for (const secret of [apiSecret, hookSecret, 'eyJ']) assert.ok(!text.includes(secret))
})

test('numbers that no double holds pass between pages and the application as they were written', async (t) => {
  const exact = '{"id":9007199254740993,"e":1e400,"price":1.10}'
  const spaced = exact.replaceAll(',', ',\n ')
  answers.set('/connect', () => ({ body: `{"events":[7, ["greeting", ${spaced}]]}` }))
  answers.set('/actions/plain', () => ({ body: spaced }))
  answers.set('/actions/both', () => ({ body: `{"content":${spaced},"events":[["acted",${spaced}]]}` }))
  answers.set('/peer', () => ({ body: `{"user":"yan","info":[${spaced}]}` }))
  t.after(() => answers.clear())
  const [xia, yan, zoe] = [await joinAs('xia'), await joinAs('yan'), await joinAs('zoe')]
  const gets = (client: PresenceClient, text: string) =>
    until(`it gets ${text}`, () => client.texts.some((frame) => frame.includes(text)))
  await gets(xia, `"event":["greeting",${exact}]`)
  await callApi(endpoint, 'send', `{"user":"xia","event":["sent", ${spaced}]}`)
  await gets(xia, `"event":["sent",${exact}]`)
  xia.ws.send(`{"type":"action","id":"1","method":"POST","url":"/plain","body":${spaced}}`)
  await gets(xia, `"id":"1","status":200,"content":${exact}`)
  assert.equal(asked.findLast(({ path }) => path === '/actions/plain')?.body, exact)
  xia.say({ type: 'action', id: '2', method: 'GET', url: '/both' })
  await gets(xia, `"id":"2","status":200,"content":${exact}`)
  await gets(xia, `"event":["acted",${exact}]`)
  xia.ws.send(`{"type":"link","query":${spaced}}`)
  await gets(xia, `"query":${exact}`)
  assert.ok(asked.findLast(({ path }) => path === '/peer')?.body.endsWith(`"query":${exact}}`))
  await gets(await joinAs('yan'), `"query":[${exact}]`)
  await callApi(endpoint, 'links', `{"a":{"user":"yan"},"b":{"user":"zoe"},"bInfo":{"of":${spaced}}}`)
  await gets(yan, `"query":{"of":${exact}}`)

  const old = new WebSocket(plenum.socketUrl('/socket.io/?EIO=4&transport=websocket'))
  const heard: string[] = []
  old.on('message', (data: Buffer) => heard.push(data.toString()))
  await once(old, 'open')
  old.send(`40{"token":"${await tokenOf('wim')}"}`)
  old.send(`42["action",{"_id":1,"method":"POST","url":"/plain","body":[${spaced}]}]`)
  await until('Socket.IO has the reply', () =>
    heard.includes(`42["reply",{"_id":1,"status":"200","content":${exact}}]`),
  )
  assert.equal(asked.findLast(({ path }) => path === '/actions/plain')?.body, `[${exact}]`)
  old.terminate()
  zoe.lose()
})
