import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  clock,
  type Frame,
  listen,
  Page,
  presenceConfig,
  PresenceFixture,
  tokenOf,
} from '../../test/support/presence-service.ts'
import { until } from '../../test/support/until.ts'
import { AuthThrottle } from '../edge/http/auth-throttle.ts'
import { Hooks } from './hooks.ts'

// Limits on what one client may cost.

const fixture = new PresenceFixture()

test('a page stuck in a loop does not push out the others, and only ends its own connection', async (t) => {
  const service = await fixture.open(t)
  const pages = await Promise.all(Array.from({ length: 50 }, () => Page.join(service, 'ada')))
  const more = await Page.join(service, 'ada')
  assert.deepEqual([more.frames[0]?.reason, more.socket.endedBy], ['crowded', 4522])
  assert.ok(pages.every(({ socket }) => socket.endedBy === undefined))
  const [{ seq } = { seq: 0 }] = await fixture.database.sql<{ seq: number }[]>`
    select max(seq)::int seq from plenum.presence_event`
  assert.equal(seq, 2)
})

test('a client that sends too fast gets an error, and too many messages before the welcome end the connection', async (t) => {
  const service = await fixture.open(t, { ratePerSecond: 0.001 })
  const ada = await Page.join(service, 'ada')
  // Acknowledgements do not count as requests.
  for (let n = 0; n < 100; n++) ada.say({ type: 'got', n })
  for (let n = 0; n < 25; n++) ada.say({ type: 'hello' })
  const texts = ada.frames.map(({ msg }) => msg)
  assert.deepEqual(
    ['Already welcome', 'You are sending too fast'].map((text) => texts.filter((msg) => msg === text).length),
    [20, 5],
  )
  const rude = new Page(service)
  rude.say({ type: 'hello', token: 'x.y.z' })
  for (let n = 0; n < 17; n++) rude.say({ type: 'leave' })
  assert.equal(rude.socket.endedBy, 4521)
})

test('one person’s concurrent connections and calls to the application are limited', async (t) => {
  let asked = 0
  let answer = (): void => undefined
  const answering = new Promise<void>((resolve) => (answer = resolve))
  const connect = await listen(t, (_request, response) => {
    asked++
    void answering.then(() => response.end())
  })
  const service = await fixture.open(t, { hooks: { ...presenceConfig.hooks, connect }, graceMs: 600_000 })
  const refused = (pages: readonly Page[]): number =>
    pages.filter(({ socket }) => socket.endedBy === 4522).length
  const coming = Array.from({ length: 70 }, () => new Page(service))
  const token = await tokenOf('ada')
  for (const page of coming) page.say({ type: 'hello', token })
  await until('the others are refused', () => refused(coming) === 20)
  answer()
  await until('all know', () => coming.every(({ frames }) => frames.length > 0))
  assert.equal(refused(coming), 20)
  assert.ok(asked <= 50)
  // A client that connects and then drops does not leave more behind either.
  for (const { client } of coming) client.ended('lost')
  assert.equal(service.stats().lost, 50)
  const again = await Page.join(service, 'ada')
  again.client.ended('lost')
  assert.equal(service.stats().lost, 50)
})

test('messages from others cannot cost a client its connection, nor exhaust this process’s memory', async (t) => {
  const service = await fixture.open(t, { graceMs: 600_000 })
  const [ada, ben] = [await Page.join(service, 'ada'), await Page.join(service, 'ben')]
  ada.say({ type: 'link', query: 'ben' })
  const introduced = (): Frame | undefined => [...ada.frames, ...ben.frames].find(({ init }) => init)
  await until('they are introduced', () => introduced() !== undefined)
  const { token } = introduced() as Frame
  const sdp = { type: 'offer', sdp: 'x'.repeat(100_000) }
  const signal = (): void => ada.say({ type: 'peer', token, to: ben.sid, sdp })
  const refused = (): number => ada.frames.filter(({ error }) => error === 'OFFLINE').length
  const heard = (page: Page): number => page.frames.filter((frame) => 'sdp' in frame).length
  signal()
  Object.assign(ben.socket, { unsentBytes: 200_000 })
  signal()
  assert.deepEqual([heard(ben), refused()], [1, 1])
  ben.client.ended('lost')
  for (let n = 0; n < 5; n++) signal()
  assert.equal(refused(), 4)
  const back = await Page.join(service, 'ben', { resume: { key: ben.frames[0]?.['resume'], n: 0 } })
  assert.equal(heard(back), 2)
})

test('an unauthenticated client can queue only a little data', async (t) => {
  const stranger = new Page(await fixture.open(t))
  stranger.say({ type: 'hello', token: 'x.y.z' })
  for (let n = 0; n < 2; n++)
    stranger.say({ type: 'action', method: 'GET', url: '/', body: 'x'.repeat(200_000) })
  assert.equal(stranger.socket.endedBy, 4521)
})

test('a user who keeps connecting and leaving is slowed down', async (t) => {
  const service = await fixture.open(t, { now: () => 0, ratePerSecond: 5 })
  const token = await tokenOf('ada')
  const come = async (): Promise<Page> => {
    const page = new Page(service)
    page.say({ type: 'hello', token })
    await until('it is in or out', () => page.frames.length > 0 || page.socket.endedBy !== undefined)
    page.say({ type: 'leave' })
    return page
  }
  for (let n = 0; n < 100; n++) assert.equal((await come()).frames[0]?.type, 'welcome')
  const late = await come()
  assert.deepEqual([late.frames, late.socket.endedBy], [[], null])
  assert.equal((await Page.join(service, 'ben')).frames[0]?.type, 'welcome')
})

test('after a restart the application is not called for all users concurrently', async (t) => {
  let [waiting, max] = [0, 0]
  const url = await listen(t, (_request, response) => {
    max = Math.max(max, ++waiting)
    setTimeout(() => {
      waiting--
      response.end()
    }, 50)
  })
  const hooks = new Hooks({ secret: 'x', clock, log: () => undefined })
  await Promise.all(Array.from({ length: 300 }, () => hooks.tell('connect', url, '{}', 600_000)))
  assert.ok(max > 1 && max <= 100, `${max} at once`)
})

test('a user with many connections may not request more links than other users', async (t) => {
  const service = await fixture.open(t, { now: () => 0 })
  const tabs = [await Page.join(service, 'ada'), await Page.join(service, 'ada')]
  for (const tab of tabs) for (let n = 0; n < 15; n++) tab.say({ type: 'link', id: `${n}`, query: 'nobody' })
  const answers = (): unknown[] => tabs.flatMap(({ frames }) => frames.flatMap(({ msg = [] }) => msg))
  await until('all are answered', () => answers().length === 30)
  assert.equal(answers().filter((text) => text === 'LIMIT').length, 10)
})

test('a user with 100 links gets an error that explains why they get no more', async (t) => {
  const service = await fixture.open(t)
  const [ada] = [await Page.join(service, 'ada'), await Page.join(service, 'ben')]
  await fixture.database.sql`
    insert into plenum.presence_link (token, domain, a_user, a_client, b_user, b_client, a_query, b_query)
    select n, 'default', 'ada', '', 'user-' || n, '', '1', '2' from generate_series(1, 100) n`
  ada.say({ type: 'link', query: 'ben' })
  await until('it is answered', () => ada.frames.length === 2)
  assert.deepEqual(ada.frames[1], { type: 'error', msg: 'LIMIT', detail: 'Too many links, at most 100' })
})

test('a page can watch 500 people in total, and simultaneous changes share a frame', async (t) => {
  const service = await fixture.open(t)
  const users = Array.from({ length: 500 }, (_, n) => `user-${n}`)
  const ada = await Page.join(service, 'ada', { watch: users })
  await until('it is told how things are', () => ada.frames.length === 2)
  ada.say({ type: 'watch', users: ['one more'] })
  assert.equal(ada.frames[2]?.msg, 'Too many users, at most 500')
  const pages = await Promise.all(users.slice(0, 20).map((user) => Page.join(service, user)))
  const told = (): unknown[][] => ada.frames.slice(3).map(({ changes }) => changes as unknown[])
  await until('all are seen to come', () => told().flat().length === 20)
  for (const page of pages) page.say({ type: 'leave' })
  await until('all are seen to go', () => told().flat().length === 40)
  assert.equal(told().at(-1)?.length, 20)
})

test('signals have their own limit, and a user may have ten calls to the application in flight', async (t) => {
  const actions = await listen(t, (_request, response) => response.end())
  const service = await fixture.open(t, { now: () => 0, hooks: { ...presenceConfig.hooks, actions } })
  const [one, other] = [await Page.join(service, 'ada'), await Page.join(service, 'ada')]
  const tooFast = ({ frames }: Page): number =>
    frames.filter(({ msg }) => msg === 'You are sending too fast').length
  for (let n = 0; n < 203; n++) one.say({ type: 'peer', token: one.sid, to: other.sid, bye: true })
  for (const tab of [one, other])
    for (let n = 0; n < 6; n++) tab.say({ type: 'action', method: 'GET', url: '/' })
  await until('all are answered', () => other.frames.length === 7)
  assert.deepEqual([tooFast(one), tooFast(other)], [3, 2])
})

test('a refused credential counts as a guess', async (t) => {
  const refuse = t.mock.method(AuthThrottle.prototype, 'refuse')
  const page = await Page.join(await fixture.open(t), 'ada', { token: 'x.y.z' })
  assert.deepEqual([page.socket.endedBy, refuse.mock.callCount()], [4520, 1])
})
