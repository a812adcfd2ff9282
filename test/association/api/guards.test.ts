// runner: deno
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { newKey } from '../../../src/secretariat/site-tables.ts'
import { openAssociation } from '../../support/association.ts'
import { fetch } from '../../support/fetch.ts'
import { allRoutes } from '../../support/routes.ts'
import { openServerFixture } from '../../support/server-fixture.ts'
import { runPlenum } from '../../support/server.ts'

const club = await openAssociation({ after }, ['-behindproxy'])
const { origin, db } = club

const { everyones } = await allRoutes()
const filled = everyones.map(({ method, path }) => ({
  method,
  path: path.replace(/:\w+(\{.*?\})?(?=\/|$)/g, '1'),
}))
const own = filled.filter(({ path }) => path.startsWith('/organise'))
const api = own.filter(({ path }) => path.startsWith('/organise/api/'))

let visitors = 0
/** Each request comes from another address, so that none is slowed down. */
const elsewhere = () => ({ 'x-forwarded-for': `10.0.${++visitors >> 8}.${visitors & 255}` })

async function assertAll(routes: typeof api, headers: Record<string, string>, status: number) {
  assert.ok(routes.length > 0)
  for (const { method, path } of routes) {
    const answer = await club.request(
      method,
      path,
      { ...headers, ...elsewhere() },
      method === 'GET' ? undefined : {},
    )
    assert.equal(answer.status, status, `${method} ${path}`)
  }
}

const trySignIn = (link: string, headers: Record<string, string> = {}) =>
  club.request('POST', '/organise/session', { origin, ...elsewhere(), ...headers }, { link })

test('only the page and signing in and out lie outside the guarded API', () => {
  const open = own.filter((route) => !api.includes(route) && route.method !== 'ALL')
  assert.deepEqual(
    [...new Set(open.map(({ method, path }) => `${method} ${path}`))],
    [
      'GET /organise',
      'GET /organise/session',
      'POST /organise/session',
      'DELETE /organise/session',
      'POST /organise/link',
    ],
  )
})

test('every route refuses a request without a cookie', () => assertAll(api, { origin }, 401))

test("a member's key opens nothing, as a link or as a cookie", async () => {
  const [member] = await club.addMembers([{ name: 'Ada' }])
  const key = newKey()
  await db.sql`
    with m as (
      insert into membership_meeting (name, dateandtime, allmembers, meetingtype) values ('M', now(), true, 1) returning id)
    insert into membership_membermeetingkey (key, meeting_id, member_id) select ${key}, id, ${member ?? 0} from m`
  assert.equal((await trySignIn(key)).status, 401)
  await assertAll(api, { origin, cookie: `plenum_organiser=${key}`, authorization: `Bearer ${key}` }, 401)
})

test("an organiser's link is not a session", () =>
  assertAll(api, { origin, cookie: `plenum_organiser=${new URL(club.link).hash.slice(1)}` }, 401))

test('a new link ends the former one, and its sessions on every route', async () => {
  const first = (await club.run('organiser', 'Bo', 'Ek')).stdout.trim()
  assert.ok(first.startsWith(`${origin}/organise#`), first)
  const cookie = await club.signIn(first)
  assert.equal(
    (await club.request('GET', '/organise/api/association', { cookie })).json.organiser.name,
    'Bo Ek',
  )
  const second = (await club.run('organiser', 'Bo Ek')).stdout.trim()
  await assertAll(api, { origin, cookie }, 401)
  assert.equal((await trySignIn(new URL(first).hash.slice(1))).json.error, 'link')
  await club.signIn(second)
  await club.ok('GET', '/association')
})

test('a session ends by signing out, and by age', async () => {
  const [left, old] = [await club.signIn(), await club.signIn()]
  await club.request('DELETE', '/organise/session', { origin, cookie: left })
  await db.sql`
    update plenum.organiser_session set expires_at = now()
    where created_at = (select max(created_at) from plenum.organiser_session)`
  for (const cookie of [left, old]) await assertAll(api, { origin, cookie }, 401)
})

test('every route refuses another origin, and every change one that does not name its own', async () => {
  const { cookie } = club
  const guarded = own.filter(({ method, path }) => path !== '/organise' && method !== 'ALL')
  for (const other of ['https://example.org', 'http://127.0.0.1:1', 'null'])
    await assertAll(guarded, { cookie, origin: other }, 403)
  for (const site of ['cross-site', 'same-site'])
    await assertAll(guarded, { cookie, 'sec-fetch-site': site }, 403)
  await assertAll(
    guarded.filter(({ method }) => method !== 'GET'),
    { cookie },
    403,
  )
})

test('scripts and other sites do not get the cookie, and neither the database nor the log holds a secret', async () => {
  const link = new URL(club.link).hash.slice(1)
  const { headers } = await trySignIn(link)
  const [, session = ''] =
    /^plenum_organiser=([\w-]{43}); Max-Age=2592000; HttpOnly; SameSite=Strict$/.exec(
      headers.get('set-cookie') ?? '',
    ) ?? []
  assert.notEqual(session, '', headers.get('set-cookie') ?? '')
  const rows =
    await db.sql`select * from plenum.organiser o join plenum.organiser_session s on s.organiser_id = o.id`
  for (const secret of [link, session])
    assert.ok(!JSON.stringify([rows, club.plenum.stderr]).includes(secret))
  const secured = await trySignIn(link, { origin: origin.replace('http:', 'https:') })
  assert.match(secured.headers.get('set-cookie') ?? '', /; Secure/)
  assert.equal((await club.call('GET', '/association')).headers.get('cache-control'), 'no-store')
})

test('many wrong links from one address are throttled, and the right one still works there', async () => {
  const from = { 'x-forwarded-for': '10.9.9.9' }
  const guesses = Array.from({ length: 80 }, (_, n) => trySignIn(`guess-${n}`, from))
  await Promise.any(guesses.map(async (guess) => assert.equal((await guess).status, 429)))
  assert.equal((await trySignIn(new URL(club.link).hash.slice(1), from)).status, 200)
  assert.deepEqual(new Set((await Promise.all(guesses)).map(({ status }) => status)), new Set([401, 429]))
})

test('a body that is too large, no JSON or of the wrong shape is refused in words', async () => {
  const put = async (body: unknown) => (await club.call('PUT', '/association', body)).json
  assert.equal((await put({ name: 'x'.repeat(1_100_000) })).error, 'tooLarge')
  assert.equal((await put(Buffer.from('{'))).error, 'invalid')
  assert.deepEqual((await put({ name: 'Club', language: 'en', zone: '+02:00' })).values, { field: 'zone' })
})

test('a link that is refused leads to a page in the language of the browser, and never to JSON', async () => {
  const browser = { accept: 'text/html,*/*;q=0.8', 'accept-language': 'de' }
  const follow = (path, more) => club.request('GET', path, { ...browser, ...elsewhere(), ...more })
  const { cookie } = club
  for (const [path, more, status, words] of [
    ['visit?to=minutes', {}, 401, /abgemeldet/],
    ['visit?to=desk', { cookie }, 404, /Leitung/],
    ['invitations/print', { cookie, 'sec-fetch-site': 'cross-site' }, 403, /nur von der Seite/],
  ] as const) {
    const answer = await follow(`/organise/api/meetings/999/${path}`, more)
    assert.deepEqual([answer.status, answer.json], [status, null])
    assert.match(answer.text, words)
  }
})

test('init changes nothing the second time', async () => {
  const { code, stdout } = await club.run('init')
  assert.deepEqual([code, stdout.includes('/organise#')], [0, false])
  await club.signIn()
})

test("on a site's database nothing is served, and the commands say why", async (t) => {
  const site = await openServerFixture(t)
  const plenum = await site.start()
  for (const { method, path } of own.filter((route) => route.method !== 'ALL'))
    assert.equal((await fetch(plenum.url(path), { method })).status, 404, path)
  assert.ok(!plenum.stderr.some((line) => /organise/i.test(line)))
  for (const args of [['init'], ['organiser'], ['schedule', 'M', '2999-01-01T10:00', 'Ada']]) {
    const { code, stderr } = await runPlenum([...args, '-dburl', site.db.url])
    assert.equal(code, 1)
    assert.match(stderr, /pgeu-system/)
  }
  assert.equal(
    (await site.db.sql`select from plenum.association union all select from plenum.organiser`).length,
    0,
  )
})
