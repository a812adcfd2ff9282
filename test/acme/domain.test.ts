// runner: deno
import assert from 'node:assert/strict'
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { readFile, stat, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { request } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { after, beforeEach, suite, test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { renewalId } from '../../src/acme/der.ts'
import { openAssociation } from '../support/association.ts'
import { dataFolder } from '../support/data-folder.ts'
import { account, openMailServer, trustingMail } from '../support/mail-server.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { noPebble, openAuthority } from '../support/pebble.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { fetchFrom, runPlenum, startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const domain = 'vote.plenum.test'
const logged = (plenum, name) => plenum.logged(({ event }) => event === name, 60_000)
const all = (plenum, name) => plenum.logs.filter(({ event }) => event === name)
const down = () => ({ status: 503, json: 'down' })

/** Asks as a browser would: under the name, and only if the certificate is good for it. */
async function visit(plenum, ca, path, { headers = {}, body, ...more } = {}) {
  const to = { host: '127.0.0.1', port: plenum.port, servername: domain, ca, agent: false, ...more }
  const host = `${domain}:${plenum.port}`
  const asking = request({ ...to, path, headers: { host, origin: `https://${host}`, ...headers } })
  const [answer] = await once(asking.end(body), 'response')
  const certificate = new X509Certificate(answer.socket.getPeerCertificate().raw)
  return { status: answer.statusCode, headers: answer.headers, body: await text(answer), certificate }
}

suite('-domain', { skip: noPebble }, async () => {
  const authority = await openAuthority({ after })
  const { env } = authority
  const orders = () => authority.asked.filter(({ path }) => path === '/order-plz')
  const plain = (path, headers) => fetchFrom(`127.0.0.1:${authority.httpPort}`, path, headers)
  beforeEach(() => {
    authority.asked.length = 0
    authority.intercept = () => undefined
  })

  test('a folder gets its certificate despite a kill, starts without the authority, and replaces a damaged one', async (t) => {
    const folder = await dataFolder(t, 'club', { env })
    const start = () => folder.launch(authority.flags(domain))
    const ca = await authority.root()
    let reached = false
    authority.intercept = ({ path }) =>
      path.startsWith('/certZ') ? new Promise(() => (reached = true)) : undefined
    const first = await start()
    await until('the order is nearly done', () => reached, 90_000)
    assert.match(String((await logged(first, 'certificateOrdered')).terms), /^data:text/)
    const link = new URL(first.stdout.find((line) => line.includes('/organise#')).trim())
    assert.equal(link.origin, `https://${domain}:${first.port}`)
    assert.equal((await plain('/')).status, 503)
    await first.kill()
    const key = await folder.read('certificates/account.pem')

    authority.intercept = () => undefined
    const second = await start()
    await logged(second, 'certified')
    assert.deepEqual(all(second, 'certificateOrdered'), [])
    assert.equal(await folder.read('certificates/account.pem'), key)
    const body = JSON.stringify({ link: link.hash.slice(1) })
    const { status, headers, certificate } = await visit(second, ca, '/organise/session', {
      method: 'POST',
      body,
    })
    assert.equal(status, 200)
    assert.match(String(headers['set-cookie']), /Secure/)
    assert.equal(headers['strict-transport-security'], 'max-age=31536000')
    assert.equal((await plain('/presence/users', { authorization: 'Bearer x' })).status, 403)
    const moved = await plain('/join?a=1', { host: 'elsewhere.test' })
    assert.deepEqual(
      [moved.status, moved.headers.location],
      [301, `https://${domain}:${second.port}/join?a=1`],
    )
    for (const path of ['/status', '/status.json', '/__meetingstatus', '/metrics'])
      assert.equal((await visit(second, ca, path, { headers: { host: 'localhost' } })).status, 403, path)
    assert.equal((await visit(second, ca, '/livez')).status, 200)
    assert.deepEqual(all(second, 'statusPublic'), [])
    const checked = await folder.run(['check', ...authority.flags(domain), '-listen', second.listen])
    assert.match(checked.stdout, /the certificate for vote.plenum.test is valid until/, checked.stderr)
    await second.kill()

    authority.intercept = down
    const third = await start()
    await logged(third, 'started')
    assert.equal((await visit(third, ca, '/livez')).certificate.serialNumber, certificate.serialNumber)
    await third.kill()

    authority.intercept = () => undefined
    const file = join(folder.path, 'certificates', `${domain}.pem`)
    assert.equal((await stat(file)).mode & 0o777, 0o600)
    await writeFile(file, (await readFile(file, 'utf8')).slice(0, 700))
    const fourth = await start()
    await logged(fourth, 'certificateDamaged')
    await logged(fourth, 'certified')
    const renewed = (await visit(fourth, ca, '/livez')).certificate
    assert.notEqual(renewed.serialNumber, certificate.serialNumber)
    assert.equal(new X509Certificate(await readFile(file)).serialNumber, renewed.serialNumber)
  })

  test('of two nodes one orders, and a renewal by ARI during a vote drops no socket', async (t) => {
    const fixture = await openServerFixture(t, { env, ready: false })
    const ca = await authority.root()
    const plainOnes = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`]
    // A balancer, which passes the authority's check only if both nodes give the same answer.
    const balancer = createServer((request, response) => {
      void Promise.all(plainOnes.map((node) => fetchFrom(node, request.url))).then(
        ([{ body }, same]) => response.end(body === same.body ? body : ''),
        () => response.destroy(),
      )
    })
    await once(balancer.listen(authority.httpPort, '127.0.0.1'), 'listening')
    t.after(() => once(balancer.close(), 'close'))
    authority.intercept = down
    const [one, other] = await Promise.all(
      plainOnes.map((plain) =>
        fixture.start({ flags: ['-bus', 'postgres', ...authority.flags(domain, plain)] }),
      ),
    )
    for (const node of [one, other]) await logged(node, 'busJoined')
    const ordered = () => [one, other].flatMap((node) => all(node, 'certificateOrdered')).length
    let due = null
    authority.intercept = ({ path }) => {
      if (!path.startsWith('/ari/')) return undefined
      const from = Date.now() + (path === `/ari/${due}` ? -7_200_000 : 7_200_000)
      const suggestedWindow = { start: new Date(from), end: new Date(from + 3_600_000) }
      return { status: 200, headers: { 'retry-after': '1' }, json: { suggestedWindow } }
    }
    for (const node of [one, other]) {
      await logged(node, 'certified')
      await until('it is ready', async () => (await visit(node, ca, '/readyz')).status === 200, 30_000)
    }
    assert.equal(ordered(), 1)

    const target = { socketUrl: (path) => `wss://${one.listen}${path}`, certificate: ca, servername: domain }
    const meeting = await createMeetingFixture(fixture.db.sql, target, 2, { state: 1, allowrejoin: true })
    const [chair, member] = await meeting.joinAll(0, 1)
    const question = 'Across a renewal?'
    chair.send({ type: 'newpoll', question, answers: ['Yes', 'No'], minutes: 5 })
    await member.next('poll', ({ data }) => data?.question === question)
    chair.send({ type: 'vote', question, vote: 0 })

    const old = (await visit(one, ca, '/livez')).certificate
    due = await renewalId(old.toString())
    for (const node of [one, other])
      await until('it has the new certificate', () => all(node, 'certified').length === 2, 60_000)
    const [first, second] = await Promise.all([one, other].map((node) => visit(node, ca, '/livez')))
    assert.notEqual(first.certificate.serialNumber, old.serialNumber)
    assert.equal(first.certificate.serialNumber, second.certificate.serialNumber)
    assert.deepEqual([...new Set(orders().map(({ payload }) => payload.replaces))], [undefined, due])
    assert.equal(ordered(), 2)

    member.send({ type: 'vote', question, vote: 0 })
    for (const socket of [chair, member])
      await socket.next('message', ({ data }) => /"Yes": 2 votes/.test(data.message))
  })

  test('a paused name gets the whole link, and a failed download makes no new order', async (t) => {
    const { db } = await openServerFixture(t)
    const flags = ['-dburl', db.url, '-listen', `127.0.0.1:${await freePort()}`, ...authority.flags(domain)]
    const check = () => runPlenum(['check', ...flags], { env, seconds: 60 })
    const answer = (start, status, json) =>
      (authority.intercept = ({ path }) => (path.startsWith(start) ? { status, json } : undefined))
    const link = `https://portal.plenum.test/sfe/v1/unpause?jwt=${'x'.repeat(500)}`
    const detail = `Your account is temporarily prevented from requesting certificates. Please visit: ${link}`
    answer('/order-plz', 429, { type: 'urn:ietf:params:acme:error:rateLimited', detail })
    const { stderr } = await check()
    assert.ok(stderr.includes(link) && stderr.includes('open the link'), stderr)

    const distinct = (start) =>
      new Set(authority.asked.map(({ path }) => path).filter((path) => path.startsWith(start))).size
    answer('/certZ', 502, 'down')
    for (const _ of [1, 2]) assert.match((await check()).stderr, /status 502/)
    assert.deepEqual([distinct('/finalize'), distinct('/certZ')], [1, 1])

    // An order that the authority has forgotten is replaced.
    const forgotten = authority.asked.find(({ path }) => path.startsWith('/my-order')).path
    answer(forgotten, 404, { type: 'urn:ietf:params:acme:error:malformed' })
    assert.match((await check()).stdout, /is valid until/)
    assert.equal(distinct('/certZ'), 2)
  })

  test('plenum check says what keeps a certificate away', async (t) => {
    const { db } = await openServerFixture(t)
    const listen = `127.0.0.1:${await freePort()}`
    const check = async (name, words) => {
      const flags = ['-dburl', db.url, '-listen', listen, ...authority.flags(name)]
      const { code, stderr } = await runPlenum(['check', ...flags], { env, seconds: 60 })
      assert.equal(code, 1, stderr)
      assert.match(stderr, words)
    }
    const serve = async (host) => {
      const server = createServer((_request, response) => response.writeHead(404).end())
      await once(server.listen(authority.httpPort, host), 'listening')
      t.after(() => server.close())
      return () => once(server.close(), 'close')
    }
    await authority.tellDns('add-a', { host: 'moved.plenum.test.', addresses: ['127.0.0.2'] })
    await check('moved.plenum.test', /port 80 is closed, or the name points elsewhere/)
    let close = await serve('127.0.0.2')
    await check('moved.plenum.test', /points elsewhere: another web server answers there/)
    await close()
    close = await serve('127.0.0.1')
    await check(domain, /-httplisten: .* is in use by another process/)
    await close()

    const json = { type: 'urn:ietf:params:acme:error:rateLimited', detail: 'too many certificates' }
    authority.intercept = ({ path }) =>
      path === '/order-plz'
        ? { status: 429, headers: { 'retry-after': 'Fri, 01 Jan 2100 00:00:00 GMT' }, json }
        : undefined
    await check(domain, /limit for vote.plenum.test is reached.*too many certificates/)
    // The wait outlasts the process.
    authority.asked.length = 0
    await check(domain, /limit for vote.plenum.test is reached/)
    assert.deepEqual(authority.asked, [])
  })
})

test(
  'while the authority is down the old certificate is served, and the organiser is warned',
  { skip: noPebble },
  async (t) => {
    const authority = await openAuthority(t, 4)
    const [club, mail] = [await openAssociation(t), await openMailServer(t)]
    await club.ok('PUT', '/mail', mail.settings)
    await club.plenum.kill()
    const trusted = join(trustingMail.DENO_CERT, '..', 'with-authority.pem')
    await writeFile(
      trusted,
      await Promise.all([trustingMail, authority.env].map(({ DENO_CERT }) => readFile(DENO_CERT))),
    )
    // Pebble refuses some nonces at random, so the download of the certificate may be repeated.
    const downOtherwise = ({ path }) => (path.startsWith('/certZ') ? undefined : down())
    authority.intercept = ({ path }) => {
      if (path.startsWith('/certZ')) authority.intercept = downOtherwise
    }
    const plenum = (club.plenum = await startPlenum({
      database: club.db.url,
      flags: authority.flags(domain),
      env: { NODE_EXTRA_CA_CERTS: trusted, DENO_CERT: trusted },
      poll: 0.1,
      ready: false,
    }))
    const { until: at } = await logged(plenum, 'certified')
    assert.match(String((await logged(plenum, 'certificateFailed')).reason), /authority does not answer/)
    const [{ to, subject, text }] = await mail.has(1)
    assert.deepEqual(to, [account.sender])
    assert.match(subject, /^The certificate of your meeting server expires on \d/)
    assert.match(text, /authority does not answer/)

    const read = async (route: string) => {
      const headers = { cookie: club.cookie }
      const { status, body } = await visit(plenum, undefined, `/organise/api/${route}`, {
        headers,
        rejectUnauthorized: false,
      })
      assert.equal(status, 200, body)
      return JSON.parse(body)
    }
    assert.equal((await read('association')).certificate.at, at)
    assert.equal((await read('needs')).find(({ kind }) => kind === 'certificate').values.when, at)
    assert.equal(mail.received.length, 1)
    authority.intercept = () => undefined
    await until('it is renewed', () => all(plenum, 'certified').length > 1, 60_000)
  },
)
