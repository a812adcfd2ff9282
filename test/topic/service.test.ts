import assert from 'node:assert/strict'
import { after, before, suite, test, type TestContext } from 'node:test'
import { setImmediate as turn } from 'node:timers/promises'
import { jetstream, jetstreamManager } from '@nats-io/jetstream'
import { connect, type NatsConnection } from '@nats-io/transport-node'
import { freePort } from '../../demo/port.ts'
import type { PlainNode } from '../../src/hub/door.ts'
import type { TopicConfig } from '../../src/topic/flags.ts'
import { TopicService } from '../../src/topic/service.ts'
import { parseSourceUrl } from '../../src/topic/sources/open.ts'
import type { Broker } from '../support/broker.ts'
import { hasNats, startNats } from '../support/nats-server.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { Client, settled, silent } from '../support/topic-hub.ts'
import { until } from '../support/until.ts'

// The door runs in this process, on a clock that the tests set, and reads a real stream.

const config: Omit<TopicConfig, 'source'> = {
  files: { ca: null, certificate: null, key: null, credentials: null },
  listen: null,
  origins: { type: 'any' },
  jwtKey: null,
  open: [],
  publishable: [],
  strict: false,
  strip: [],
  body: 'json',
  verify: null,
  keep: 100,
  memoryBytes: 64 * 2 ** 20,
  maxBodyBytes: 1024,
}

/** More than the broker sends for one request. */
const retained = 600

suite("the door's startup, health and shutdown", { skip: !hasNats && 'no nats-server here' }, () => {
  let broker: Broker
  let connection: NatsConnection
  before(async () => {
    broker = await startNats()
    connection = await connect({ port: broker.port, user: 'plenum', pass: 'secret word' })
  })
  after(async () => {
    await connection.close()
    await broker.stop()
  })

  const publish = (topic: string, body: number) => jetstream(connection).publish(topic, String(body))

  async function fill(name: string): Promise<void> {
    const { streams } = await jetstreamManager(connection)
    await streams.add({ name, subjects: [`${name}.>`] })
    await Promise.all(Array.from({ length: retained }, (_, n) => publish(`${name}.a`, n)))
  }

  async function open(t: TestContext, port: number, query: string) {
    const time = { now: 0 }
    const node = { clock: () => time.now, log: () => undefined, metrics: silent, pingMs: 1e9 }
    const source = parseSourceUrl(`nats://plenum:secret%20word@127.0.0.1:${port}?${query}`)
    const service = await TopicService.open(node as unknown as PlainNode, { ...config, source })
    t.after(() => service.close())
    time.now = 1
    const isUp = (): boolean => service.topics.source.state === 'up'
    return { service, time, isUp }
  }

  test("a stream's retained messages are not delivered as new, even to readers that connected before the broker was up", async (t) => {
    await fill('late')
    const port = await freePort()
    const { service, time, isUp } = await open(t, port, 'stream=late')
    assert.deepEqual([service.isStarting, service.isWell], [true, false])
    time.now += 6000
    assert.deepEqual([service.isStarting, service.isWell], [false, false])
    const early = new Client(service.topics)
    await early.subscribe(['#'])
    const proxy = await openTcpProxy(broker.port, port)
    t.after(() => proxy.close())
    await until('it is up', isUp, 20_000)
    await publish('late.a', -1)
    await until('all is read', () => service.stats().ring.messages === retained + 1)
    await settled()
    assert.deepEqual(
      early.heard().map(({ body, data }) => body ?? data),
      [{ state: 'up', gap: true }, -1],
    )
    assert.deepEqual([service.isStarting, service.isWell], [false, true])
    assert.equal(service.stats().gaps, 0)
  })

  test('readers are held off until the end of the stream is read, also if its last message is filtered out', async (t) => {
    await fill('filtered')
    await publish('filtered.b', -1)
    const { service } = await open(t, broker.port, 'stream=filtered&subject=filtered.a')
    assert.deepEqual([service.isStarting, service.isWell], [true, false])
    assert.notEqual(service.trouble(), null)
    // The clock stands still, so no timeout can end the wait.
    await until('readers are let in', () => !service.isStarting, 20_000)
    assert.deepEqual(
      [service.stats().ring.messages, service.isWell, service.trouble()],
      [retained, true, null],
    )
  })

  test('on shutdown the health check fails while readers are still connected, then they are disconnected one by one', async (t) => {
    const { service, isUp } = await open(t, broker.port, 'subject=quiet')
    await until('it is up', isUp)
    const clients = [1, 2, 3].map(() => new Client(service.topics))
    const ends = (): unknown[] => clients.map(({ socket }) => socket.endedBy)
    const warned = service.forewarn()
    assert.equal(service.isWell, false)
    assert.equal(await Promise.race([warned, turn('still warning')]), 'still warning')
    assert.deepEqual(ends(), [undefined, undefined, undefined])
    const drained = service.drain()
    assert.deepEqual(ends(), [1012, undefined, undefined])
    await drained
    assert.deepEqual(ends(), [1012, 1012, 1012])
  })

  test('the health check fails after 30 s without the bus, and passes once the bus is back', async (t) => {
    const port = await freePort()
    let proxy = await openTcpProxy(broker.port, port)
    t.after(() => proxy.close())
    const { service, time, isUp } = await open(t, port, 'subject=quiet')
    await until('it is up', isUp)
    await proxy.close()
    await until('it is down', () => !isUp())
    time.now += 30_000
    assert.equal(service.isWell, true)
    time.now += 1
    assert.deepEqual([service.isStarting, service.isWell], [false, false])
    proxy = await openTcpProxy(broker.port, port)
    await until('it is up again', isUp, 20_000)
    assert.equal(service.isWell, true)
  })
})
