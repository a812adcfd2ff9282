// runner: deno
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { hasRedis, orderRedis as order, startRedis } from '../support/redis-server.ts'
import { startPlenum } from '../support/server.ts'
import { hears, playTls, refusalOf, sourceContract } from '../support/source-contract.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'

const url = (port: number, rest: string, password = 'secret word'): string =>
  `redis://:${encodeURIComponent(password)}@127.0.0.1:${port}?${rest}`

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

    test('ids that a publisher chooses lose no entry, and their cursors hold on every node', async (t) => {
      const { port } = place().broker
      const most = 2n ** 64n - 1n
      const ids = [
        ...['0-1', '0-5000', '1-0', `1-${most}`, '2-0', '3-0'],
        ...Array.from({ length: 6 }, (_, n) => `1798286131004000-${n}`),
        ...[`${most}-0`, `${most}-${most - 1n}`],
      ]
      const add = (some) =>
        order(
          port,
          some.map((id) => ['XADD', 'chosen', id, 'topic', 'a', 'body', `"${id}"`]),
        )
      const serve = async () => {
        const plenum = await startPlenum({ database: 'none', flags: ['-topic', url(port, 'stream=chosen')] })
        t.after(() => plenum.kill())
        return plenum
      }
      const subscribe = async (plenum, after) => {
        const client = await TopicClient.v1(plenum)
        const { data } = await client.ask({ type: 'subscribe', topics: ['#'], after })
        return { client, replay: data?.replay }
      }
      const first = await serve()
      const { client } = await subscribe(first)
      await add(ids)
      await client.hears(ids.at(-1))
      assert.deepEqual(client.bodies, ids)

      // The second node never sees the oldest entries, so it numbers the others differently.
      await order(port, [['XTRIM', 'chosen', 'MAXLEN', '7']])
      const second = await serve()
      const { client: live } = await subscribe(second)
      for (const [n, { cursor }] of client.messages.slice(0, -1).entries())
        for (const [plenum, oldest] of [
          [first, 0],
          [second, ids.length - 7],
        ] as const) {
          const again = await subscribe(plenum, cursor)
          await again.client.hears(ids.at(-1))
          assert.deepEqual(again.client.bodies, ids.slice(Math.max(n + 1, oldest)), cursor)
          assert.equal(again.replay, n < oldest ? 'gap' : 'exact', cursor)
        }
      await add([`${most}-${most}`])
      await live.hears(`${most}-${most}`)
      assert.equal(live.bodies.length, 1)
    })

    test('a stream that is made again with lower ids is read on, after a gap', async () => {
      const { port } = place().broker
      const add = (id) => ['XADD', 'again', id, 'topic', 'a', 'body', id]
      await order(port, [add('500-0')])
      const source = await place().open(url(port, 'stream=again'), { retained: 10, pingMs: 1000 })
      await until('the first is heard', () => source.bodies().includes('500-0'))
      await order(port, [['DEL', 'again'], add('1-0')])
      await until('the gap is told', () => source.of('gap').length > 0)
      await order(port, [add('2-0')])
      await until('the next is heard', () => source.bodies().includes('2-0'))
      const [before, after] = source.of('message').map(({ sequence }) => sequence)
      assert.ok(after > before)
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

    test('a user needs only the rights that are used, and a name alone is the password', async () => {
      const { port } = place().broker
      await order(port, [['ACL', 'SETUSER', 'channels', 'on', '>pw', '&*', '+@pubsub', '+ping']])
      for (const who of ['channels:pw', 'secret%20word']) {
        const source = await place().open(`redis://${who}@127.0.0.1:${port}/0?channel=rights`)
        assert.equal(await source.publish(['rights', who]), null)
        await hears(source, 'rights', who)
      }
      for (const who of ['', 'wrong@'])
        assert.equal(
          await refusalOf(place().sources.open(`redis://${who}127.0.0.1:${port}`)),
          'the message bus refuses the user or the password',
        )
    })

    test('a source that may not read its stream is down, with the refusal as its reason', async () => {
      const { port } = place().broker
      await order(port, [['ACL', 'SETUSER', 'partial', 'on', '>pw', '~*', '+@all', '-xread']])
      const source = place().sources.open(`redis://partial:pw@127.0.0.1:${port}?stream=log`)
      assert.match(await refusalOf(source), /^the message bus does not let us read there: NOPERM .*xread/)
    })

    test('after a failover, publications go to the new primary, or are refused if the URL lacks it', async (t) => {
      const settings = { masterauth: 'secret word', 'repl-diskless-sync-delay': '0' }
      const [old, next] = await Promise.all([startRedis(settings), startRedis(settings)])
      t.after(() => Promise.all([old.stop(), next.stop()]))
      const says = (broker, text) =>
        until(
          text,
          async () => String(await order(broker.port, [['INFO', 'replication']])).includes(text),
          20_000,
        )
      await order(next.port, [['REPLICAOF', '127.0.0.1', String(old.port)]])
      await says(old, 'state=online')
      const both = await place().open(url(old.port, 'channel=a').replace('?', `,127.0.0.1:${next.port}?`))
      const [one, there] = [
        await place().open(url(old.port, 'channel=a')),
        await place().open(url(next.port, 'channel=a')),
      ]
      for (const source of [both, one]) assert.equal(await source.publish(['a', 'before']), null)
      await order(old.port, [['FAILOVER']])
      await says(old, 'master_link_status:up')
      assert.equal(await both.publish(['a', '1'], ['a', '2'], ['a', '3']), null)
      assert.deepEqual(await one.publish(['a', 'lost']), {
        text: 'the message bus has no primary at the addresses in its URL',
        again: true,
      })
      for (const source of [there, both]) {
        await hears(source, 'a', '3')
        assert.deepEqual(source.bodies(), ['before', 'before', '1', '2', '3'])
      }
      await Promise.all([both, one, there].map((source) => source.stop()))
    })

    test('a stream on another node of a cluster is found if the URL lists that node, and else the reason says so', async (t) => {
      const start = async () => {
        const gossip = String(await freePort())
        return { gossip, ...(await startRedis({ 'cluster-enabled': 'yes', 'cluster-port': gossip })) }
      }
      const [empty, full] = await Promise.all([start(), start()])
      t.after(() => Promise.all([empty.stop(), full.stop()]))
      await order(full.port, [['CLUSTER', 'ADDSLOTSRANGE', '0', '16383']])
      await order(empty.port, [['CLUSTER', 'MEET', '127.0.0.1', String(full.port), full.gossip]])
      for (const { port } of [empty, full])
        await until(
          'the cluster stands',
          async () => /state:ok/.test(await order(port, [['CLUSTER', 'INFO']])),
          20_000,
        )
      const address = url(empty.port, 'stream=far')
      assert.match(await refusalOf(place().sources.open(address)), /the URL has to list every node/)
      const source = await place().open(address.replace('?', `,127.0.0.1:${full.port}?`))
      assert.equal(await source.publish(['a', '1']), null)
      await hears(source, 'a', '1')
      await source.stop()
    })

    test('with maxlen, publishing trims the stream', async () => {
      const { port } = place().broker
      const source = await place().open(url(port, 'stream=trimmed&maxlen=100'))
      assert.equal(await source.publish(...Array.from({ length: 300 }, () => ['a', '1'])), null)
      assert.deepEqual(await order(port, [['XLEN', 'trimmed']]), [100])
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
