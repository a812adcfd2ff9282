import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readSourceUrl } from '../../src/edge/bus-url.ts'
import { RedisClient } from '../../src/topic/sources/redis-client.ts'
import { hasRedis, startRedis } from '../support/redis-server.ts'
import { startPlenum } from '../support/server.ts'
import { plainOptions, playTls, sourceContract } from '../support/source-contract.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'

const url = (port: number, rest: string, password = 'secret word'): string =>
  `redis://:${encodeURIComponent(password)}@127.0.0.1:${port}?${rest}`

/** Runs Redis commands in order. */
async function order(port: number, commands: readonly string[][]): Promise<void> {
  const form = { defaultPort: 6379, parameters: ['stream'] }
  const client = await RedisClient.open(
    { host: '127.0.0.1', port },
    readSourceUrl(url(port, 'stream=any'), { redis: form }),
    plainOptions,
    { message: () => undefined, ended: () => undefined },
  )
  await Promise.all(commands.map((command) => client.ask(...command)))
  client.close()
}

sourceContract(
  'Redis',
  {
    skip: !hasRedis && 'no Redis here',
    start: startRedis,
    kinds: [
      {
        name: 'channels',
        url: (port, topic, password) => url(port, `channel=${topic}`, password),
        retains: false,
        waits: false,
      },
      {
        name: 'a stream',
        url: (port, _topic, password) => url(port, 'stream=log', password),
        retains: true,
        waits: true,
        shortStream: async (port) => ({
          topic: 'a',
          urls: [url(port, 'stream=short')],
          trimmed: () => order(port, [['XTRIM', 'short', 'MAXLEN', '200']]),
        }),
      },
    ],
  },
  (place) => {
    test('a client that reconnects gets the stream messages it missed, even on a node that has just started', async (t) => {
      const flags = ['-topic', url(place().broker.port, 'stream=missed'), '-topic-publish', '#']
      const serve = async () => {
        const plenum = await startPlenum({ database: 'none', flags })
        t.after(() => plenum.kill())
        return plenum
      }
      const plenum = await serve()
      const client = await TopicClient.v1(plenum)
      await client.ask({ type: 'subscribe', topics: ['#'] })
      const publish = (body: number) => client.ask({ type: 'publish', topic: 'a', body })
      await publish(1)
      const { cursor: after } = await client.hears(1)
      await publish(2)
      for (const server of [plenum, await serve()]) {
        const again = await TopicClient.v1(server)
        const { data } = await again.ask({ type: 'subscribe', topics: ['#'], after })
        assert.equal(data?.replay, 'exact')
        await again.hears(2)
        assert.deepEqual(again.bodies, [2])
      }
    })

    test('the newest entries are read at startup, each with its own sequence number', async () => {
      const { port } = place().broker
      const now = Date.now()
      // Redis generates ids like these after its clock is set back.
      const ids = Array.from({ length: 250 }, (_, n) => `${now}-${2000 + n}`)
      const commands = [...ids, `${now + 1}-0`].map((id) => ['XADD', 'crowded', id, 'topic', 'a', 'body', id])
      await order(port, commands)
      for (const [options, count] of [
        [{ retained: 220 }, 220],
        [{ retained: 1000 }, 251],
        [{ retained: 1000, retainedBytes: 150 * (ids[0]?.length ?? 0) }, 0],
      ] as const) {
        const source = await place().open(url(port, 'stream=crowded'), options)
        await until('the last is heard', () => source.bodies().includes(`${now + 1}-0`))
        const places = source.of('message').map(({ sequence }) => sequence ?? 0)
        if (count > 0) assert.equal(places.length, count)
        else assert.ok(places.length > 100 && places.length < 200, `${places.length}`)
        for (const [n, place] of places.entries()) assert.ok(n === 0 || place > (places[n - 1] ?? 0))
      }
    })

    test('rediss connects over TLS to a trusted broker', () =>
      playTls(place(), url(place().broker.tlsPort, 'channel=secure').replace('redis:', 'rediss:')))

    test("nobody can publish to Redis's own channels", async () => {
      const source = await place().open(url(place().broker.port, 'channel=quiet'))
      for (const topic of ['__sentinel__:hello', '__keyspace@0__:a'])
        assert.deepEqual(await source.publish([topic, '1']), {
          text: 'the message bus has such topics for itself',
          again: false,
        })
    })
  },
)
