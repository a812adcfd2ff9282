import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { createHmac } from 'node:crypto'
import { after, suite, test } from 'node:test'
import { promisify } from 'node:util'
import { runInNewContext } from 'node:vm'
import { hasProgram } from '../support/broker.ts'
import { launchChromium, noChromium } from '../support/browser.ts'
import { importModule } from '../support/modules.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { TopicClient } from '../support/topic-client.ts'
import { localized, printed, runPrinted } from '../support/topic-examples.ts'
import { until } from '../support/until.ts'
import { hasZmq, ZmqPeer } from '../support/zmq-peer.ts'

// The manual's examples run as they are printed; only addresses, cursors and times are those of the test.
// amqp.test.ts has the command for Fedora's broker.

/** A frame without the values that differ from run to run. */
const shapeOf = (text) =>
  JSON.parse(text, (name, value) =>
    ['version', 'now', 'node', 'cursor'].includes(name) ? typeof value : value,
  )

suite("the topic door's examples", { skip: !hasZmq && 'python3-zmq is not installed' }, async () => {
  const peer = new ZmqPeer()
  after(() => peer.stop())
  const [port] = await peer.open('bus', {
    kind: 'XPUB',
    options: { XPUB_VERBOSE: 1 },
    bind: ['tcp://127.0.0.1:*'],
  })
  const edit = () => peer.send('bus', 'org.example.wiki.edit', '{"page":"Home"}')

  async function startHub(t, env) {
    const hub = await runPrinted(t, printed.hub, { 'bus.example.org:9940': `127.0.0.1:${port}` }, env)
    // The publisher is also told when the last subscriber has left.
    await until('it has subscribed', async () => (await peer.receive('bus'))?.[0] === '\u0001')
    return hub
  }

  test('the hub speaks the printed frames of both websocket protocols', async (t) => {
    const { door } = await startHub(t)
    const [old, client] = [await TopicClient.old(door), await TopicClient.v1(door)]
    old.ws.send(printed.oldSubscribe)
    await old.isHeard()
    const { after: cursor } = JSON.parse(printed.subscribe)
    client.ws.send(localized(printed.subscribe, { [cursor]: client.frames[0].data.cursor }))
    await until('it is answered', () => client.texts.length === 2)
    await edit()
    await until('both have it', () => old.bodies.length + client.bodies.length === 2)
    assert.deepEqual(old.frames, [JSON.parse(printed.oldMessage)])
    assert.deepEqual(client.texts.map(shapeOf), [printed.welcome, printed.ack, printed.message].map(shapeOf))
  })

  test('the EventSource logs each message', { skip: noChromium }, async (t) => {
    const { plenum, door } = await startHub(t)
    const browser = await launchChromium()
    t.after(() => browser.close())
    const page = await browser.newPage()
    await page.goto(plenum.url('/topics/health'))
    await page.evaluate(`window.logged = []; console.log = (value) => logged.push(value)
      ${localized(printed.events, { 'https://bus.example.org:9939': door.url('') })}
      new Promise((resolve) => events.addEventListener('replay', () => resolve()))`)
    await edit()
    await until('it is logged', () => page.evaluate('logged.length > 0'))
    assert.deepEqual(await page.evaluate('logged'), [JSON.parse(printed.oldMessage)])
  })

  test('the module resumes at another node without repeats, and keeps new messages that are like earlier ones', async (t) => {
    const [one, other] = [await startHub(t), await startHub(t)]
    const proxy = await openTcpProxy(Number(new URL(one.door.url('')).port))
    t.after(() => proxy.close())
    const { connect } = await importModule('topics')
    const kept = []
    const topics = runInNewContext(`${printed.module.replace(/^import .*/, '')}; topics`, {
      connect: (options) => connect({ ...options, url: `ws://127.0.0.1:${proxy.port}/ws/topics` }),
      console: { log: (_, ...bodies) => kept.push(...bodies) },
    })
    t.after(() => topics.leave())
    const say = async (...bodies) => {
      for (const body of bodies) await peer.send('bus', 'org.example.wiki.door', JSON.stringify(body))
      await until('it has come', () => kept.at(-1) === bodies.at(-1))
    }
    await until('it is online', () => topics.state.phase === 'online')
    await say('open', 'shut')
    proxy.lead(Number(new URL(other.door.url('')).port))
    await until('it is away', () => topics.state.phase !== 'online')
    await until('it is back', () => topics.state.phase === 'online')
    await say('open', 'shut', 'open', 'locked')
    assert.deepEqual(kept, ['open', 'shut', 'open', 'shut', 'open', 'locked'])
  })

  test('a reader that resumes at a node younger than its last message misses nothing', async (t) => {
    const old = await startHub(t, { PLENUM_PING: '1' })
    const reader = await TopicClient.v1(old.door)
    await reader.ask({ type: 'subscribe', topics: ['quiet'] })
    await peer.send('bus', 'quiet', '0')
    await reader.hears(0)
    const young = await startHub(t)
    const ticks = () => reader.frames.filter(({ type }) => type === 'tick')
    // Ticks are at least a second apart, and the nodes must have listened together for two.
    const enough = ticks().length + 4
    await until('the bus has been quiet', () => ticks().length >= enough, 20_000)
    await old.plenum.kill()
    await peer.count('bus', 'quiet', 1, 5)
    await until('it has them', async () =>
      (await young.plenum.get('/metrics')).body.includes('plenum_topic_kept_messages 5'),
    )
    const again = await TopicClient.v1(young.door)
    const { data } = await again.ask({ type: 'subscribe', topics: ['quiet'], after: ticks().at(-1).cursor })
    await again.hears(5)
    assert.deepEqual([data.replay, ...again.bodies], ['overlap', 1, 2, 3, 4, 5])
  })
})

test(
  "haproxy's node takes the token and the curl command",
  { skip: !hasProgram('curl') && 'no curl here' },
  async (t) => {
    const key = 'a key that is long enough for HS256'
    const env = { PLENUM_TOPIC_JWTKEY: key, PLENUM_TOPIC_PUBLISH: '#' }
    const { door } = await runPrinted(t, printed.node, { URL: 'local:' }, env)
    const sign = (claims) => {
      const parts = [
        { alg: 'HS256', typ: 'JWT' },
        { ...claims, exp: Math.floor(Date.now() / 1000) + 3600 },
      ]
      const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')
      return `${text}.${createHmac('sha256', key).update(text).digest('base64url')}`
    }
    const TOKEN = sign(JSON.parse(printed.claims))
    const bearer = await TopicClient.v1(door, `/ws/topics?token=${TOKEN}`)
    const { data } = await bearer.ask({ type: 'subscribe', topics: ['#'] })
    assert.deepEqual([data.topics, data.prefixes], [['org.example.wiki.#'], ['org.example.ci']])
    const reader = await TopicClient.v1(door, `/ws/topics?token=${sign({ topics: ['#'] })}`)
    await reader.ask({ type: 'subscribe', topics: ['#'] })
    const command = localized(printed.curl, { 'https://bus.example.org:9939': door.url('') })
    for (const line of [command, command.replace('"Hello"', '9007199254740993')]) {
      const { stdout } = await promisify(execFile)('/bin/sh', ['-c', line], {
        env: { PATH: process.env.PATH, TOKEN },
      })
      assert.equal(stdout, 'published\n')
    }
    await until('both have come', () => reader.bodies.length === 2)
    assert.deepEqual(reader.bodies[0], { text: 'Hello' })
    assert.match(reader.texts.at(-1), /"body":\{"text":9007199254740993\}\}$/)
  },
)
