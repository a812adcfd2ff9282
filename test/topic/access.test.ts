import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sign } from 'hono/jwt'
import { freePort } from '../../demo/port.ts'
import { EventReader } from '../support/event-reader.ts'
import { startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'

// These tests cover read and publish permissions when a token key is set.

const key = 'of thirty-two characters, or more'
const plenum = await startPlenum({
  database: 'none',
  flags: [
    ...['-topic', 'local:', '-topic-jwtkey', key, '-topic-public', 'news.#'],
    ...['-topic-publish', 'news.#,team.#', '-loglevel', 'debug'],
  ],
})
after(() => plenum.kill())

const tokenFor = async (claims: object, seconds = 3600): Promise<string> =>
  await sign({ exp: Math.floor(Date.now() / 1000) + seconds, ...claims }, key, 'HS256')
const member = await tokenFor({ topics: ['team.#', 'prefix:club'], publish: ['team.*', 'news.a', 'other'] })

const publish = (body: object | string, token: string | null = member): Promise<Response> =>
  fetch(plenum.url('/topics/publish'), {
    method: 'POST',
    headers: token === null ? {} : { authorization: `Bearer ${token}` },
    body: typeof body === 'string' ? body : JSON.stringify(body),
  })

const join = (token: string): Promise<TopicClient> => TopicClient.v1(plenum, `/ws/topics?token=${token}`)

test('a subscription that is too broad gets the allowed topics, and one to other topics is refused', async () => {
  const stranger = await TopicClient.v1(plenum)
  const known = await join(member)
  const request = { type: 'subscribe', topics: ['#'] }
  assert.deepEqual((await stranger.ask(request)).data?.topics, ['news.#'])
  const { data } = await known.ask(request)
  assert.deepEqual([data?.topics, data?.prefixes], [['news.#', 'team.#'], ['club']])
  const refused = await known.ask({ type: 'subscribe', topics: ['*.secret'] })
  assert.match(refused.msg ?? '', /may not read "\*\.secret"/)
  // An old page that subscribes to everything keeps working.
  const old = new TopicClient(plenum, { path: `/?token=${member}` })
  await old.opened()
  old.say('__topic_subscribe__', '*')
  await old.isHeard()
  for (const [topic, body] of [
    ['team.a', 1],
    ['news.a', 2],
  ] as const)
    assert.equal((await publish({ topic, body })).status, 200)
  for (const client of [stranger, known, old]) await client.hears(2)
  assert.deepEqual(stranger.bodies, [2])
  assert.deepEqual(known.bodies, [1, 2])
  assert.deepEqual(old.bodies, [1, 2])
  for (const client of [stranger, known, old]) client.leave()
})

test('an old page that subscribes to a forbidden topic stays connected, and gets the public one', async () => {
  const old = await TopicClient.old(plenum, 'team.a', 'news.')
  await publish({ topic: 'news.a', body: 'public' })
  await old.hears('public')
  old.leave()
})

test('a connection closes when its token expires, unless it presents a newer one, which drops the topics it does not allow', async () => {
  const brief = await tokenFor({ topics: ['team.#'] }, 3)
  const [ends, stays] = [await join(brief), await join(brief)]
  await stays.ask({ type: 'subscribe', topics: ['team.a', 'team.b'] })
  const renewed = await stays.ask({ type: 'token', token: await tokenFor({ topics: ['team.b'] }) })
  assert.deepEqual(renewed.data?.topics, ['team.b'])
  const events = new EventReader(plenum.url(`/topics/events?topic=team.a&token=${brief}`))
  assert.equal(await ends.ended(), 4003)
  await events.ended()
  assert.equal(events.status, 200)
  for (const topic of ['team.a', 'team.b']) await publish({ topic, body: topic })
  await stays.hears('team.b')
  assert.deepEqual(stays.bodies, ['team.b'])
  stays.leave()
})

test('no client silently becomes anonymous: an invalid token is refused even for public topics', async () => {
  const wrong = {
    expired: await tokenFor({ topics: ['#'] }, -10),
    'of another key': await sign({ exp: 1e10, topics: ['#'] }, `${key}!`, 'HS256'),
    'without an end': await sign({ topics: ['#'] }, key, 'HS256'),
    'with something else for patterns': await tokenFor({ topics: 'news.#' }),
    nonsense: 'x',
  }
  for (const [what, token] of Object.entries(wrong)) {
    const client = new TopicClient(plenum, { path: `/ws/topics?token=${token}`, protocol: 'plenum.v1' })
    assert.equal(await client.ended(), 4520, what)
    const events = new EventReader(plenum.url('/topics/events?topic=news.a'), {
      authorization: `Bearer ${token}`,
    })
    assert.equal((await events.ended()).status, 401, what)
    assert.equal((await publish({ topic: 'news.a', body: 1 }, token)).status, 401, what)
  }
  const unknown = await new EventReader(plenum.url('/topics/events?topic=team.a')).ended()
  assert.equal(unknown.status, 403)
  const stranger = await TopicClient.v1(plenum)
  await stranger.ask({ type: 'subscribe', topics: ['team.a'] })
  assert.equal(await stranger.ended(), 4520)
})

test('an application can publish what its token and the server allow, and receives the outcome', async () => {
  for (const [status, body, token] of [
    [200, { topic: 'team.a', body: null }, member],
    [401, { topic: 'team.a', body: 1 }, null],
    [403, { topic: 'team.a.b', body: 1 }, member],
    [403, { topic: 'other', body: 1 }, member],
    [400, { topic: 'team.*', body: 1 }, member],
    [400, { topic: 'team.a' }, member],
    [400, 'x', member],
    [413, { topic: 'team.a', body: 'x'.repeat(70_000) }, member],
  ] as const) {
    const answer = await publish(body, token)
    assert.equal(answer.status, status, await answer.text())
  }
  const away = await startPlenum({
    database: 'none',
    ready: false,
    flags: ['-topic', `nats://127.0.0.1:${await freePort()}`, '-topic-jwtkey', key, '-topic-publish', '#'],
  })
  try {
    await away.logged(({ event }) => event === 'topicSourceDown')
    const answer = await fetch(away.url('/topics/publish'), {
      method: 'POST',
      headers: { authorization: `Bearer ${member}` },
      body: '{"topic":"team.a","body":1}',
    })
    assert.equal(answer.status, 503, await answer.text())
    assert.equal((await away.get('/topics/health')).status, 503)
  } finally {
    await away.kill()
  }
})

test('browsers publish what their token allows; no token reaches the log', async () => {
  const [writer, stranger] = [await join(member), await TopicClient.v1(plenum)]
  assert.equal((await writer.ask({ type: 'publish', topic: 'team.a', body: 1 })).type, 'ack')
  for (const [client, topic] of [
    [writer, 'team.a.b'],
    [stranger, 'news.a'],
  ] as const)
    assert.match((await client.ask({ type: 'publish', topic, body: 1 })).msg ?? '', /may not publish/)
  for (const client of [writer, stranger]) client.leave()
  await until('requests are logged', () => plenum.logs.some(({ path }) => path === '/topics/events'))
  const [, claims = 'nothing'] = member.split('.')
  assert.ok(!plenum.stderr.join().includes(claims))
})
