import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { EventReader } from '../support/event-reader.ts'
import { startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'

// Server-sent events, as a browser's EventSource reads them.

const flags = ['-topic', 'local:', '-topic-publish', '#', '-rate', '0', '-ping', '1']
const site = 'https://www.example.org'
const plenum = await startPlenum({ database: 'none', flags: [...flags, '-topic-origin', site] })
const publisher = await TopicClient.old(plenum)
after(() => plenum.kill())

const read = (query: string, headers: Record<string, string> = {}): EventReader =>
  new EventReader(plenum.url(`/topics/events?${query}`), headers)

test('one connection reads many patterns, and gets each message once, whatever line breaks it contains', async () => {
  const reader = read('topic=a.%23&topic=a.*&topic=b&prefix=a.x', { origin: site })
  assert.equal((await reader.tells('replay')).data, 'live')
  const first = (await reader.tells('replay')).id
  assert.equal(reader.status, 200)
  assert.equal(reader.headers['content-type'], 'text/event-stream; charset=utf-8')
  assert.equal(reader.headers['access-control-allow-origin'], site)
  assert.equal(reader.headers['transfer-encoding'], undefined)
  const [, retry] = /^retry: (\d+)\n/.exec(reader.text) ?? []
  assert.ok(Number(retry) >= 2000 && Number(retry) <= 8000, retry)
  assert.deepEqual(JSON.parse((await reader.tells('source')).data), { state: 'up' })
  assert.deepEqual(JSON.parse((await reader.tells('topics')).data), {
    topics: ['a.#', 'a.*', 'b'],
    prefixes: ['a.x'],
  })
  for (const [topic, body] of [
    ['a.x', 1],
    ['c', 2],
    ['b', { text: 'two\nlines' }],
    ['a', 'last'],
  ])
    publisher.say(topic, body)
  await reader.hears('last')
  assert.deepEqual(reader.messages, [
    { topic: 'a.x', body: 1 },
    { topic: 'b', body: { text: 'two\nlines' } },
    { topic: 'a', body: 'last' },
  ])
  const ids = reader.events.filter(({ event }) => event === '').map(({ id }) => id)
  assert.equal(new Set([first, ...ids]).size, 4)
  assert.match((await reader.tells('tick')).id, /^n\./)
  reader.close()
})

test('a browser that reconnects gets the messages it missed, and is notified of any loss', async () => {
  const reader = read('topic=back')
  const { id: beginning } = await reader.tells('replay')
  publisher.say('back', 1)
  await reader.hears(1)
  const id = reader.events.findLast(({ event }) => event === '')?.id ?? ''
  reader.close()
  for (const body of [2, 3]) publisher.say('back', body)
  await publisher.isHeard()
  // The browser's Last-Event-ID is newer than the page's original cursor.
  const back = read(`topic=back&after=${beginning}`, { 'last-event-id': id })
  await back.hears(3)
  assert.equal((await back.tells('replay')).data, 'exact')
  assert.deepEqual(back.bodies, [2, 3])
  const page = read(`topic=back&after=${beginning}`)
  await page.hears(3)
  assert.deepEqual(page.bodies, [1, 2, 3])
  for (const unknown of ['n.gone.1-a.b', 'nonsense']) {
    const lost = read('topic=back', { 'last-event-id': unknown })
    assert.equal((await lost.tells('replay')).data, 'gap')
    lost.close()
  }
  for (const each of [back, page]) each.close()
})

test('only permanent failures are refused with an HTTP status', async () => {
  for (const [query, headers, status] of [
    ['', {}, 400],
    ['topic=a.%23.b', {}, 400],
    [Array(101).fill('topic=a').join('&'), {}, 400],
    ['topic=a', { origin: 'https://other.example.org' }, 403],
  ] as const) {
    const refused = await read(query, headers).ended()
    assert.equal(refused.status, status, refused.text)
  }
  const full = await startPlenum({ database: 'none', flags: [...flags, '-maxconnections', '1'] })
  try {
    const only = new EventReader(full.url('/topics/events?topic=a'))
    await only.tells('replay')
    const next = await new EventReader(full.url('/topics/events?topic=a')).ended()
    assert.equal(next.status, 200)
    const [, retry] = /^retry: (\d+)\n\n$/.exec(next.text) ?? []
    assert.ok(Number(retry) >= 5000 && Number(retry) <= 15_000, next.text)
    assert.equal((await full.get('/topics/health')).status, 503)
    only.close()
    await until('there is room again', async () => (await full.get('/topics/health')).status === 200)
  } finally {
    await full.kill()
  }
})

test("another site's page can ask whether it may read", async () => {
  const answer = await fetch(plenum.url('/topics/events'), { method: 'OPTIONS', headers: { origin: site } })
  assert.equal(answer.status, 204)
  assert.equal(answer.headers.get('access-control-allow-origin'), site)
  assert.match(answer.headers.get('access-control-allow-headers') ?? '', /last-event-id/)
})

test('a page of a listed origin may send its cookies', async () => {
  for (const method of ['OPTIONS', 'HEAD']) {
    const { headers } = await fetch(plenum.url('/topics/events?topic=a'), {
      method,
      headers: { origin: site },
    })
    assert.equal(headers.get('access-control-allow-credentials'), 'true')
  }
})

test('a published body reaches the readers as it was written', async () => {
  const reader = read('topic=exact')
  await reader.tells('replay')
  const body = '{"id": 9007199254740993,"e":1e400,"price":1.10}'
  const current = await TopicClient.v1(plenum)
  publisher.ws.send(`{"body":${body},"topic":"exact"}`)
  current.ws.send(`{"type":"publish","topic":"exact","body":${body}}`)
  await until('both have come', () => reader.bodies.length === 2)
  for (const { event, data } of reader.events)
    if (event === '') assert.equal(data, `{"topic":"exact","body":${body}}`)
  reader.close()
})
