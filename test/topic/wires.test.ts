import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { WebSocket } from 'ws'
import { clientFrame, opcodes, openRawWebSocket } from '../support/raw-connection.ts'
import { startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'

const plenum = await startPlenum({
  database: 'none',
  flags: ['-topic', 'local:', '-topic-publish', '#', '-rate', '20', '-ping', '2'],
})
const publisher = await TopicClient.old(plenum)
after(() => plenum.kill())

let last = 0

/** Publishes to each of these topics, and returns the bodies sent. Each test uses its own topic prefix. */
function publish(...topics: string[]): number[] {
  return topics.map((topic) => {
    publisher.say(topic, ++last)
    return last
  })
}

/** Publishes a marker, and waits until these clients have received everything up to it. */
async function settle(...clients: TopicClient[]): Promise<void> {
  const [mark] = publish('mark')
  for (const client of clients) await client.hears(mark)
}

suite("Moksha's protocol", () => {
  test('a client gets each message whose topic starts with one of its patterns once, and nothing else', async () => {
    const cases: [patterns: string[], places: number[]][] = [
      [['*'], [0, 1, 2, 3]],
      [[''], [0, 1, 2, 3]],
      [['one.a.*'], [1]],
      [['one.a'], [0, 1, 2]],
      [
        ['one.a*', 'one.a', 'one.*', 'one.a'],
        [0, 1, 2, 3],
      ],
      [['one.*.b'], [1]],
      [['other'], []],
    ]
    const clients = await Promise.all(cases.map(([patterns]) => TopicClient.old(plenum, ...patterns, 'mark')))
    const said = publish('one.a', 'one.a.b', 'one.ab', 'one.c')
    await settle(...clients)
    for (const [index, [patterns, places]] of cases.entries())
      assert.deepEqual(
        clients[index]?.bodies.slice(0, -1),
        places.map((place) => said[place]),
        patterns.join(),
      )
    assert.equal(clients[1]?.texts[0], `{"topic":"one.a","body":${said[0]}}`)
    for (const client of clients) client.leave()
  })

  test('unsubscribed topics are no longer delivered, and malformed frames do no harm', async () => {
    const client = await TopicClient.old(plenum, 'two', 'mark')
    const nonsense = [
      '',
      'x',
      '[]',
      '1',
      'null',
      '{}',
      '{"topic":1}',
      '{"topic":"__topic_subscribe__","body":7}',
    ]
    for (const text of nonsense) client.ws.send(text)
    client.ws.send(Buffer.from('{"topic":"__topic_subscribe__","body":"three"}'))
    client.say('__topic_subscribe__', 'x'.repeat(600))
    client.say('__topic_subscribe__', 'two.b')
    client.say('__topic_unsubscribe__', 'two')
    await client.isHeard()
    const [, wanted] = publish('two.a', 'two.b', 'three')
    await settle(client)
    assert.deepEqual(client.bodies, [wanted, last])
    assert.equal(client.closeCode, null)
    client.leave()
  })

  test('the server handles what txWS could not: fragments, pings, header names in any case, foreign subprotocols', async () => {
    const headers = {
      Host: null,
      Connection: null,
      Upgrade: null,
      'Sec-WebSocket-Key': null,
      'Sec-WebSocket-Version': null,
      host: 'hub.example.org',
      connection: 'upgrade',
      upgrade: 'WebSocket',
      'sec-websocket-key': 'dGhlIHNhbXBsZSBub25jZQ==',
      'sec-websocket-version': '13',
      'sec-websocket-protocol': 'chat, superchat',
    }
    const raw = await openRawWebSocket(plenum.port, '/', { headers })
    const subscription = JSON.stringify({ topic: '__topic_subscribe__', body: `four.${'x'.repeat(200)}` })
    const [first, second] = [subscription.slice(0, 20), subscription.slice(20)]
    raw.connection.write(clientFrame(first, { fin: false }))
    raw.connection.write(clientFrame('between', { opcode: opcodes.ping }))
    raw.connection.write(clientFrame(second, { opcode: opcodes.continuation }))
    assert.ok(await raw.reachesServer())
    const [said] = publish(`four.${'x'.repeat(200)}`)
    assert.equal(await raw.firstText(), `{"topic":"four.${'x'.repeat(200)}","body":${said}}`)
    raw.connection.socket.destroy()
  })

  test('a silent client is pinged, and an endless frame is not read', async () => {
    const client = await TopicClient.old(plenum)
    let isPinged = false
    client.ws.once('ping', () => (isPinged = true))
    await until('it is pinged', () => isPinged)
    const raw = await openRawWebSocket(plenum.port, '/')
    raw.connection.write(clientFrame('', { announced: 2n ** 40n, lengthBytes: 8 }))
    await raw.untilEnded()
    client.leave()
  })

  test('a burst of 200 patterns is accepted, and further ones at that rate are ignored', async () => {
    const client = await TopicClient.old(plenum, 'mark')
    // Half of them are duplicates.
    for (let index = 0; index < 190; index++) client.say('__topic_subscribe__', `five.${index % 95}.`)
    await client.isHeard()
    for (let index = 0; index < 100; index++) client.say('__topic_subscribe__', `six.${index}`)
    await client.isHeard()
    const wanted = publish(...Array.from({ length: 95 }, (_, index) => `five.${index}.x`))
    publish('six.99')
    await settle(client)
    assert.deepEqual(client.bodies, [...wanted, last])
    client.leave()
  })
})

suite('plenum.v1', () => {
  test('a client is informed of the settings in force, of errors, and of its position', async () => {
    const client = await TopicClient.v1(plenum)
    const [welcome] = client.frames
    assert.equal(welcome?.type, 'welcome')
    assert.deepEqual(
      { ...welcome.data, now: 0, node: '', version: '', cursor: '' },
      {
        version: '',
        now: 0,
        node: '',
        cursor: '',
        ping: 2000,
        limits: { patterns: 100, burst: 200, perSecond: 20 },
        source: 'up',
        token: false,
      },
    )
    const topics = ['seven.*', 'seven..b', 'mark', 'seven.#']
    const { data } = await client.ask({ type: 'subscribe', topics, prefixes: ['sev*', 'seve'] })
    assert.deepEqual(
      { ...data, now: 0 },
      { id: '1', now: 0, topics: ['seven.*', 'mark', 'seven.#'], prefixes: ['seve'], replay: 'live' },
    )
    assert.equal(client.frames.filter(({ type }) => type === 'error').length, 2)
    const said = publish('seven.a', 'seven', 'eight')
    await settle(client)
    assert.deepEqual(client.bodies, [said[0], said[1], last])
    const left = await client.ask({ type: 'unsubscribe', topics: ['seven.*', 'seven.#'], prefixes: ['seve'] })
    assert.deepEqual(left.data?.topics, ['mark'])
    publish('seven.a')
    await settle(client)
    assert.equal(client.bodies.length, 4)
    await until('it is told how far it is', () => client.frames.some(({ type }) => type === 'tick'))
    client.leave()
  })

  test('invalid commands are refused with their id, and the next command works', async () => {
    const client = await TopicClient.v1(plenum)
    const wrong: [command: object, msg: RegExp][] = [
      [{}, /type/],
      [{ type: 'dance' }, /type/],
      [{ type: 'subscribe', topics: 'a' }, /topics/],
      [{ type: 'subscribe', topics: [1] }, /topics/],
      [{ type: 'subscribe', topics: Array(101).fill('a') }, /at most 100/],
      [{ type: 'subscribe', topics: ['a.#.b'] }, /"a\.#\.b"/],
      [{ type: 'subscribe', topics: ['a'], after: 7 }, /after/],
      [{ type: 'publish', topic: 'a.*', body: 1 }, /pattern/],
      [{ type: 'publish', topic: 'a' }, /body/],
      [{ type: 'token' }, /token/],
    ]
    for (const [command, msg] of wrong) {
      const answer = await client.ask(command)
      assert.equal(answer.type, 'error', JSON.stringify(command))
      assert.match(answer.msg ?? '', msg)
    }
    for (const text of ['x', '[]', '{"type":"publish","id":"a b"}']) client.ws.send(text)
    client.ws.send(Buffer.from([0xff]))
    const all = Array.from({ length: 100 }, (_, index) => `nine.${index}`)
    assert.equal((await client.ask({ type: 'subscribe', topics: all })).data?.topics?.length, 100)
    assert.match((await client.ask({ type: 'subscribe', topics: ['ten'] })).msg ?? '', /at most 100.*"ten"/)
    assert.equal((await client.ask({ type: 'publish', topic: 'nine.99', body: 'done' })).type, 'ack')
    await client.hears('done')
    client.leave()
  })

  test('a client that reconnects with a cursor gets the messages it missed once, before new ones', async () => {
    const client = await TopicClient.v1(plenum)
    await client.ask({ type: 'subscribe', topics: ['eleven.#'] })
    const [first] = publish('eleven')
    const { cursor } = await client.hears(first)
    client.leave()
    await client.ended()
    const missed = publish('eleven.a', 'twelve', 'eleven.b')
    await settle(await TopicClient.old(plenum, 'mark'))
    const back = await TopicClient.v1(plenum)
    const answer = back.ask({ type: 'subscribe', topics: ['eleven.#', 'mark'], after: cursor })
    const [fresh] = publish('eleven.c')
    assert.equal((await answer).data?.replay, 'exact')
    await back.hears(fresh)
    assert.deepEqual(
      back.messages.filter(({ topic }) => topic !== 'mark').map(({ body }) => body),
      [missed[0], missed[2], fresh],
    )
    const lost = await back.ask({ type: 'subscribe', topics: ['twelve'], after: 'n.gone.1-a.b' })
    assert.equal(lost.data?.replay, 'gap')
    back.leave()
  })

  test('commands beyond the burst limit are refused as retryable', async () => {
    const client = await TopicClient.v1(plenum)
    for (let count = 0; count < 250; count++) client.ws.send('{"type":"unsubscribe","id":"x"}')
    await until('it is refused', () => client.frames.some(({ again }) => again === true))
    assert.ok(client.frames.filter(({ type }) => type === 'ack').length >= 200)
    client.leave()
  })
})

test('a restart is signalled first by the health check, then by a close code, and to old clients by a plain disconnect', async () => {
  const other = await startPlenum({ database: 'none', flags: ['-topic', 'local:'] })
  const clients = [await TopicClient.old(other, '*'), await TopicClient.v1(other)]
  const health = async (): Promise<number> => (await other.get('/topics/health')).status
  assert.equal(await health(), 200)
  const stopped = other.stop()
  await until('the health check fails', async () => (await health()) === 503)
  assert.deepEqual(await Promise.all(clients.map((client) => client.ended())), [1006, 1012])
  assert.equal(await stopped, 0)
  assert.equal(clients[0]?.ws.readyState, WebSocket.CLOSED)
})
