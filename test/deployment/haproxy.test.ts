import assert from 'node:assert/strict'
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { get } from 'node:https'
import { after, suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { text } from 'node:stream/consumers'
import { jetstreamManager } from '@nats-io/jetstream'
import { connect } from '@nats-io/transport-node'
import { launchChromium, noChromium } from '../support/browser.ts'
import { type Haproxy, noHaproxy, startHaproxy } from '../support/haproxy.ts'
import { hasNats, startNats } from '../support/nats-server.ts'
import { currentRuntime, type Plenum, startPlenum } from '../support/server.ts'
import { TopicReader } from '../support/topic-reader.ts'
import { until } from '../support/until.ts'

// Topic nodes behind the real haproxy and stunnel, configured by deploy/haproxy.cfg and deploy/stunnel.conf.

const skip =
  noHaproxy ||
  (!hasNats && 'there is no NATS here (package nats-server of Debian)') ||
  (currentRuntime() !== 'node' && 'what stands before the server is the same on both runtimes')

suite('topics behind haproxy', { skip }, async () => {
  const broker = await startNats()
  after(() => broker.stop())
  const connection = await connect({ port: broker.port, user: 'plenum', pass: 'secret word' })
  const { streams } = await jetstreamManager(connection)
  await streams.add({ name: 'log', subjects: ['test.>'] })
  await connection.close()
  const bus = `nats://plenum:secret%20word@127.0.0.1:${broker.port}?stream=log`

  const startNode = async (t: TestContext, listen?: string): Promise<Plenum> => {
    const node = await startPlenum({
      database: 'none',
      env: { PLENUM_TOPIC: bus },
      flags: ['-topic-publish', '#', '-behindproxy', '-ping', '1', '-rate', '0', '-loglevel', 'debug'],
      ...(listen === undefined ? {} : { listen }),
    })
    t.after(() => node.kill())
    return node
  }

  const open = async (
    t: TestContext,
    nodes: readonly string[],
    change?: (config: string) => string,
  ): Promise<Haproxy & { read: (topics: readonly string[], address?: string) => TopicReader }> => {
    const haproxy = await startHaproxy(nodes, change)
    const readers: TopicReader[] = []
    t.after(async () => {
      for (const reader of readers) reader.close()
      await haproxy.stop()
    })
    return {
      ...haproxy,
      read(topics, address = `wss://localhost:${haproxy.port}/`) {
        const reader = new TopicReader(address, topics, { ca: haproxy.certificate })
        readers.push(reader)
        return reader
      },
    }
  }

  test('when a node is killed under load, all clients reconnect to the other, and no message is lost or duplicated', async (t) => {
    const [one, other] = [await startNode(t), await startNode(t)]
    const haproxy = await open(t, [one.listen, other.listen])
    const readers = Array.from({ length: 40 }, () => haproxy.read(['test.load.#']))
    for (const reader of readers) await reader.joined()
    const nodes = new Set(readers.flatMap(({ nodes }) => nodes))
    assert.equal(nodes.size, 2)
    const publisher = new TopicReader(other.socketUrl('/'), ['none'])
    t.after(() => publisher.close())
    await publisher.joined()
    const count = 600
    for (let n = 0; n < count; n++) {
      if (n === count / 3) void one.kill()
      await publisher.publish(`test.load.${n % 7}`, n)
    }
    const all = Array.from({ length: count }, (_, n) => n)
    await until('all have all', () => readers.every(({ bodies }) => bodies.length >= count), 30_000).catch(
      () => undefined,
    )
    for (const { bodies, replays, nodes } of readers) {
      assert.deepEqual(bodies, all)
      assert.ok(replays.slice(1).every((replay) => replay === 'exact'))
      assert.equal(nodes.at(-1), publisher.nodes[0])
    }
  })

  test('a reload adds a third node without disconnecting anybody', async (t) => {
    const [one, other] = [await startNode(t), await startNode(t)]
    const haproxy = await open(t, [one.listen, other.listen])
    const readers = Array.from({ length: 6 }, () => haproxy.read(['test.reload']))
    for (const reader of readers) await reader.joined()
    const third = await startNode(t)
    await haproxy.reload([one.listen, other.listen, third.listen])
    const publisher = new TopicReader(third.socketUrl('/'), ['none'])
    t.after(() => publisher.close())
    await publisher.joined()
    const newcomers = Array.from({ length: 6 }, () => haproxy.read(['test.reload']))
    for (const reader of newcomers) await reader.joined()
    assert.ok(newcomers.some(({ nodes }) => nodes[0] === publisher.nodes[0]))
    await publisher.publish('test.reload', 'done')
    await until('all hear it', () => [...readers, ...newcomers].every(({ bodies }) => bodies[0] === 'done'))
    for (const { nodes } of readers) assert.equal(nodes.length, 1)
  })

  test("the server sees a client's real address, also through stunnel, and trusts no other", async (t) => {
    const node = await startNode(t)
    const haproxy = await open(t, [node.listen])
    for (const [port, localAddress] of [
      [haproxy.port, '127.0.0.2'],
      [haproxy.stunnelPort, '127.0.0.3'],
    ] as const) {
      const response = await ask({ ...haproxy, port }, '/topics/health', { localAddress })
      response.resume()
      await node.logged(({ event, address }) => event === 'request' && address === localAddress)
    }
    assert.ok(!node.stderr.join().includes('203.0.113.9'))
  })

  test('an idle connection stays open, both as a websocket and as an event stream', async (t) => {
    const node = await startNode(t)
    // This server sends something at least every two seconds.
    const seconds = 10
    const haproxy = await open(t, [node.listen], (config) => config.replaceAll('75s', `${seconds}s`))
    const reader = await haproxy.read(['test.quiet']).joined()
    const events = await ask(haproxy, '/topics/events?topic=quiet')
    t.after(() => events.destroy())
    let said = ''
    events.on('data', (data: Buffer) => (said += data.toString()))
    // Ticks arrive at least a second apart.
    const ticks = (): number => said.split('event: tick').length - 1
    await until(
      'it has been quiet for longer than haproxy waits',
      () => events.closed || ticks() > seconds + 1,
      6000 * seconds,
    )
    assert.equal(events.closed, false)
    assert.deepEqual(reader.replays, ['live'])
  })

  test(
    'a page opens its websocket over HTTP/2, and its event stream reconnects once a node is available again',
    { skip: noChromium },
    async (t) => {
      const node = await startNode(t)
      const haproxy = await open(t, [node.listen], (config) =>
        config
          .replace('15000', '300')
          .replace('tarpit 5s', 'tarpit 300ms')
          .replace('inter 2s', 'inter 200ms'),
      )
      const browser = await launchChromium()
      t.after(() => browser.close())
      const page = await browser.newPage({ ignoreHTTPSErrors: true })
      await page.goto(`https://localhost:${haproxy.port}/topics#topic=test.away`)
      await page.getByText('Connected').waitFor()
      await page.evaluate(`
        window.heard = []
        const events = new EventSource('/topics/events?topic=test.away')
        events.onmessage = ({ data }) => heard.push(JSON.parse(data).body)
        events.addEventListener('replay', ({ data }) => heard.push(data))`)
      const heard = (): Promise<unknown[]> => page.evaluate('heard')
      await until('events have begun', async () => (await heard()).length === 1)
      await node.kill()
      await until('nobody is there', async () => {
        const answer = await ask(haproxy, '/topics/events')
        return answer.statusCode === 200 && (await text(answer)) === 'retry: 300\n\n'
      })
      const origin = 'https://www.example.org'
      const { headers } = (await ask(haproxy, '/topics/events', { headers: { origin } })).resume()
      assert.equal(headers['access-control-allow-origin'], origin)
      assert.equal(headers['access-control-allow-credentials'], 'true')
      assert.equal((await ask(haproxy, '/topics')).statusCode, 503)
      const again = await startNode(t, node.listen)
      const publisher = await new TopicReader(again.socketUrl('/'), ['none']).joined()
      t.after(() => publisher.close())
      await publisher.publish('test.away', 'back')
      await until('events go on', async () => (await heard()).join() === 'live,exact,back', 20_000)
      await page.locator('.summary', { hasText: 'back' }).waitFor()
      await page.close()
      await until('haproxy has told of the websocket', () => / GET \/ws\/topics HTTP\/2/.test(haproxy.log()))
    },
  )
})

/** Sends a request that claims to have been forwarded. */
async function ask(
  { port, certificate }: Pick<Haproxy, 'port' | 'certificate'>,
  path: string,
  options: { localAddress?: string; headers?: Record<string, string> } = {},
): Promise<IncomingMessage> {
  const request = get({
    ...{ host: '127.0.0.1', servername: 'localhost', port, path, ca: certificate, agent: false },
    headers: { 'x-forwarded-for': '203.0.113.9' },
    ...options,
  })
  const [response] = (await once(request, 'response')) as [IncomingMessage]
  return response
}
