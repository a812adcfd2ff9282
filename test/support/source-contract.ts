import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { freePort } from '../../demo/port.ts'
import type { Broker, SecureBroker } from './broker.ts'
import { isLong } from './long-form.ts'
import { type RemoteSource, SourceProcess } from './source-process.ts'
import { openTcpProxy } from './tcp-proxy.ts'
import { until } from './until.ts'

/** Minimal options for a broker connection whose settings do not matter to the test. */
export const plainOptions = {
  maxBodyBytes: 1,
  retained: 0,
  retainedBytes: 0,
  pingMs: 10_000,
  confirmMs: 10_000,
  ca: null,
  certificate: null,
  key: null,
  credentials: null,
  clock: Date.now,
}

/** A way of reading a broker, and its guarantees for missed messages. */
export type SourceKind = {
  name: string
  /** Returns the URL for reading one topic, as far as the broker can filter. `password` overrides the correct one. */
  url: (port: number, topic: string, password?: string) => string
  /** Whether the broker retains messages across a disconnect. If not, the source reports a gap. */
  retains: boolean
  /** Whether the broker holds messages for a paused source. If not, the source reports a gap. */
  waits: boolean
  /** Makes a stream that keeps about 200 messages. */
  shortStream?: (port: number) => Promise<ShortStream>
}

export type ShortStream = {
  topic: string
  /** The ways to read it. The first one also publishes. */
  urls: readonly [string, ...string[]]
  /** Resolves when the broker has removed the older messages, if it does not do so at once. */
  trimmed?: () => Promise<void>
}

/** The tests' shared fixture: a broker, and sources in another process. */
class Place<B extends Broker> {
  readonly broker: B
  readonly sources: SourceProcess
  #topics = 0

  constructor(broker: B, sources: SourceProcess) {
    this.broker = broker
    this.sources = sources
  }

  /** Returns a unique topic, because the tests run concurrently. */
  newTopic(): string {
    return `plenum.test${(this.#topics += 1)}`
  }

  async open(url: string, options = {}): Promise<RemoteSource> {
    const source = this.sources.open(url, options)
    await isUp(source)
    return source
  }
}

export const isUp = ({ told }: RemoteSource): Promise<void> =>
  until(
    'the source is up',
    () => told.findLast(({ type }) => /^(up|down)$/.test(type))?.type === 'up',
    20_000,
  )

export const hears = (source: RemoteSource, topic: string, last: string): Promise<void> =>
  until(`"${last.slice(0, 50)}" is heard on ${topic}`, () => source.bodies(topic).includes(last), 20_000)

/** Returns why a source cannot read. It must never have counted as up. */
export async function refusalOf(source: RemoteSource): Promise<string> {
  await until('it is down', () => source.of('down').length > 0, 20_000)
  await source.stop()
  assert.deepEqual(source.of('up'), [])
  return source.of('down')[0]?.reason ?? ''
}

/** Options for sources that should detect a dead broker quickly, but not mistake a busy one for dead. */
const impatient = { pingMs: 3000 }

const numbers = (length: number): string[] => Array.from({ length }, (_, n) => String(n))

/** Returns a source's connection events and its messages on one topic, in order. */
export const story = ({ told }: RemoteSource, topic: string): string[] =>
  told.flatMap((one) => {
    if (one.type === 'message') return one.topic === topic ? [one.body] : []
    return ['up', 'down', 'gap'].includes(one.type) ? [one.type] : []
  })

/** The contract tests for every source, against a real broker on either runtime. `more` adds broker-specific tests. */
export function sourceContract<B extends Broker>(
  name: string,
  { skip, start, kinds }: { skip: string | false; start: () => Promise<B>; kinds: SourceKind[] },
  more: (place: () => Place<B>) => void = () => undefined,
): void {
  let place: Place<B>
  suite(`sources: ${name}`, { skip }, () => {
    before(async () => {
      const broker = await start()
      place = new Place(broker, await SourceProcess.start())
    })
    after(async () => {
      await place.sources.kill()
      await place.broker.stop()
    })
    suite('while the broker runs', { concurrency: true }, () => {
      for (const kind of kinds) suite(kind.name, { concurrency: true }, () => playOne(kind, () => place))
      more(() => place)
    })
    // These run one at a time, because they keep the cores busy.
    if (isLong)
      for (const kind of kinds)
        test(`${kind.name}: none of 100,000 messages is lost`, async () =>
          playFlood(await toolsOf(kind, place)))
    test('sources reconnect after the broker is killed and restarted', (t) => playRestart(kinds, place, t))
  })
}

function playOne(kind: SourceKind, place: () => Place<Broker>): void {
  const { retains, waits, url } = kind
  const play = (title: string, body: (tools: Tools, t: TestContext) => Promise<void>): void =>
    void test(title, async (t) => body(await toolsOf(kind, place()), t))

  play('messages arrive in bus order, byte for byte, and are confirmed', playOrder)

  play('a running broker is reached at the first attempt', async ({ topic }) => {
    const source = place().sources.open(url(place().broker.port, topic))
    await isUp(source)
    await source.stop()
    assert.deepEqual(source.of('down'), [])
  })

  play('a broker that is down at startup is retried', async ({ topic, publish }, t) => {
    const { broker, sources } = place()
    const port = await freePort()
    const source = sources.open(url(port, topic))
    await until('it is down', () => source.of('down').length > 0)
    const [down] = source.of('down')
    assert.match(down?.reason ?? '', /refused/i)
    assert.deepEqual(down?.connections, { up: 0, wanted: 1 })
    const refusal = { text: 'the message bus cannot be reached', again: true }
    assert.deepEqual(await source.publish([topic, 'lost']), refusal)
    const proxy = await openTcpProxy(broker.port, port)
    t.after(() => proxy.close())
    await isUp(source)
    await publish('heard')
    await hears(source, topic, 'heard')
    assert.deepEqual(story(source, topic), ['down', 'up', 'heard'])
    await source.stop()
  })

  const missed = retains ? 'arrive' : 'are reported as a gap'
  for (const [how, lose] of [
    ['cut', 'cut'],
    ['half-open', 'swallow'],
  ] as const)
    play(`a ${how} connection is reopened; missed messages ${missed}`, async (tools, t) => {
      const { topic, open, publish } = tools
      const proxy = await openTcpProxy(place().broker.port)
      t.after(() => proxy.close())
      const source = await open(proxy.port, how === 'cut' ? {} : impatient)
      await publish('before')
      await hears(source, topic, 'before')
      proxy[lose]()
      await publish('meanwhile')
      await until('the loss is told', () => source.of('down').length > 0, 20_000)
      await isUp(source)
      await publish('after')
      await hears(source, topic, 'after')
      const rest = retains ? ['up', 'meanwhile', 'after'] : ['gap', 'up', 'after']
      assert.deepEqual(story(source, topic), ['up', 'before', 'down', ...rest])
      await source.stop()
    })

  play(`a paused source gets nothing, then ${waits ? 'every message' : 'reports a gap'}`, async (tools) => {
    const { topic, open, publish } = tools
    const source = await open()
    await publish('before')
    await hears(source, topic, 'before')
    source.pause()
    source.pause()
    const bodies = numbers(1500)
    await publish(...bodies)
    assert.deepEqual(source.bodies(topic), ['before'])
    source.resume()
    source.resume()
    if (!waits) await until('a gap is told', () => source.of('gap').length > 0)
    await publish('after')
    await hears(source, topic, 'after')
    if (waits) assert.deepEqual(story(source, topic), ['up', 'before', ...bodies, 'after'])
    else assert.equal(source.of('gap').length, 1)
  })

  play('a wrong password gives a readable error that omits the password', async ({ topic }) => {
    const source = place().sources.open(url(place().broker.port, topic, 'not/this one'))
    await until('it is down', () => source.of('down').length > 0, 20_000)
    assert.equal(source.of('down')[0]?.reason, 'the message bus refuses the user or the password')
    assert.doesNotMatch(JSON.stringify(source.told), /this/)
    await source.stop()
  })

  play('an oversized message is dropped and counted; the next one arrives', async (tools) => {
    const { topic, open, publish } = tools
    const source = await open(undefined, { maxBodyBytes: 100 })
    const fits = 'y'.repeat(100)
    await publish('x'.repeat(101), fits)
    await hears(source, topic, fits)
    assert.deepEqual(source.bodies(topic), [fits])
    assert.ok(source.of('dropped').some(({ fault, count }) => fault === 'large' && count === 1))
  })

  play('a stopped source reports nothing', async ({ topic, open, publish }) => {
    const [source, other] = [await open(), await open()]
    await source.stop()
    const { length } = source.told
    await publish('late')
    await hears(other, topic, 'late')
    assert.equal(source.told.length, length)
  })

  if (retains)
    play('another process reads the retained messages at the same positions', async (tools) => {
      const { topic, open, publish } = tools
      const first = await open()
      const doomed = await SourceProcess.start()
      const killed = doomed.open(url(place().broker.port, topic))
      try {
        await isUp(killed)
        const some = until('some is heard', () => killed.bodies(topic).length > 0, 20_000)
        await Promise.all([publish(...numbers(200)), some])
      } finally {
        await doomed.kill()
      }
      const next = await open(undefined, { retained: 100_000 })
      for (const source of [first, next]) await hears(source, topic, '199')
      const places = (source: RemoteSource): unknown[] => [
        source.of('up')[0]?.tag,
        source.of('message').flatMap((one) => (one.topic === topic ? [[one.sequence, one.body]] : [])),
      ]
      assert.deepEqual(next.bodies(topic), numbers(200))
      assert.deepEqual(places(next), places(first))
      assert.deepEqual(places(killed)[0], places(first)[0])
      const newest = next.of('message').findLast((one) => one.topic === topic)?.sequence ?? Infinity
      assert.ok((next.of('up')[0]?.end ?? 0) >= newest, 'all that was retained counts as backfill')
    })

  if (retains)
    play('the end of the retained messages is reported, even if the last one is unusable', async (tools) => {
      const { topic, open, publish } = tools
      await publish(...numbers(120), 'x'.repeat(101))
      const source = await open(undefined, { retained: 100_000, maxBodyBytes: 100 })
      await until('it has caught up', () => source.of('caughtUp').length > 0, 20_000)
      const end = source.told.findIndex(({ type }) => type === 'caughtUp')
      const before = source.told.slice(0, end).filter((one) => one.type === 'message' && one.topic === topic)
      assert.equal(before.length, 120)
      await source.stop()
    })

  const { shortStream } = kind
  if (shortStream)
    test('messages trimmed while a source pauses or lags are reported as a gap, in order', async (t) =>
      playTrimming(await shortStream(place().broker.port), place(), t))
}

async function playTrimming(
  { topic, urls, trimmed }: ShortStream,
  place: Place<Broker>,
  t: TestContext,
): Promise<void> {
  const other = await SourceProcess.start()
  t.after(() => other.kill())
  const lagging = urls.map((url) => other.open(url))
  const [publisher, paused] = await Promise.all([
    place.open(urls[0]),
    place.open(urls[0]),
    ...lagging.map(isUp),
  ])
  const sources = [paused, ...lagging]
  await publishAll(publisher, topic, ['0'])
  for (const source of sources) await hears(source, topic, '0')
  paused.pause()
  const thaw = other.freeze()
  await publishAll(publisher, topic, numbers(1000).slice(1))
  await trimmed?.()
  paused.resume()
  thaw()
  for (const source of sources) {
    await hears(source, topic, '999')
    const heard = source.bodies(topic).map(Number)
    assert.ok(heard.length < 1000, 'the broker has dropped some')
    const told = heard.flatMap((n, at) =>
      at === 0 || n === (heard[at - 1] ?? 0) + 1 ? [`${n}`] : ['gap', `${n}`],
    )
    assert.deepEqual(story(source, topic), ['up', ...told])
  }
  await Promise.all([publisher.stop(), paused.stop()])
}

export async function playOrder({ topic, open, publish }: Tools): Promise<void> {
  const source = await open()
  const bodies = [...numbers(300), '{"a":"ä🎉\\u0000"}', ' [1]\n', 'no JSON']
  await publish(...bodies)
  await hears(source, topic, 'no JSON')
  assert.deepEqual(story(source, topic), ['up', ...bodies])
  assert.deepEqual(source.of('up')[0]?.connections, { up: 1, wanted: 1 })
}

export async function playFlood({ topic, open, publish }: Tools): Promise<void> {
  const source = await open()
  const bodies = numbers(100_000)
  await publish(...bodies)
  await hears(source, topic, '99999')
  assert.deepEqual(story(source, topic), ['up', ...bodies])
  await source.stop()
}

/**
 * Reads and publishes the topic `secure` at a TLS URL, which works only if the broker's certificate authority is known.
 */
export async function playTls(place: Place<SecureBroker>, url: string): Promise<void> {
  const source = await place.open(url, { ca: await readFile(place.broker.ca, 'utf8') })
  await publishAll(source, 'secure', ['1'])
  await hears(source, 'secure', '1')
  const doubtful = place.sources.open(url)
  await until('it is refused', () => doubtful.of('down').length > 0, 20_000)
  assert.match(doubtful.of('down')[0]?.reason ?? '', /self.signed|certificate/i)
  await Promise.all([source.stop(), doubtful.stop()])
}

export type Tools = {
  topic: string
  open: (port?: number, options?: object) => Promise<RemoteSource>
  /** Resolves when the broker has confirmed them all. */
  publish: (...bodies: string[]) => Promise<void>
}

async function toolsOf({ url }: SourceKind, place: Place<Broker>): Promise<Tools> {
  const topic = place.newTopic()
  const open: Tools['open'] = (port = place.broker.port, options) => place.open(url(port, topic), options)
  const publisher = await open()
  return { topic, open, publish: (...bodies) => publishAll(publisher, topic, bodies) }
}

/** Publishes in batches, because slow confirmations time out. */
export async function publishAll(
  publisher: RemoteSource,
  topic: string,
  bodies: readonly string[],
): Promise<void> {
  for (let from = 0; from < bodies.length; from += 100) {
    const some = bodies.slice(from, from + 100)
    assert.equal(await publisher.publish(...some.map((body): [string, string] => [topic, body])), null)
  }
}

/**
 * All kinds share one restart, because some brokers start slowly. Sources are cut off first, so later messages survive
 * only on disk.
 */
async function playRestart(kinds: SourceKind[], place: Place<Broker>, t: TestContext): Promise<void> {
  const port = await freePort()
  let proxy = await openTcpProxy(place.broker.port, port)
  t.after(() => proxy.close())
  const missed = numbers(500)
  const all = kinds.map(async (kind) => {
    const tools = await toolsOf(kind, place)
    const source = await tools.open(port)
    await tools.publish('before')
    await hears(source, tools.topic, 'before')
    return { ...tools, kind, source }
  })
  const played = await Promise.all(all)
  await proxy.close()
  for (const { publish } of played) await publish(...missed)
  await place.broker.restart()
  proxy = await openTcpProxy(place.broker.port, port)
  for (const { kind, source, topic, open } of played) {
    await isUp(source)
    const publisher = await open()
    assert.equal(await publisher.publish([topic, 'after']), null)
    await hears(source, topic, 'after')
    const rest = kind.retains ? ['up', ...missed, 'after'] : ['gap', 'up', 'after']
    assert.deepEqual(story(source, topic), ['up', 'before', 'down', ...rest], kind.name)
    await source.stop()
  }
}
