// runner: deno
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { test } from 'node:test'
import { parseSourceUrl } from '../../src/topic/sources/open.ts'
import { hasMosquitto, startMosquitto } from '../support/mosquitto.ts'
import { EventReader } from '../support/event-reader.ts'
import { startPlenum } from '../support/server.ts'
import { hears, playTls, sourceContract, story } from '../support/source-contract.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'

const url = (port: number, filter: string, password = 'secret word'): string =>
  `mqtt://plenum:${encodeURIComponent(password)}@127.0.0.1:${port}?filter=${filter}`

/** Relays to the broker, but refuses MQTT 5 as a broker does that knows only 3.1.1. Returns the port. */
async function onlyOld(port, t) {
  const relay = createServer((near) => {
    near.on('error', () => {})
    near.once('data', (first) => {
      if (first[first.indexOf('MQTT') + 4] !== 4) return void near.end(Buffer.from([0x20, 2, 0, 1]))
      const far = connect(port, '127.0.0.1').on('error', () => near.destroy())
      far.write(first)
      near.pipe(far).pipe(near)
    })
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  t.after(() => void relay.close())
  return relay.address().port
}

test('a list of patterns, or a wildcard in the wrong place, is refused at the start', () => {
  for (const address of ['mqtt://h?filter=a/#,b/#', 'nats://h?subject=a.>,b.>', 'amqp://h?bind=a.#,b.#'])
    assert.throws(() => parseSourceUrl(address), /takes one pattern, not a list/)
  for (const filter of ['a/b,c+', 'a/#/b', 'a#', ''])
    assert.throws(() => parseSourceUrl(`mqtt://h?filter=${filter}`), /takes one filter of MQTT/)
  assert.equal(parseSourceUrl('mqtt://h?filter=a,b/+/#').parameters.get('filter'), 'a,b/+/#')
})

sourceContract(
  'MQTT',
  {
    skip: !hasMosquitto && 'no Mosquitto here',
    start: () =>
      startMosquitto({ settings: ['max_packet_size 20000'], acl: 'topic deny denied/#\ntopic readwrite #' }),
    kinds: [{ name: 'topics', url, retains: false, waits: false }],
  },
  (place) => {
    test('mqtts connects over TLS to a trusted broker', () =>
      playTls(place(), url(place().broker.tlsPort, 'secure').replace('mqtt:', 'mqtts:')))

    for (const level of ['5', '3.1.1'])
      test(`a publication that makes a broker of MQTT ${level} hang up is refused for good, and harms no other`, async (t) => {
        const { port } = place().broker
        const topic = `hangs/${level}`
        const source = await place().open(url(level === '5' ? port : await onlyOld(port, t), topic))
        const bad = [
          [`${topic}/\uffff`, '1'],
          [topic + '/'.repeat(211), '1'],
          [topic, 'x'.repeat(30_000)],
        ]
        const errors = await source.publishEach(
          ...bad.flatMap((one, n) => [[topic, `a${n}`], [topic, `b${n}`], one]),
          [topic, 'last'],
        )
        assert.deepEqual(
          errors.map((error) => error?.again ?? 'taken'),
          [...bad.flatMap(() => ['taken', 'taken', false]), 'taken'],
        )
        await hears(source, topic, 'last')
        assert.deepEqual(story(source, topic), ['up', 'a0', 'b0', 'a1', 'b1', 'a2', 'b2', 'last'])
        await source.stop()
      })

    test("a publication that the broker's access list denies is not called published", async () => {
      const source = await place().open(url(place().broker.port, 'granted'))
      const refusal = { text: 'the message bus does not let us publish there', again: false }
      assert.deepEqual(await source.publishEach(['denied/a', '1'], ['granted', '2']), [refusal, null])
    })

    test("MQTT's wildcards in a subscription are refused, and a text goes out as it comes in", async (t) => {
      const address = url(place().broker.port, 'home/#')
      const device = await place().open(address)
      const flags = ['-topic', address, '-topic-body', 'text', '-topic-publish', 'prefix:home/']
      const plenum = await startPlenum({ database: 'none', flags })
      t.after(() => plenum.kill())
      const client = await TopicClient.v1(plenum)
      for (const filter of ['home/#', 'home/+/temp']) {
        assert.match((await client.ask({ type: 'subscribe', topics: [filter] })).msg, /goes into prefixes/)
        const { status, body } = await plenum.get(`/topics/events?topic=${encodeURIComponent(filter)}`)
        assert.deepEqual([status, /goes into prefixes/.test(body)], [400, true])
      }
      const mixed = new EventReader(plenum.url('/topics/events?topic=home/%23&topic=home/lamp'))
      assert.deepEqual(JSON.parse((await mixed.tells('topics')).data).topics, ['home/lamp'])
      mixed.close()
      await client.ask({ type: 'subscribe', prefixes: ['home/'] })
      for (const body of [{ level: 3 }, 'ON']) await client.ask({ type: 'publish', topic: 'home/lamp', body })
      await hears(device, 'home/lamp', 'ON')
      assert.deepEqual(device.bodies(), ['{"level":3}', 'ON'])
      await client.hears('ON')
    })

    test('a topic with a wildcard is refused, without closing any connection', async () => {
      const source = await place().open(url(place().broker.port, 'a/+/c'))
      const refusal = { text: 'MQTT has no such topics', again: false }
      assert.deepEqual(await source.publish(['a/#', '1']), refusal)
      assert.deepEqual(await source.publish(['$CONTROL/dynamic-security/v1', '{}']), {
        text: 'the message bus has such topics for itself',
        again: false,
      })
      assert.equal(await source.publish(['a/b/c', '2']), null)
      await until('it is heard', () => source.bodies('a/b/c').includes('2'))
    })
  },
)
