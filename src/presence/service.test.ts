import assert from 'node:assert/strict'
import { generateKeyPairSync } from 'node:crypto'
import { test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { SignJWT } from 'jose'
import { createDatabase } from '../../test/support/database.ts'
import { isLong } from '../../test/support/long-form.ts'
import {
  type Frame,
  listen,
  openPresenceDatabase,
  Page,
  presenceConfig,
  PresenceFixture,
  tokenOf,
} from '../../test/support/presence-service.ts'
import { faultsOf } from '../../test/support/presence-faults.ts'
import { Random } from '../../test/support/random.ts'
import { until } from '../../test/support/until.ts'
import { migrate } from '../db/schema.ts'
import { presenceSchema } from './schema.ts'
import type { PresenceService } from './service.ts'
import { eventColumns, type PresenceEvent } from './store/store.ts'

const fixture = new PresenceFixture()

test('a user whose name the database cannot store is refused, but others who join at the same time are not', async (t) => {
  const small = await createDatabase({ encoding: 'LATIN1', isNew: true })
  t.after(() => small.drop())
  await migrate(small.sql, [presenceSchema.migrations])
  const latin = openPresenceDatabase(small.url)
  t.after(() => latin.sql.end({ timeout: 1 }))
  const service = await fixture.open(t, { database: latin })
  const [ada, ren] = await Promise.all([Page.join(service, 'Ünal'), Page.join(service, '蓮')])
  assert.deepEqual([ada.frames[0]?.type, ren.frames[0]?.reason], ['welcome', 'refused'])
})

test('a client that joins while the database refuses all writes is cut so that it reconnects', async (t) => {
  const service = await fixture.open(t)
  const { sql } = fixture.database
  await sql`alter table plenum.presence_event add constraint never check (false) not valid`
  const page = new Page(service)
  page.say({ type: 'hello', token: await tokenOf('ada') })
  await until('it is ended', () => page.socket.endedBy !== undefined)
  await sql`alter table plenum.presence_event drop constraint never`
  assert.equal(page.socket.endedBy, null)
})

test('tabs that join both sides of a link at the same time are introduced, each pair once', async (t) => {
  const service = await fixture.open(t)
  const seed = Date.now() % 100_000
  const random = new Random(seed)
  const pages: Record<'ada' | 'ben', Page[]> = {
    ada: [await Page.join(service, 'ada')],
    ben: [await Page.join(service, 'ben')],
  }
  pages.ada[0]?.say({ type: 'link', query: 'ben' })
  for (let round = 0; round < (isLong ? 1000 : 60); round++) {
    const coming = (['ada', 'ben'] as const).filter(() => random.chance(0.7))
    const came = await Promise.all(
      coming.map(async (user) => [user, await Page.join(service, user)] as const),
    )
    for (const [user, page] of came) pages[user].push(page)
    for (const user of ['ada', 'ben'] as const)
      if (pages[user].length > 4) pages[user].shift()?.say({ type: 'leave' })
    const pairs = (): string[] =>
      [...pages.ada, ...pages.ben].flatMap((page) =>
        page.frames.filter(({ init }) => init).map(({ from = '' }) => [page.sid, from].toSorted().join(' ')),
      )
    for (const one of pages.ada)
      for (const other of pages.ben) {
        const pair = [one.sid, other.sid].toSorted().join(' ')
        const times = (): number => pairs().filter((found) => found === pair).length
        await until(`seed ${seed}: a pair is introduced`, () => times() > 0)
        assert.equal(times(), 1, `seed ${seed}, round ${round}`)
      }
  }
})

test('when many users leave at the same time, each link is closed for its other side, and for nobody else', async (t) => {
  const service = await fixture.open(t)
  const count = isLong ? 2000 : 60
  const joinAll = (name: string) =>
    Promise.all(Array.from({ length: count }, (_, n) => Page.join(service, `${name}${n}`)))
  const [left, right] = [await joinAll('left'), await joinAll('right')]
  for (const [n, page] of left.entries()) page.say({ type: 'link', id: 'x', query: `right${n}` })
  const heard = (page: Page, word: string): number => page.frames.filter((frame) => word in frame).length
  for (const [n, page] of right.entries())
    await until('they are introduced', () => heard(page, 'init') + heard(left[n] as Page, 'init') === 1)
  for (const [n, page] of left.entries()) if (n % 2 === 0) page.client.ended('lost')
  await until('they are closed', () => right.every((page, n) => n % 2 === 1 || heard(page, 'closed') === 1))
  assert.ok(right.every((page, n) => n % 2 === 0 || heard(page, 'closed') === 0))
  const [links] = await fixture.database.sql<
    { count: number }[]
  >`select count(*)::int count from plenum.presence_link`
  assert.equal(links?.count, count / 2)
})

test('a user whom the next token does not allow watching is no longer watched', async (t) => {
  const service = await fixture.open(t)
  const ada = await Page.join(service, 'ada', { watch: ['ben', 'cleo'] })
  const changes = (): unknown[] => ada.frames.flatMap(({ changes = [] }) => changes as unknown[])
  await until('they are told how things are', () => changes().length === 2)
  ada.say({ type: 'token', id: 'x', token: await tokenOf('ada', { watch: ['c*'] }) })
  const answer = (): Frame | undefined => ada.frames.find(({ id }) => id === 'x')
  await until('it is answered', () => answer() !== undefined)
  assert.deepEqual(answer()?.['unwatched'], ['ben'])
  for (const user of ['ben', 'cleo']) await Page.join(service, user)
  await until('somebody is seen', () => changes().length > 2)
  assert.deepEqual(changes().slice(2), [['cleo', true]])
})

test('logouts and ended links that were missed during a database outage are caught up on', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] })
  let now = 0
  const service = await fixture.open(t, { now: () => now })
  const pages = await Promise.all(['ada', 'ben', 'cleo'].map((user) => Page.join(service, user)))
  const [ada, ben, cleo] = pages as [Page, Page, Page]
  ada.say({ type: 'link', query: 'ben' })
  await until('they are linked', () => [...ada.frames, ...ben.frames].some(({ init }) => init))
  const { sql } = fixture.database
  await sql`delete from plenum.presence_link`
  await sql`
    insert into plenum.presence_cutoff (domain, user_id, client, at)
    values ('default', 'cleo', '', now() - interval '5 minutes')`
  await sql`
    insert into plenum.presence_event (domain, seq, at, kind, user_id)
    select 'busy', n, now() - interval '8 days', 'userOnline', 'x' from generate_series(1, 10010) n`
  now = 400_000
  t.mock.timers.tick(10_000)
  await until('they are out', () => cleo.frames.some(({ reason }) => reason === 'logout'))
  await until('both are told', () => [ada, ben].every(({ frames }) => frames.some(({ closed }) => closed)))
  await until('of the old events the last one is left', async () => {
    const rows = await sql`select from plenum.presence_event where domain = 'busy'`
    return rows.length === 1
  })
  await sql`truncate plenum.presence_cutoff`
})

test('if many events arrive before the welcome, the last ones are delivered', async (t) => {
  const service = await fixture.open(t)
  const send = (n: number) =>
    service.reach.send({
      domain: 'default',
      targets: [{ user: 'ada' }],
      event: JSON.stringify(['n', n]),
      except: null,
      confirmMs: null,
    })
  let coming: Promise<Page> | undefined
  await fixture.database.sql.begin(async (sql) => {
    await sql`lock table plenum.presence in access exclusive mode`
    coming = Page.join(service, 'ada')
    await until('they can be told', async () => (await send(0)).delivered === 1)
    for (let n = 1; n <= 300; n++) await send(n)
  })
  const ada = await coming
  const events = ada?.frames.flatMap(({ event = [] }) => [(event as unknown[])[1]])
  assert.equal(events?.at(-1), 300)
})

test('while a token’s key is unknown, its client is cut so that it reconnects', async (t) => {
  const service = await fixture.open(t, { tokenKey: { type: 'published', url: 'http://127.0.0.1:1/' } })
  const page = new Page(service)
  const { privateKey } = generateKeyPairSync('ed25519')
  const token = await new SignJWT({ sub: 'ada' })
    .setProtectedHeader({ alg: 'EdDSA', kid: 'x' })
    .sign(privateKey)
  page.say({ type: 'hello', token })
  await until('it is cut', () => page.socket.endedBy !== undefined)
  assert.deepEqual([page.socket.endedBy, page.frames], [null, []])
})

test('a user who cannot join because of a server fault is not online', async (t) => {
  const service = await fixture.open(t)
  const ben = await Page.join(service, 'ben')
  await fixture.database.sql`
    insert into plenum.presence_link (token, domain, a_user, a_client, b_user, b_client, a_query, b_query)
    values ('t', 'default', 'ada', '', 'ben', '', 'no JSON', '1')`
  const ada = new Page(service)
  ada.say({ type: 'hello', token: await tokenOf('ada') })
  await until('they are cut', () => ada.socket.endedBy === null)
  await until('they are offline', async () => {
    const rows = await fixture.database.sql`select from plenum.presence_event where user_id = 'ada'`
    return rows.length === 4
  })
  assert.equal(ben.socket.endedBy, undefined)
})

test('the application receives all events of a domain whose first event was never announced', async (t) => {
  const seqs: number[] = []
  const webhook = await listen(t, (request, response) => {
    let body = ''
    request.on('data', (part: Buffer) => (body += part.toString()))
    request.on('end', () => {
      const { domain, events } = JSON.parse(body) as { domain: string; events: { seq: number }[] }
      if (domain === 'new') seqs.push(...events.map(({ seq }) => seq))
      response.end()
    })
  })
  const service = await fixture.open(t, { hooks: { ...presenceConfig.hooks, webhook } })
  // Written by a process that was killed right afterwards.
  await fixture.database.sql`
    insert into plenum.presence_event (domain, seq, at, kind, user_id) values ('new', 1, now(), 'userOnline', 'x')`
  await Page.join(service, 'ada', { token: await tokenOf('ada', { dom: 'new' }) })
  await until('all is told', () => seqs.length === 3)
  assert.deepEqual(seqs, [1, 2, 3])
})

test('a client that is kicked while its connection is lost is notified when it reconnects', async (t) => {
  const service = await fixture.open(t, { graceMs: 600_000 })
  const comeBack = async (reason: 'kicked' | 'elsewhere'): Promise<Page> => {
    const page = await Page.join(service, 'ada')
    page.client.ended('lost')
    assert.equal(service.hub.kick('default', [{ user: 'ada' }], reason), 1)
    return await Page.join(service, 'ada', { resume: { key: page.frames[0]?.['resume'], n: 0 } })
  }
  assert.deepEqual((await comeBack('kicked')).frames, [{ type: 'bye', reason: 'kicked', again: false }])
  assert.equal((await comeBack('elsewhere')).frames[0]?.type, 'welcome')
})

test('a page that reconnects too late to resume does not count twice', async (t) => {
  const service = await fixture.open(t, { graceMs: 600_000 })
  const first = await Page.join(service, 'ada')
  const event = { domain: 'default', targets: [{ user: 'ada' }], event: '["x"]', except: null, id: '' }
  for (let n = 0; n < 300; n++) service.hub.send({ ...event, confirmMs: null })
  const resume = { key: first.frames[0]?.['resume'], n: 1 }
  const second = await Page.join(service, 'ada', { resume })
  assert.equal(second.frames[0]?.['resumed'], false)
  assert.equal(first.socket.endedBy, 4011)
})

/** Links two users. `one` is the side that must make the offer, and has made it. */
async function link(service: PresenceService): Promise<{ token: string; one: Page; other: Page }> {
  const [ada, ben] = [await Page.join(service, 'ada'), await Page.join(service, 'ben')]
  ada.say({ type: 'link', query: 'ben' })
  const isAsked = ({ frames }: Page): boolean => frames.some(({ init }) => init)
  await until('they are introduced', () => isAsked(ada) || isAsked(ben))
  const [one, other] = isAsked(ada) ? [ada, ben] : [ben, ada]
  const { token = '' } = one.frames.find(({ init }) => init) as { token?: string }
  one.say({ type: 'peer', token, to: other.sid, sdp: { type: 'offer', sdp: 'v=0' } })
  return { token, one, other }
}

test('a page that has to start over keeps its channels, if the others remember them', async (t) => {
  const service = await fixture.open(t, { graceMs: 600_000 })
  const { one, other } = await link(service)
  const event = {
    domain: 'default',
    targets: [{ user: 'ada' }, { user: 'ben' }],
    event: '["x"]',
    except: null,
  }
  for (let n = 0; n < 300; n++) service.hub.send({ ...event, id: '', confirmMs: null })
  const userOf = ({ frames }: Page): string => String(frames[0]?.['user'])
  const comeBack = (page: Page): Promise<Page> =>
    Page.join(service, userOf(page), { resume: { key: page.frames[0]?.['resume'], n: 1 } })
  const heard = (page: Page, word: string): unknown[] =>
    page.frames.filter((frame) => word in frame).map((frame) => [frame.from, frame[word]])
  // Both sides reconnect: the one that made the offer, and the one that got it.
  const again = await comeBack(one)
  await until('the other hears it', () => heard(other, 'renamed').length === 1)
  assert.deepEqual(heard(other, 'renamed'), [[one.sid, again.sid]])
  const back = await comeBack(other)
  await until('so does the first', () => heard(again, 'renamed').length + heard(again, 'gone').length === 1)
  // They have exchanged no messages since then.
  assert.deepEqual([heard(other, 'init'), heard(again, 'gone')], [[], [[other.sid, true]]])
  await until('they begin anew', () => heard(again, 'init').length === 1)
  assert.deepEqual(heard(again, 'init'), [[back.sid, true]])
  assert.ok(heard(back, 'gone').length > 0)
})

test('a request for an existing link brings a new introduction only if the last is not under way', async (t) => {
  let now = 0
  const service = await fixture.open(t, { now: () => now })
  const { one, other } = await link(service)
  const introductions = async (page: Page, id: string, more = {}): Promise<number> => {
    page.say({ type: 'link', id, query: (page === one ? other : one).frames[0]?.['user'], ...more })
    await until('it is answered', () => page.frames.some((frame) => frame['id'] === id))
    return [...one.frames, ...other.frames].filter(({ init }) => init).length
  }
  assert.deepEqual([await introductions(one, 'a'), await introductions(other, 'b')], [1, 1])
  now = 10_000
  assert.equal(await introductions(other, 'c', { mend: false }), 1)
  assert.deepEqual([await introductions(other, 'd'), await introductions(one, 'e')], [2, 2])
})

test('a link ends if the next token does not allow it, unless the other side requested it', async (t) => {
  const service = await fixture.open(t, { links: 'none' })
  const join = async (user: string, links: string[]): Promise<Page> =>
    await Page.join(service, user, { token: await tokenOf(user, { links }) })
  const [ada, ben, cleo] = [await join('ada', ['*']), await join('ben', []), await join('cleo', ['ada'])]
  ada.say({ type: 'link', query: 'ben' })
  cleo.say({ type: 'link', query: 'ada' })
  await until('all are introduced', () => ada.frames.filter(({ init }) => init).length === 2)
  ada.say({ type: 'token', id: 'x', token: await tokenOf('ada', { links: ['dan'] }) })
  const closed = ({ frames }: Page): unknown[] =>
    frames.filter(({ closed }) => closed).map(({ query }) => query)
  await until('they hear of the end', () => closed(ben).length === 1)
  await until('it is answered', () => ada.frames.some(({ id }) => id === 'x'))
  assert.deepEqual([closed(ada), closed(cleo)], [['ben'], []])
  // Another tab of the same user gets the links that its own token allows.
  const other = await join('ada', [])
  const { links = [] } = (other.frames[0] ?? {}) as { links?: unknown[] }
  assert.equal(links.length, 1)
})

test('a tab whose peer has many tabs is introduced to the newest of them, and is notified of that', async (t) => {
  const service = await fixture.open(t)
  const { token } = await link(service)
  const tabs: Page[] = []
  for (let n = 0; n < 13; n++) tabs.push(await Page.join(service, 'ben'))
  const ada = await Page.join(service, 'ada')
  const linksOf = (page: Page | undefined): unknown => page?.frames[0]?.['links']
  assert.deepEqual(linksOf(ada), [{ token, query: 'ben', crowd: true }])
  assert.deepEqual(linksOf(tabs[12]), [{ token, query: { user: 'ada' } }])
  const asked = (): Page[] => tabs.filter(({ frames }) => frames.some(({ from }) => from === ada.sid))
  await until('they are to find ada', () => asked().length > 0)
  assert.deepEqual(asked(), tabs.slice(1))
})

test('clients that disconnect while joining leave nobody online', async (t) => {
  const service = await fixture.open(t)
  const seed = Date.now() % 100_000
  const random = new Random(seed)
  const token = await Promise.all(Array.from({ length: 10 }, (_, n) => tokenOf(`user-${n}`)))
  await Promise.all(
    Array.from({ length: isLong ? 1000 : 300 }, async (_, n) => {
      await wait(random.below(500))
      const page = new Page(service)
      page.say({ type: 'hello', token: token[n % 10] })
      await wait(random.below(30))
      page.client.ended('lost')
    }),
  )
  const { sql } = fixture.database
  // This join is queued after all the others.
  const last = await Page.join(service, 'last')
  last.say({ type: 'leave' })
  await until(`nobody is left, seed ${seed}`, async () => {
    const rows = await sql`select from plenum.presence`
    return rows.length === 0 && service.stats().devices === 0
  })
  const events = await sql<
    PresenceEvent[]
  >`select ${eventColumns(sql)} from plenum.presence_event order by seq`
  assert.deepEqual(faultsOf(events), [], `seed ${seed}`)
  assert.equal(events.filter(({ kind }) => kind.endsWith('Online')).length * 2, events.length)
})

test('a connection ends when its credential expires, unless a new one is presented in time', async (t) => {
  const service = await fixture.open(t)
  const tokenFor = (seconds: number): Promise<string> =>
    tokenOf('ada', { exp: Math.floor(Date.now() / 1000) + seconds })
  const renewed = await Page.join(service, 'ada', { token: await tokenFor(5) })
  renewed.say({ type: 'token', id: 'x', token: await tokenFor(600) })
  await until('it is renewed', () => renewed.frames.some(({ id }) => id === 'x'))
  const other = await Page.join(service, 'ada', { token: await tokenFor(6) })
  await until('the other one has ended', () => other.socket.endedBy !== undefined, 10_000)
  assert.deepEqual([other.socket.endedBy, renewed.socket.endedBy], [4003, undefined])
})

test('whatever targets an event has, it is counted for exactly the connections that get it', async (t) => {
  const service = await fixture.open(t)
  const random = new Random(1)
  const tabs: { user: string; client: string; sid: string; page: Page; expected: number[][] }[] = []
  for (const user of ['ada', 'ben'])
    for (const client of ['desk', 'desk', 'phone']) {
      const page = await Page.join(service, user, { client })
      tabs.push({ user, client, sid: page.sid, page, expected: [] })
    }
  for (let n = 0; n < 300; n++) {
    const targets = Array.from({ length: random.below(4) }, () => ({
      user: random.pick(['ada', 'ben', 'nobody']),
      ...(random.chance(0.4) && { client: random.pick(tabs).client }),
      ...(random.chance(0.2) && { sid: random.pick(tabs).sid }),
    }))
    const except = random.chance(0.3) ? random.pick(tabs).sid : null
    const meant = tabs.filter(
      (tab) => tab.sid !== except && targets.some((target) => isDeepStrictEqual({ ...tab, ...target }, tab)),
    )
    for (const { expected } of meant) expected.push([n])
    const sending = { domain: 'default', targets, event: `[${n}]`, except, confirmMs: null }
    assert.equal((await service.reach.send(sending)).delivered, meant.length)
  }
  const heard = (page: Page): unknown[] => page.frames.slice(1).map(({ event }) => event)
  for (const { page, expected } of tabs) assert.deepEqual(heard(page), expected)
})
