// runner: deno
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { type AddressInfo, createConnection, createServer, type Socket } from 'node:net'
import { test, type TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { connect } from 'amqplib'
import { hasRabbit, startRabbit } from '../support/rabbitmq.ts'
import { startPlenum } from '../support/server.ts'
import { hears, type ShortStream, sourceContract, story } from '../support/source-contract.ts'
import { TopicClient } from '../support/topic-client.ts'
import { printed, runPrinted } from '../support/topic-examples.ts'
import { until } from '../support/until.ts'

const url = (port: number, password = 'secret word'): string =>
  `amqp://plenum:${encodeURIComponent(password)}@127.0.0.1:${port}`

async function shortStream(port: number): Promise<ShortStream> {
  const connection = await connect(url(port))
  const channel = await connection.createChannel()
  const limits = { 'x-max-length-bytes': 20_000, 'x-stream-max-segment-size-bytes': 5000 }
  await channel.assertQueue('short', { durable: true, arguments: { 'x-queue-type': 'stream', ...limits } })
  await channel.bindQueue('short', 'amq.topic', 'short')
  await connection.close()
  const oldest = async (): Promise<number> => {
    const connection = await connect(url(port))
    const channel = await connection.createChannel()
    await channel.prefetch(1)
    const body = await new Promise((resolve) => {
      const from = { arguments: { 'x-stream-offset': 'first' } }
      void channel.consume('short', (message) => resolve(message?.content.toString()), from)
    })
    await connection.close()
    return Number(body)
  }
  return {
    topic: 'short',
    urls: [`${url(port)}?stream=short`],
    trimmed: () => until('the stream is trimmed', async () => (await oldest()) > 600, 20_000),
  }
}

/** Accepts connections, opens one to the broker for each, and lets `forward` join the two. Returns the port. */
async function openRelay(
  port: number,
  t: TestContext,
  forward: (near: Socket, far: Socket) => void,
): Promise<number> {
  const relay = createServer((near) => {
    const far = createConnection(port, '127.0.0.1')
    for (const side of [near, far]) side.on('error', () => {})
    near.on('close', () => far.destroy())
    forward(near, far)
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  t.after(() => void relay.close())
  return (relay.address() as AddressInfo).port
}

/** Relays to the broker, but holds back all its output for `ms` from its first delivery. Returns the port. */
function stallAtDelivery(port: number, ms: number, t: TestContext): Promise<number> {
  /** The class and method of basic.deliver. */
  const deliver = Buffer.from([0, 60, 0, 60])
  return openRelay(port, t, (near, far) => {
    near.pipe(far)
    let stalled: Promise<void> | null = null
    far.on('data', (bytes: Buffer) => {
      const at = stalled ? 0 : bytes.indexOf(deliver)
      if (at < 0) return void near.write(bytes)
      near.write(bytes.subarray(0, at))
      void (stalled ??= wait(ms)).then(() => near.write(bytes.subarray(at)))
    })
  })
}

/**
 * Relays to the broker, but makes the first consumer of the offset `last` start at `next`. RabbitMQ sometimes does
 * this itself if a stream's first messages are written at that moment. Returns the port.
 */
function skipNewestOnce(port: number, t: TestContext): Promise<number> {
  const argument = Buffer.from('x-stream-offsetS\0\0\0\x04last')
  let isSkipped = false
  return openRelay(port, t, (near, far) => {
    far.pipe(near)
    near.on('data', (bytes: Buffer) => {
      const at = isSkipped ? -1 : bytes.indexOf(argument)
      if (at >= 0) bytes.write('next', at + argument.length - 4)
      isSkipped ||= at >= 0
      far.write(bytes)
    })
  })
}

sourceContract(
  'AMQP',
  {
    skip: !hasRabbit && 'no RabbitMQ here',
    start: () => startRabbit({ settings: 'max_message_size = 20000' }),
    kinds: [
      {
        name: 'a queue',
        url: (port, topic, password) => `${url(port, password)}?bind=${topic}`,
        retains: false,
        waits: true,
      },
      {
        name: 'a stream',
        url: (port, _topic, password) => `${url(port, password)}?stream=log`,
        retains: true,
        waits: true,
        shortStream,
      },
    ],
  },
  (place) => {
    test('a certificate authenticates without a password, and a Fedora message gets its envelope', async () => {
      const { sources, broker } = place()
      const read = (file: string): string => readFileSync(file, 'utf8')
      const { ca, cert, key } = broker.certificates
      const own = { certificate: read(cert), key: read(key) }
      const address = `amqps://fedora:@localhost:${broker.tlsPort}/%2Fpublic?queue=uuid`
      const source = await place().open(`${address}&bind=org.a`, { ca: read(ca), ...own })
      const connection = await connect(`${url(broker.port)}/%2Fpublic`)
      const channel = await connection.createConfirmChannel()
      const headers = { fedora_messaging_schema: 'base.message', 'sent-at': '2026-01-02T03:04:05+00:00' }
      channel.publish('amq.topic', 'org.a', Buffer.from('{"x":1}'), { headers, messageId: 'ab-cd' })
      await channel.waitForConfirms()
      await until('it is heard', () => source.of('message').length > 0)
      const [message] = source.of('message')
      assert.equal(message?.id, 'ab-cd')
      assert.deepEqual(JSON.parse(message?.body ?? ''), {
        username: 'amqp-bridge',
        i: 1,
        timestamp: 1767323045,
        msg_id: '2026-ab-cd',
        topic: 'org.a',
        msg: { x: 1 },
      })
      await connection.close()
      // Without the certificate authority the broker is not trusted.
      const doubtful = sources.open(address, own)
      await until('it is refused', () => doubtful.of('down').length > 0, 20_000)
      assert.match(doubtful.of('down')[0]?.reason ?? '', /self.signed/i)
      await doubtful.stop()
    })

    test("the manual's command for Fedora's broker delivers messages in fedmsg's envelope", async (t) => {
      const { tlsPort, port, certificates } = place().broker
      const { door } = await runPrinted(t, printed.fedora, {
        'rabbitmq.fedoraproject.org': `localhost:${tlsPort}`,
        '/etc/fedora-messaging/cacert.pem': certificates.ca,
        '/etc/fedora-messaging/fedora-cert.pem': certificates.cert,
        '/etc/fedora-messaging/fedora-key.pem': certificates.key,
      })
      const client = await TopicClient.old(door, '*')
      const connection = await connect(`${url(port)}/%2Fpublic_pubsub`)
      t.after(() => connection.close())
      const headers = { fedora_messaging_schema: 'base.message' }
      const channel = await connection.createChannel()
      channel.publish('amq.topic', 'org.a', Buffer.from('{"x":1}'), { headers })
      await until('it is heard', () => client.bodies.length > 0)
      assert.deepEqual(client.bodies[0].msg, { x: 1 })
    })

    test('a publication that the broker refuses is refused for good, and harms no other', async () => {
      const source = await place().open(`${url(place().broker.port)}/%2Fpublic?bind=mixed`)
      const errors = await source.publishEach(
        ['mixed', '1'],
        ['denied', '1'],
        ['mixed', '2'],
        ['mixed', 'x'.repeat(30_000)],
        ['mixed', '3'],
      )
      assert.deepEqual(errors, [
        null,
        { text: 'the message bus does not let us publish there', again: false },
        null,
        { text: 'the message is too large for the message bus', again: false },
        null,
      ])
      await hears(source, 'mixed', '3')
      assert.deepEqual(story(source, 'mixed'), ['up', '1', '2', '3'])
    })

    test('/readyz says that a deleted stream is missing', async (t) => {
      const { port } = place().broker
      const connection = await connect(url(port))
      t.after(() => connection.close())
      const channel = await connection.createChannel()
      await channel.assertQueue('doomed', { durable: true, arguments: { 'x-queue-type': 'stream' } })
      const plenum = await startPlenum({ database: 'none', flags: ['-topic', `${url(port)}?stream=doomed`] })
      t.after(() => plenum.kill())
      await channel.deleteQueue('doomed')
      const reason = "the message bus has no queue 'doomed'"
      await until(reason, async () => (await plenum.get('/readyz')).body.includes(reason), 20_000)
    })

    test('a stream that is deleted and recreated is read as a new stream', async (t) => {
      const { broker } = place()
      const connection = await connect(url(broker.port))
      t.after(() => connection.close())
      const channel = await connection.createConfirmChannel()
      const make = async (...bodies: string[]): Promise<void> => {
        await channel.assertQueue('again', { durable: true, arguments: { 'x-queue-type': 'stream' } })
        for (const body of bodies) channel.sendToQueue('again', Buffer.from(body))
        await channel.waitForConfirms()
      }
      await make('1', '2', '3')
      const source = await place().open(`${url(broker.port)}?stream=again`, { retained: 10 })
      await until('all is heard', () => source.bodies().length === 3)
      await channel.deleteQueue('again')
      await until('the loss is told', () => source.of('down').length > 0)
      await make('4', '5')
      await until('what is new is heard', () => source.bodies().length === 5, 20_000)
      assert.deepEqual(source.bodies(), ['1', '2', '3', '4', '5'])
      assert.deepEqual(
        source.of('message').map(({ sequence }) => sequence),
        [1, 2, 3, 1, 2],
      )
      const [before, after] = source.of('up')
      assert.ok(before && after && before.tag !== after.tag)
    })

    test('a stream is not mistaken for empty when its broker stalls', async (t) => {
      const { broker } = place()
      const connection = await connect(url(broker.port))
      t.after(() => connection.close())
      const channel = await connection.createConfirmChannel()
      await channel.assertQueue('stalls', { durable: true, arguments: { 'x-queue-type': 'stream' } })
      for (const body of ['1', '2', '3']) channel.sendToQueue('stalls', Buffer.from(body))
      await channel.waitForConfirms()
      const source = await place().open(`${url(await stallAtDelivery(broker.port, 2000, t))}?stream=stalls`)
      assert.equal(source.of('up')[0]?.end, 3)
      await source.stop()
    })

    test('messages that are written to an empty stream just as it is opened arrive without a further one', async (t) => {
      const { broker } = place()
      const connection = await connect(url(broker.port))
      t.after(() => connection.close())
      const channel = await connection.createConfirmChannel()
      await channel.assertQueue('races', { durable: true, arguments: { 'x-queue-type': 'stream' } })
      channel.sendToQueue('races', Buffer.from('1'))
      await channel.waitForConfirms()
      const source = await place().open(`${url(await skipNewestOnce(broker.port, t))}?stream=races`)
      assert.equal(source.of('up')[0]?.end, 0)
      await until('the message arrives', () => source.bodies().length > 0, 20_000)
      assert.deepEqual(source.bodies(), ['1'])
      await source.stop()
    })

    test('failures to read or publish are reported with a message', async () => {
      const { sources, broker } = place()
      const wrong = {
        '/none': 'the message bus has no such virtual host, or not for us',
        '?exchange=none': "the message bus has no exchange 'none' in vhost '/'",
        '?stream=none': "the message bus has no queue 'none' in vhost '/'",
      }
      for (const [rest, reason] of Object.entries(wrong)) {
        const source = sources.open(url(broker.port) + rest)
        await until('it is down', () => source.of('down').length > 0, 20_000)
        assert.equal(source.of('down')[0]?.reason, reason)
        await source.stop()
      }
      const source = await place().open(`${url(broker.port)}?exchange=none&stream=log`)
      const refusal = { text: 'the message bus has no such exchange', again: false }
      for (let times = 0; times < 2; times++) assert.deepEqual(await source.publish(['a', '1']), refusal)
      await source.stop()
    })
  },
)
