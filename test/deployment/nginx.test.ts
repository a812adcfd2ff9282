import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Agent } from 'node:https'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { ask } from '../support/nginx-request.ts'
import { createDatabase } from '../support/database.ts'
import type { Database } from '../support/database.ts'
import { createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import type { MeetingFixture } from '../support/meeting-fixture.ts'
import { join } from '../support/meeting-client.ts'
import type { JoinOptions, Member } from '../support/meeting-client.ts'
import { hasNginx, startNginx } from '../support/nginx.ts'
import type { Nginx } from '../support/nginx.ts'
import { presenceFlags } from '../support/presence-client.ts'
import { allRoutes, fillPath } from '../support/routes.ts'
import type { Route } from '../support/routes.ts'
import { currentRuntime, startPlenum } from '../support/server.ts'
import type { Plenum } from '../support/server.ts'
import { meetingStatus } from '../support/status.ts'
import { until } from '../support/until.ts'
import { serverFlags } from '../../src/server/settings/server-flags.ts'

const origin = 'https://www.example.org'

type ModelRunner = { db: Database; plenum: Plenum; nginx: Nginx }

async function open(
  t: TestContext,
  options: { unix?: boolean; flags?: string[]; change?: (site: string) => string } = {},
): Promise<ModelRunner> {
  const folder = await mkdtemp(joinPath(tmpdir(), 'plenum-run-'))
  const db = await createDatabase()
  const plenum = await startPlenum({
    database: db.url,
    origin,
    poll: 0.5,
    grace: 2,
    flags: ['-behindproxy', '-rate', '0', ...(options.flags ?? [])],
    ...(options.unix ? { listen: joinPath(folder, 'socket') } : {}),
  })
  const upstream = options.unix ? `unix:${plenum.listen}` : plenum.listen
  const nginx = await startNginx([upstream], options.change)
  t.after(async () => {
    await nginx.stop()
    await plenum.kill()
    await db.drop()
    await rm(folder, { recursive: true, force: true })
  })
  return { db, plenum, nginx }
}

async function joinAs(
  nginx: Nginx,
  meeting: MeetingFixture,
  index: number,
  options: JoinOptions = {},
): Promise<Member> {
  const member = await join(nginx, meeting.id, meeting.key(index), { headers: { origin }, ...options })
  await member.next('messages')
  return member
}

async function statusOf(nginx: Nginx, path: string): Promise<number> {
  return (await ask(nginx, path)).status
}

suite('behind nginx', { concurrency: 4, skip: hasNginx ? false : 'there is no nginx here' }, () => {
  for (const unix of [true, false])
    test(`members meet over TLS, with the server on ${unix ? 'a Unix socket' : 'a port'}`, async (t) => {
      const { db, nginx, plenum } = await open(t, { unix })
      const meeting = await createMeetingFixture(db.sql, plenum, 2)
      const chair = await joinAs(nginx, meeting, 0)
      const member = await joinAs(nginx, meeting, 1)
      await settle(chair, member)
      await settle(member, chair)
    })

  test('a location that sets no HTTP version works as it did with the Go server', async (t) => {
    const { db, nginx, plenum } = await open(t, {
      change: (site) => site.replace(/proxy_http_version .*;/, ''),
    })
    const meeting = await createMeetingFixture(db.sql, plenum, 2)
    const chair = await joinAs(nginx, meeting, 0)
    await settle(chair)
  })

  test('the client address and the request id come from nginx, whatever a client claims', async (t) => {
    const { db, nginx, plenum } = await open(t, { unix: true })
    const meeting = await createMeetingFixture(db.sql, plenum, 2)
    await joinAs(nginx, meeting, 0, {
      headers: { origin, 'x-forwarded-for': '203.0.113.9, 198.51.100.7', 'x-request-id': 'f00d' },
    })
    const { request } = await plenum.logged(({ event }) => event === 'entered')
    assert.match(String(request), /^[0-9a-f]{32}$/)
    const status = await meetingStatus(plenum, meeting.id)
    assert.deepEqual(
      status?.members.map(({ remote }) => remote),
      ['127.0.0.1'],
    )
  })

  test('a foreign origin is refused, a request without Upgrade gets 426, and plain HTTP is redirected to TLS', async (t) => {
    const { db, nginx, plenum } = await open(t)
    const meeting = await createMeetingFixture(db.sql, plenum, 2)
    await assert.rejects(joinAs(nginx, meeting, 0, { headers: { origin: 'https://evil.example' } }), /403/)
    const refused = await plenum.logged(({ event }) => event === 'originRefused')
    assert.equal(refused['origin'], 'https://evil.example')
    assert.equal(await statusOf(nginx, `/ws/meeting/${meeting.id}/${meeting.key(0)}/0`), 426)
    const page = `/meeting/${meeting.id}/${meeting.key(0)}`
    const moved = await ask(nginx, page, { http: 'clear' })
    assert.deepEqual([moved.status, moved.headers['location']], [301, `https://localhost${page}`])
    // A redirect would not be followed, and each retry would expose the key on the network.
    for (const path of [`/ws/meeting/${meeting.id}/${meeting.key(0)}/0`, '/socket']) {
      const { status, body, headers } = await ask(nginx, path, { http: 'clear' })
      assert.deepEqual([status, body], [403, 'Only over TLS: wss:// or https://\n'])
      assert.equal(headers['location'], undefined)
    }
    const { headers } = await ask(nginx, page)
    assert.equal(headers['strict-transport-security'], 'max-age=31536000')
  })

  test('every public path is proxied, and no operator path is', async (t) => {
    const flags = await presenceFlags(['-chat', '-document', '-topic', 'local:'])
    const { nginx, db, plenum } = await open(t, { flags })
    const meeting = await createMeetingFixture(db.sql, plenum, 1)
    const { everyones, operators } = await allRoutes()
    const ballots = { poll: '1', file: '1.json' }
    const values = { meeting: String(meeting.id), key: meeting.key(0), first: '0', rest: '0', ...ballots }
    // For a path that is not proxied, nginx requests only Plenum's not-found page.
    const askEach = async (routes: Route[], http: '1' | '2'): Promise<Map<string, boolean>> => {
      const reached = new Map<string, boolean>()
      for (const { method, path } of routes) {
        const asked = `${fillPath(path, values)}${path === '/' ? '?session_key=x' : ''}`
        const question = { method: method === 'ALL' ? 'OPTIONS' : method, http }
        const { status, headers, body } = await ask(nginx, asked, question)
        const isNowhere = status === 404 && body === 'not found\n'
        reached.set(`${method} ${path}`, headers['x-request-id'] !== undefined && !isNowhere)
      }
      return reached
    }
    const all = (routes: Route[], reached: boolean): Map<string, boolean> =>
      new Map(routes.map(({ method, path }) => [`${method} ${path}`, reached]))
    assert.ok(everyones.length > 10 && operators.length > 5)
    assert.deepEqual(await askEach(everyones, '1'), all(everyones, true))
    for (const http of ['1', '2'] as const)
      assert.deepEqual(await askEach(operators, http), all(operators, false))
  })

  test('pages and records are served over HTTP/2, and a websocket path returns 426 without closing the connection', async (t) => {
    const { nginx, db, plenum } = await open(t, { flags: ['-chat', '-document', '-topic', 'local:'] })
    const meeting = await createMeetingFixture(db.sql, plenum, 1)
    const base = `/meeting/${meeting.id}/${meeting.key(0)}`
    for (const path of [base, `${base}/record`, `${base}/record.json`, '/chat', '/document/demo', '/socket'])
      assert.equal((await ask(nginx, path, { http: '2' })).status, 200, path)
    const sockets = [`/ws${base}/0`, '/ws/chat?session_key=x', '/?session_key=x']
    for (const path of sockets) {
      const { status, headers } = await ask(nginx, path, { http: '2' })
      assert.deepEqual([status, headers['upgrade']], [426, undefined], path)
      // Over HTTP/1.1 the response follows RFC 9110 (15.5.22).
      const plain = await ask(nginx, path)
      assert.deepEqual([plain.status, plain.headers['upgrade']], [426, 'websocket'], path)
    }
  })

  test('while the server is down, a browser that reads events is told to retry', async (t) => {
    const { nginx, plenum } = await open(t, { flags: ['-topic', 'local:'] })
    await plenum.kill()
    const { status, headers, body } = await ask(nginx, '/topics/events?topic=a')
    assert.deepEqual([status, headers['content-type'], body], [200, 'text/event-stream', 'retry: 15000\n\n'])
  })

  test("a meeting's page is served, but no other page below it", async (t) => {
    const { db, nginx, plenum } = await open(t, { unix: true })
    const meeting = await createMeetingFixture(db.sql, plenum, 1)
    assert.equal(await statusOf(nginx, `/meeting/${meeting.id}/${meeting.key(0)}`), 200)
    assert.equal(await statusOf(nginx, '/meeting/'), 404)
  })

  test('status, health and metrics are not reachable from outside', async (t) => {
    const { nginx } = await open(t)
    for (const path of [
      '/__meetingstatus',
      '/status',
      '/status.json',
      '/livez',
      '/readyz',
      '/healthz',
      '/metrics',
      '/ws',
      ...['/%6detrics', '/%256detrics', '//metrics', '/./metrics', '/metrics?x', '/x/../metrics'],
    ])
      assert.equal(await statusOf(nginx, path), 404, path)
    assert.equal(await statusOf(nginx, '/'), 200)
    // nginx forwards the normalized path.
    for (const path of [
      '/ws/meeting/../../__meetingstatus',
      '/ws/meeting/%2e%2e/%2e%2e/__meetingstatus',
      '/meeting/../__meetingstatus',
      '/meeting/../status',
      '/meeting/%2e%2e/status.json',
      '/meeting/%2e%2e/__meetingstatus',
    ])
      assert.equal(await statusOf(nginx, path), 404, path)
  })

  test(
    'pings keep a silent connection open beyond the timeouts of nginx',
    { skip: currentRuntime() !== 'node' },
    async (t) => {
      // The timeouts are shortened as much as the default interval between pings.
      const ping = 3
      const shortened = (seconds: string): number =>
        (Number(seconds) * ping) / Number(serverFlags.ping.default)
      let longest = 0
      const change = (site: string): string =>
        site.replaceAll(/(?<=proxy_(?:read|send)_timeout )(\d+)s/g, (_, seconds: string) => {
          longest = Math.max(longest, shortened(seconds))
          return `${Math.round(shortened(seconds) * 1000)}ms`
        })
      const { db, nginx, plenum } = await open(t, { unix: true, flags: ['-ping', String(ping)], change })
      const meeting = await createMeetingFixture(db.sql, plenum, 2)
      const chair = await joinAs(nginx, meeting, 0)
      const member = await joinAs(nginx, meeting, 1)
      await settle(chair, member)
      assert.ok(longest > 0, 'the site has timeouts')
      await member.pinged(longest / ping + 2)
      assert.equal(chair.isClosed || member.isClosed, false)
      await settle(chair, member)
    },
  )

  test('repeated nginx reloads during a conversation disconnect nobody, and each line arrives once', async (t) => {
    const { db, nginx, plenum } = await open(t, { unix: true })
    const meeting = await createMeetingFixture(db.sql, plenum, 6)
    const chair = await joinAs(nginx, meeting, 0)
    const members = [chair]
    for (let index = 1; index < 6; index++) {
      await nginx.reload()
      members.push(await joinAs(nginx, meeting, index))
      for (let n = 0; n < 50; n++) members[n % members.length]?.say(`${index} ${n}`)
    }
    // Draining workers keep serving their existing connections.
    assert.ok((await nginx.workers()) > 2)
    await settle(chair, ...members.slice(1))
    const record = (await meeting.record()).map(({ id }) => id)
    for (const member of members) {
      assert.equal(member.isClosed, false)
      assert.deepEqual(
        member.lines().map(({ id }) => id),
        record,
      )
    }
  })

  test('nginx falls back to a standby when the active server is gone', async (t) => {
    const db = await createDatabase()
    const options = { database: db.url, origin, poll: 0.5, flags: ['-behindproxy'] }
    const first = await startPlenum(options)
    const second = await startPlenum({ ...options, ready: false })
    await second.logged(({ event }) => event === 'waiting')
    const nginx = await startNginx([second.listen, first.listen])
    t.after(async () => {
      await nginx.stop()
      for (const one of [first, second]) await one.kill()
      await db.drop()
    })
    const meeting = await createMeetingFixture(db.sql, first, 2)
    const chair = await joinAs(nginx, meeting, 0)
    chair.say('before')
    await chair.line('before')
    await first.kill()
    assert.equal((await chair.closed).code, 1006)
    let again: Member | null = null
    await until('they are back', async () => {
      again = await joinAs(nginx, meeting, 0).catch(() => null)
      return again !== null
    })
    await (again as unknown as Member).line('before')
  })

  test('connections per address are limited', async (t) => {
    const { db, nginx, plenum } = await open(t, {
      change: (site) => site.replace('plenum_connections 2500', 'plenum_connections 2'),
    })
    const meeting = await createMeetingFixture(db.sql, plenum, 3)
    const chair = await joinAs(nginx, meeting, 0)
    const member = await joinAs(nginx, meeting, 1)
    await assert.rejects(joinAs(nginx, meeting, 2), /429/)
    member.ws.terminate()
    await until('there is room again', async () => {
      const joined = await joinAs(nginx, meeting, 2).catch(() => null)
      return joined !== null
    })
    await settle(chair)
  })

  test('one address may make at once the requests of 300 members who arrive together', async (t) => {
    // No time may pass for the limit, however slow this machine is.
    const { db, nginx, plenum } = await open(t, {
      change: (site) => site.replace(/rate=\d+r\/s/, 'rate=1r/m'),
    })
    const meeting = await createMeetingFixture(db.sql, plenum, 1)
    const agent = new Agent({ keepAlive: true, maxSockets: 4 })
    t.after(() => agent.destroy())
    const { body } = await ask(nginx, `/meeting/${meeting.id}/${meeting.key(0)}`)
    const [file] = /assembly-[\w-]+\.js/.exec(body) ?? []
    // The limit counts all requests alike: the invitation, its button, the page, five files, the websocket, the ballot.
    const answers = await Promise.all(
      Array.from({ length: 300 * 10 }, () =>
        ask(nginx, `/meeting/${meeting.id}/${file}`, { method: 'HEAD', agent }),
      ),
    )
    assert.deepEqual(new Set(answers.map(({ status }) => status)), new Set([200]))
    await joinAs(nginx, meeting, 0)
  })

  test('headers of 60 KiB are forwarded', async (t) => {
    const { db, nginx, plenum } = await open(t)
    const meeting = await createMeetingFixture(db.sql, plenum, 1)
    const headers = { origin, cookie: `sso=${'x'.repeat(60 * 1024)}` }
    const page = `/meeting/${meeting.id}/${meeting.key(0)}`
    for (const http of ['1', '2'] as const)
      assert.equal((await ask(nginx, page, { http, headers })).status, 200, http)
    await joinAs(nginx, meeting, 0, { headers })
  })

  test('requests per second are limited per client on every path, and an IPv6 client is its /64 network', async (t) => {
    const { nginx } = await open(t, {
      flags: ['-chat', '-document', '-topic', 'local:'],
      change: (site) =>
        // A test header sets each client's apparent address.
        `set_real_ip_from 127.0.0.1; real_ip_header X-Test-Address;\n${site.replace('burst=5000', 'burst=2').replace('200r/s', '1r/m')}`,
    })
    const statuses = async (path: string, addresses: string[]): Promise<number[]> => {
      const all: number[] = []
      for (const address of addresses)
        all.push((await ask(nginx, path, { headers: { 'x-test-address': address } })).status)
      return all
    }
    const paths = ['/chat', '/document/demo', '/socket', '/meeting/1/x', '/ws/chat', '/?session_key=x']
    for (const [index, path] of paths.entries()) {
      const [first, ...more] = await statuses(
        path,
        Array.from({ length: 5 }, () => `192.0.2.${index}`),
      )
      assert.deepEqual(more, [first, first, 429, 429], path)
    }
    const network = ['2001:db8:1:2::1', '2001:db8:1:2:3:4:5:6', '2001:db8:1:2:ffff::', '2001:db8:1:2:8000::9']
    assert.deepEqual(await statuses('/chat', network), [200, 200, 200, 429])
    assert.deepEqual(await statuses('/chat', ['2001:db8:1:3::1', '2001:db8:2:2::1']), [200, 200])
    // An IPv4 client on a dual-stack listener counts as a separate client.
    const mapped = ['::ffff:192.0.2.100', '::ffff:192.0.2.101', '::ffff:192.0.2.102', '::ffff:192.0.2.103']
    assert.deepEqual(await statuses('/chat', mapped), [200, 200, 200, 200])
  })

  test("with several nodes, a meeting's members reach the same node, and meetings are spread over all nodes", async (t) => {
    const nodes = await Promise.all(
      ['one', 'two'].map(async (name) => {
        const node = createServer((_, response) => response.end(name)).listen(0, '127.0.0.1')
        await once(node, 'listening')
        t.after(() => node.close())
        return `127.0.0.1:${(node.address() as AddressInfo).port}`
      }),
    )
    const line = /"(hash \$plenum_meeting consistent;)"/
    const nginx = await startNginx(nodes, (site) =>
      site.replace('upstream plenum {', `upstream plenum { ${line.exec(site)?.[1]}`),
    )
    t.after(() => nginx.stop())
    const places = new Set<string>()
    for (let meeting = 1; meeting <= 12; meeting++) {
      const paths = [`/meeting/${meeting}/a`, `/ws/meeting/${meeting}/a/0`, `/ws/meeting/${meeting}/b/7`]
      const answers = await Promise.all(paths.map((path) => ask(nginx, path)))
      assert.equal(
        new Set(answers.map(({ body }) => body)).size,
        1,
        `the members of meeting ${meeting} are apart`,
      )
      places.add(answers[0]?.body ?? '')
    }
    assert.deepEqual(places, new Set(['one', 'two']))
  })
})
