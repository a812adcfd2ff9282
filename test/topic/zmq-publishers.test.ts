import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server } from 'node:net'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, suite, test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import type { SourceOptions } from '../../src/topic/source.ts'
import { openSource, parseSourceUrl } from '../../src/topic/sources/open.ts'
import { scaledTimeout } from '../support/timeouts.ts'
import { until } from '../support/until.ts'
import { hasZmq, ZmqPeer } from '../support/zmq-peer.ts'

const options = {
  maxBodyBytes: 1000,
  retained: 0,
  retainedBytes: 0,
  ca: null,
  certificate: null,
  key: null,
  credentials: null,
  pingMs: 10_000,
  confirmMs: 10_000,
  clock: () => performance.now(),
}

suite('a ZeroMQ subscriber', { skip: hasZmq ? false : 'python3-zmq is not installed' }, () => {
  const peer = new ZmqPeer()
  const ends: (() => unknown)[] = [() => peer.stop()]
  after(async () => {
    for (const end of ends) await end()
  })

  /** Subscribes, and records what a hub would receive. */
  async function subscribe(url: string, others: Partial<SourceOptions> = {}) {
    const source = await openSource(parseSourceUrl(`zmq://${url}`), { ...options, ...others })
    const heard: string[] = []
    const told: string[] = []
    const troubles: string[] = []
    source.start({
      messages: (batch) => heard.push(...batch.map(({ topic, body }) => `${String(topic)} ${String(body)}`)),
      dropped: (fault, count) => told.push(`${fault} ${count}`),
      up: () => told.push('up'),
      down: (reason) => {
        told.push('down')
        troubles.push(reason)
      },
      gap: () => told.push('gap'),
      caughtUp: () => undefined,
      trouble: (endpoint, reason) => troubles.push(`${endpoint}: ${reason}`),
    })
    ends.unshift(() => source.stop())
    const hears = (...last: string[]) =>
      until(`it hears ${last.join(', ')}`, () => last.every((one, n) => heard.at(n - last.length) === one))
    const isUp = (count = 1) => until(`${count} connections stand`, () => source.connections().up === count)
    return { source, heard, told, troubles, hears, isUp }
  }

  /** Opens a publisher that tracks its subscribers, and returns its port. */
  async function publisher(
    name: string,
    socketOptions: Record<string, string | number> = {},
  ): Promise<number> {
    const [port = 0] = await peer.open(name, {
      kind: 'XPUB',
      options: { SNDHWM: 0, XPUB_VERBOSE: 1, ...socketOptions },
      bind: ['tcp://127.0.0.1:*'],
    })
    return port
  }

  test('the subscribed messages arrive complete and in order', async () => {
    const port = await publisher('plain')
    const all = await subscribe(`localhost:${port}`)
    const some = await subscribe(`127.0.0.1:${port}?prefix=a.`)
    const asked = [await peer.receive('plain'), await peer.receive('plain')]
    assert.deepEqual(new Set(asked.flat()), new Set(['\u0001', '\u0001a.']))
    await peer.count('plain', 'a.b', 1, 1000)
    await peer.send('plain', 'b', 'ä'.repeat(500))
    await peer.send('plain', 'a.c', 'x'.repeat(1001))
    await peer.send('plain', 'a.alone')
    await peer.send('plain', 'a.c', 'one', 'two')
    await peer.send('plain', 'a.d', '')
    await all.hears(`b ${'ä'.repeat(500)}`, 'a.d ')
    await some.hears('a.b 1000', 'a.d ')
    const counted = Array.from({ length: 1000 }, (_, n) => `a.b ${n + 1}`)
    assert.deepEqual(all.heard.slice(0, -2), counted)
    assert.deepEqual(some.heard.slice(0, -1), counted)
    const dropped = all.told.splice(1).map((told) => told.split(' '))
    assert.deepEqual(all.told, ['up'])
    const sum = (fault: string) =>
      dropped.reduce((sum, [name, count]) => sum + (name === fault ? Number(count) : 0), 0)
    assert.deepEqual([sum('large'), sum('parts')], [1, 2])
  })

  test('PLAIN: the right password is accepted, and a wrong one is reported as a problem', async () => {
    await peer.authenticate({ passwords: { fedora: 'p@ss' } })
    const port = await publisher('password', { PLAIN_SERVER: 1 })
    const right = await subscribe(`fedora:p%40ss@127.0.0.1:${port}`)
    await right.isUp()
    assert.equal((await peer.receive('password'))?.[0], '\u0001')
    await peer.send('password', 'a', '1')
    await right.hears('a 1')
    const [wrong, none] = [
      await subscribe(`fedora:pass@127.0.0.1:${port}`),
      await subscribe(`127.0.0.1:${port}`),
    ]
    for (const { told } of [wrong, none]) await until('it is down', () => told.includes('down'))
    assert.match(wrong.troubles.join(), /refuses the user or the password/)
    assert.match(
      none.troubles.join(),
      /asks for the mechanism "PLAIN", and is offered NULL|may ask for a password/,
    )
    assert.doesNotMatch(wrong.troubles.join(), /fedora|pass@/)
  })

  test('publishers can connect to the subscriber, with a password if it has one', async () => {
    const port = await freePort()
    const relay = await subscribe(`fedora:secret@?bind=127.0.0.1:${port}`)
    await relay.isUp()
    const connect = [`tcp://127.0.0.1:${port}`]
    const named = (password: string) => ({ PLAIN_USERNAME: 'fedora', PLAIN_PASSWORD: password })
    await peer.open('stranger', { kind: 'XPUB', options: named('guess'), connect })
    for (const name of ['first', 'second']) {
      await peer.open(name, { kind: 'XPUB', options: named('secret'), connect })
      assert.deepEqual(await peer.receive(name), ['\u0001'])
      await peer.send(name, 'from', name)
      await relay.hears(`from ${name}`)
    }
    assert.equal(await peer.receive('stranger', 1, 50), null)
    assert.match(
      relay.troubles.join(),
      /^127\.0\.0\.1:\d+: could not connect: 1, the last because a wrong user/,
    )
    // A publisher's clean close is not reported as a loss.
    await peer.close('first')
    await peer.send('second', 'from', 'the other')
    await relay.hears('from the other')
    assert.deepEqual(relay.told, ['up'])
    for (const name of ['second', 'stranger']) await peer.close(name)
  })

  test('CURVE: keys authenticate in either direction', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'plenum-zmq-'))
    ends.push(() => rm(folder, { recursive: true }))
    const [ours, theirs] = await peer.certificates(folder, ['ours', 'theirs', 'others'])
    const read = (name: string) => readFile(join(folder, name), 'utf8')
    await peer.authenticate({ keys: folder })
    const CURVE_SECRETKEY = theirs?.[1] ?? ''
    const port = await publisher('server', { CURVE_SERVER: 1, CURVE_SECRETKEY })
    const keys = { ca: await read('theirs.key'), credentials: await read('ours.key_secret') }
    const reader = await subscribe(`127.0.0.1:${port}`, keys)
    await reader.isUp()
    await peer.send('server', 'a', 'x'.repeat(200_000))
    await peer.count('server', 'a', 1, 1000)
    await reader.hears('a 999', 'a 1000')
    assert.equal(reader.heard.length, 1000)
    assert.deepEqual(reader.told, ['up', 'large 1'])

    const bind = await freePort()
    const relay = await subscribe(`?bind=127.0.0.1:${bind}`, keys)
    await relay.isUp()
    const options = { CURVE_SERVERKEY: ours?.[0] ?? '', CURVE_PUBLICKEY: theirs?.[0] ?? '', CURVE_SECRETKEY }
    await peer.open('client', { kind: 'XPUB', options, connect: [`tcp://127.0.0.1:${bind}`] })
    assert.deepEqual(await peer.receive('client'), ['\u0001'])
    await peer.send('client', 'b', '1')
    await relay.hears('b 1')

    const wrong = await subscribe(`127.0.0.1:${port}`, { ...keys, ca: await read('others.key') })
    await until('it is refused', () => wrong.told.includes('down'))
    assert.match(wrong.troubles.join(), /refuses our key, or has another one/)
  })

  test('a publisher that disconnects silent subscribers keeps this one', async () => {
    const limit = scaledTimeout(5000)
    const port = await publisher('pings', { HEARTBEAT_IVL: 40, HEARTBEAT_TIMEOUT: limit })
    let sent = ''
    const tap = createServer((near) => {
      const far = connect(port, '127.0.0.1')
      for (const side of [near, far]) side.on('error', () => {})
      near.on('data', (bytes) => (sent += bytes.toString('latin1')))
      near.pipe(far).pipe(near)
    }).listen(0, '127.0.0.1')
    ends.push(() => tap.close())
    await once(tap, 'listening')
    const { told, hears, isUp } = await subscribe(`127.0.0.1:${tap.address().port}`)
    await isUp()
    await peer.receive('pings')
    await until('it has answered three pings', () => sent.split('PONG').length > 3)
    await peer.send('pings', 'a', '1')
    await hears('a 1')
    assert.deepEqual(told, ['up'])
  })

  test('among a thousand endpoints, dead ones do not block the others', async () => {
    const mute: Server = createServer(() => {}).listen(0)
    ends.push(() => mute.close())
    await once(mute, 'listening')
    const { port: muted } = mute.address() as AddressInfo
    const bind = Array<string>(500).fill('tcp://127.0.0.1:*')
    const ports = await peer.open('many', { kind: 'XPUB', options: { XPUB_VERBOSE: 1 }, bind })
    const places = ports.flatMap((port, n) => [
      `127.0.0.1:${port}`,
      n % 2 === 0 ? `127.0.1.${n >> 1}:1` : `127.0.2.${n >> 1}:${muted}`,
    ])
    const { source, heard, told, isUp } = await subscribe(places.join())
    await isUp(500)
    assert.deepEqual(source.connections(), { up: 500, wanted: 1000 })
    await peer.receive('many', 500)
    await peer.send('many', 'a', '1')
    await until('all bring it', () => heard.length === 500)
    assert.deepEqual(told, ['up'])
    await source.stop()
  })

  test('a published message goes to the relay, and is confirmed once it has been read', async (t) => {
    const port = await publisher('out')
    const [relay = 0] = await peer.open('relay', {
      kind: 'SUB',
      options: { SUBSCRIBE: '' },
      bind: ['tcp://127.0.0.1:*'],
    })
    const { source, isUp } = await subscribe(`127.0.0.1:${port}?publish=127.0.0.1:${relay}`)
    await isUp()
    await Promise.all(['1', '2'].map(async (body) => source.publish?.('a.b', Buffer.from(body))))
    assert.deepEqual(
      [await peer.receive('relay'), await peer.receive('relay')],
      [
        ['a.b', '1'],
        ['a.b', '2'],
      ],
    )
    peer.signal('SIGSTOP')
    t.mock.timers.enable({ apis: ['setTimeout'] })
    try {
      const published = source.publish?.('a.b', Buffer.from('3'))
      t.mock.timers.tick(5000)
      await assert.rejects(async () => published, {
        message: 'the message bus has not confirmed',
        again: true,
      })
    } finally {
      t.mock.timers.reset()
      peer.signal('SIGCONT')
    }
    const reader = await subscribe(`127.0.0.1:${port}`)
    assert.equal(typeof reader.source.publish, 'undefined')
  })
})
