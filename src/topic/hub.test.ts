import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate as turn } from 'node:timers/promises'
import { casesOf, isQuick } from '../../test/support/long-form.ts'
import { Random } from '../../test/support/random.ts'
import { Client, open, patternOf, ScriptedSource, settled } from '../../test/support/topic-hub.ts'
import { until } from '../../test/support/until.ts'
import { matches, type Pattern } from './pattern.ts'
import type { SourceMessage } from './source.ts'

type Said = { topic: string; body: number }

/** A subscription that is active between two message indexes. */
type SubscribeRequest = { pattern: Pattern; from: number; to: number }

test('whatever readers subscribe to, and however they read, they get every message once', async () => {
  let cut = 0
  let gaps = 0
  let exact = 0
  for (let seed = 1; seed <= casesOf(15); seed++) {
    const random = new Random(seed)
    const isStream = random.chance(0.5)
    // Some rings are too small for slow readers.
    const maxBytes = random.pick([20_000, 1_000_000])
    const { hub, source } = open(isStream ? { tag: 's', end: 0 } : null, { keep: 5, maxBytes })
    const said: Said[] = []
    const patterns = ['#', 'a.#', 'a.*', '*.x', 'a.x', 'prefix:a.', 'b.>', 'b']
    type Session = {
      client: Client
      requests: SubscribeRequest[]
      hasGap: boolean
      hasRevoked: boolean
      got: Map<number, number>
      cursor: string | null
      at: number
    }
    const sessions: Session[] = []
    const begin = (): Session => {
      const session = {
        client: new Client(hub),
        requests: [],
        hasGap: false,
        hasRevoked: false,
        got: new Map(),
        cursor: null,
        at: 0,
      }
      sessions.push(session)
      return session
    }
    const read = (session: Session): void => {
      for (const { type, cursor, body } of session.client.heard()) {
        if (type !== 'message') continue
        assert.ok(!session.got.has(body), `seed ${seed}: ${body} came twice`)
        session.got.set(body, session.got.size)
        session.cursor = cursor
        session.at = body + 1
      }
    }
    const subscribe = (session: Session, after: { cursor: string; at: number } | null): void => {
      const pattern = patternOf(random.pick(patterns))
      hub.subscribe(session.client.reader, [pattern], after?.cursor ?? null, ({ replay }) => {
        if (replay === 'gap') gaps++
        if (replay === 'exact') exact++
        session.hasGap ||= replay === 'gap'
        session.requests.push({ pattern, from: after?.at ?? said.length, to: Infinity })
      })
    }
    for (let step = 0; step < 300; step++) {
      const session = random.chance(0.1) || sessions.length === 0 ? begin() : random.pick(sessions)
      const { client } = session
      const dice = random.fraction()
      if (dice < 0.5)
        for (let count = random.below(10); count > 0; count--) {
          const topic = random.pick(['a.x', 'a.y', 'a.x.z', 'b.x', 'b', 'c', 'c', 'c'])
          source.say(topic, String(said.length))
          said.push({ topic, body: said.length })
        }
      else if (dice < 0.6) subscribe(session, null)
      else if (dice < 0.7) {
        const known = sessions.filter(({ cursor }) => cursor !== null)
        // Messages received through a revoked pattern may arrive again.
        if (known.length === 0 || session.hasRevoked) continue
        const { cursor, at } = random.pick(known)
        subscribe(session, { cursor: cursor ?? '', at })
      } else if (dice < 0.75) {
        const pattern = patternOf(random.pick(patterns))
        session.hasRevoked = true
        hub.unsubscribe(client.reader, [pattern], () => {
          for (const requested of session.requests)
            if (requested.pattern.text === pattern.text && requested.pattern.end === pattern.end)
              requested.to = Math.min(requested.to, said.length)
        })
      } else if (dice < 0.8) client.socket.isSlow = true
      else if (dice < 0.9) client.socket.read()
      else await turn()
      if (random.chance(0.3)) read(session)
    }
    for (const { client } of sessions) client.socket.read()
    await settled()
    for (const session of sessions) {
      read(session)
      const { client, requests, got, hasGap } = session
      const wanted = said.filter(({ topic, body }) =>
        requests.some(({ pattern, from, to }) => body >= from && body < to && matches(pattern, topic)),
      )
      const expected = new Set(wanted.map(({ body }) => body))
      for (const body of got.keys()) assert.ok(expected.has(body), `seed ${seed}: ${body} was not asked for`)
      if (client.socket.endedBy !== undefined) cut++
      else if (!hasGap) assert.equal(got.size, expected.size, `seed ${seed}: something is missing`)
    }
  }
  if (isQuick) return
  assert.ok(cut > 0 && gaps > 0 && exact > 50, `${cut} cut, ${gaps} gaps, ${exact} exact`)
})

test('each reader gets its messages once and in order, and one that reconnects gets those it missed', async () => {
  const { hub, source } = open()
  const all = new Client(hub)
  const some = new Client(hub, 'old')
  await all.subscribe(['#', 'a.*'])
  await some.subscribe(['prefix:a'])
  for (const [index, topic] of ['a.b', 'b', 'a.c'].entries()) source.say(topic, String(index))
  await settled()
  const heard = all.heard()
  assert.deepEqual(
    heard.map(({ body }) => body),
    [0, 1, 2],
  )
  assert.deepEqual(some.socket.heard(), ['{"topic":"a.b","body":0}', '{"topic":"a.c","body":2}'])
  all.leave()
  source.say('a.d', '3')
  const again = new Client(hub)
  source.say('b', '4')
  const { replay } = await again.subscribe(['#'], heard[1]?.cursor)
  source.say('b', '5')
  await settled()
  assert.equal(replay, 'exact')
  assert.deepEqual(
    again.heard().map(({ body }) => body),
    [2, 3, 4, 5],
  )
})

test('a reader from another node gets the messages it lacks, and possibly the last seconds again', async () => {
  const one = open(null, { process: 'one' })
  const other = open(null, { process: 'other' })
  const message = (body: number, id: string | null = null): SourceMessage => ({
    topic: 'a',
    body: Buffer.from(String(body)),
    id,
    sequence: null,
  })
  const client = new Client(one.hub)
  await client.subscribe(['#'])
  one.source.bring([message(1, 'first'), message(2), message(3)])
  // The other node receives the two publishers' messages in the opposite order.
  other.source.bring([message(2), message(1, 'first'), message(4), message(3), message(5)])
  await settled()
  for (const [at, { cursor }] of client.heard().entries()) {
    const there = new Client(other.hub)
    const { replay } = await there.subscribe(['#'], cursor)
    await settled()
    const bodies = there.heard().map(({ body }) => body)
    // It is unknown what was published before these nodes began to listen.
    assert.equal(replay, 'gap')
    for (let body = at + 2; body <= 5; body++) assert.ok(bodies.includes(body), `${body} of ${bodies.join()}`)
  }
  const unknown = new Client(other.hub)
  assert.equal((await unknown.subscribe(['#'], 'nonsense')).replay, 'gap')
  other.source.say('a', '6')
  await settled()
  assert.deepEqual(
    unknown.heard().map(({ body }) => body),
    [6],
  )
})

test('stream positions are valid on every node and after a restart, even if they are ahead of the node', async () => {
  const first = open({ tag: 'orders', end: 0 })
  const client = new Client(first.hub)
  await client.subscribe(['#'])
  for (let body = 1; body <= 5; body++) first.source.say('a', String(body))
  await settled()
  const [, second, , , last] = client.heard()
  assert.equal(last?.cursor, 's.orders.5')
  // This node has read only the latest messages, and not yet all of those.
  const after = open({ tag: 'orders', end: 0 })
  const bring = (sequence: number): void =>
    after.source.bring([{ topic: 'a', body: Buffer.from(String(sequence)), id: null, sequence }])
  bring(3)
  bring(4)
  const behind = new Client(after.hub)
  const ahead = new Client(after.hub)
  const lost = new Client(after.hub)
  assert.equal((await behind.subscribe(['#'], second?.cursor)).replay, 'exact')
  assert.equal((await ahead.subscribe(['#'], last?.cursor)).replay, 'exact')
  assert.equal((await lost.subscribe(['#'], 's.orders.1')).replay, 'gap')
  for (const sequence of [4, 5, 6]) bring(sequence)
  await settled()
  const bodies = (client: Client): number[] => client.heard().map(({ body }) => body)
  assert.deepEqual(bodies(behind), [3, 4, 5, 6])
  assert.deepEqual(bodies(ahead), [6])
  assert.deepEqual(bodies(lost), [3, 4, 5, 6])
  // The stream was recreated, so old cursors are invalid.
  after.source.heard?.up({ tag: 'other', end: 0 })
  assert.equal((await new Client(after.hub).subscribe(['#'], 's.orders.6')).replay, 'gap')
})

test('a backfill reaches only readers whose cursor lies before it', async () => {
  const { hub, source } = open({ tag: 'orders', end: 3 })
  source.say('a', '1')
  const [fresh, back] = [new Client(hub), new Client(hub)]
  await fresh.subscribe(['#'])
  assert.equal((await back.subscribe(['#'], 's.orders.1')).replay, 'exact')
  for (const body of ['2', '3', '4']) source.say('a', body)
  await settled()
  assert.deepEqual(
    [fresh, back].map((client) => client.heard().map(({ body }) => body)),
    [[4], [2, 3, 4]],
  )
})

test('a stalled backfill is not complete: readers wait for a limited time, and are not promised missing messages', async () => {
  let now = 0
  const { hub, source } = open({ tag: 'orders', end: 9 }, { clock: () => now })
  source.say('a', '1')
  now += 29_000
  assert.equal(hub.awaitsBackfill, true)
  now += 1000
  assert.equal(hub.awaitsBackfill, false)
  const client = new Client(hub)
  await client.subscribe(['x'])
  assert.equal((await client.subscribe(['a'], 's.orders.1')).replay, 'gap')
  source.say('b', '2')
  assert.equal(hub.awaitsBackfill, true)
  source.heard?.caughtUp()
  assert.equal(hub.awaitsBackfill, false)
  assert.equal((await client.subscribe(['b'], 's.orders.1')).replay, 'exact')
})

test('a lost bus connection is reported before later messages, and also to readers that were away', async () => {
  const { hub, source } = open()
  const client = new Client(hub)
  const old = new Client(hub, 'old')
  await client.subscribe(['#'])
  await old.subscribe(['#'])
  source.say('a', '1')
  await settled()
  const [{ cursor } = { cursor: '' }] = client.heard()
  source.heard?.down('reset')
  source.heard?.gap()
  const during = hub.cursor
  source.heard?.up(null)
  source.heard?.gap()
  source.say('a', '2')
  await settled()
  const [state, message] = client.heard()
  assert.deepEqual(state, { type: 'source', data: { state: 'up', gap: true } })
  assert.equal(message?.body, 2)
  assert.equal(old.heard().length, 2)
  for (const before of [cursor, during]) {
    const back = new Client(hub)
    assert.equal((await back.subscribe(['#'], before)).replay, 'gap')
    await settled()
    assert.deepEqual(
      back.heard().map(({ body }) => body),
      [2],
    )
  }
  assert.equal((await new Client(hub).subscribe(['#'], message?.cursor)).replay, 'exact')
})

test('a reader that does not read costs nothing, and resumes at its position when it reads again', async () => {
  const { hub, source, log } = open(null, { keep: 1, maxBytes: 40_000 })
  const slow = new Client(hub)
  const fast = new Client(hub)
  for (const client of [slow, fast]) await client.subscribe(['#'])
  slow.socket.isSlow = true
  const say = async (from: number, to: number): Promise<void> => {
    for (let body = from; body <= to; body++) {
      source.say('a', String(body))
      await settled()
    }
  }
  await say(1, 50)
  assert.equal(slow.heard().length, 1)
  assert.equal(fast.heard().length, 50)
  slow.socket.read()
  await settled()
  assert.deepEqual(
    slow.heard().map(({ body }) => body),
    Array.from({ length: 49 }, (_, index) => index + 2),
  )
  slow.socket.isSlow = true
  await say(51, 300)
  slow.socket.read()
  await settled()
  assert.equal(slow.socket.endedBy, null)
  assert.deepEqual(log.filter((event) => event === 'slowReader').length, 1)
  assert.equal(fast.heard().length, 250)
})

test('a reader gets only permitted topics; a new token revokes and grants them immediately', async () => {
  const { hub, source } = open()
  const client = new Client(hub, 'v1', ['a.#', 'b'])
  const { patterns, refused } = await client.subscribe(['#', 'c', 'prefix:a.'])
  assert.deepEqual(
    patterns.map(({ text }) => text),
    ['a', 'b', 'a.'],
  )
  assert.deepEqual(
    refused.map(({ text }) => text),
    ['You may not read "c"'],
  )
  const say = (): void => {
    for (const topic of ['a', 'b', 'c']) source.say(topic, '0')
  }
  const topics = async (): Promise<string[]> => {
    await settled()
    return client.heard().map(({ topic }) => topic)
  }
  say()
  assert.equal(hub.permit(client.reader, ['b', 'c'].map(patternOf)).length, 2)
  assert.deepEqual(await topics(), ['a', 'b'])
  say()
  assert.deepEqual(await topics(), ['b', 'c'])
  hub.permit(client.reader, [])
  say()
  assert.deepEqual(await topics(), [])
})

test('the source is paused when the bus is faster than this process', async () => {
  const { hub, source } = open()
  await new Client(hub).subscribe(['#'])
  const body = JSON.stringify('x'.repeat(100_000))
  for (let count = 0; count < 200; count++) source.say('a', body)
  assert.ok(source.paused)
  await settled()
  assert.ok(!source.paused)
  // Tiny messages take memory, too.
  for (let count = 0; count < 60_000; count++) source.say('a', '1')
  assert.ok(source.paused)
})

test('however large a burst is, it is written to each connection in parts', async () => {
  const { hub, source } = open()
  const client = new Client(hub)
  await client.subscribe(['#'])
  let max = 0
  let written = 0
  const write = client.socket.write.bind(client.socket)
  client.socket.write = (frames) => {
    const bytes = Buffer.concat(frames).length
    max = Math.max(max, bytes)
    written += bytes
    write(frames)
  }
  const body = JSON.stringify('x'.repeat(10_000))
  for (let count = 0; count < 200; count++) source.say('a', body)
  await until('all of it is there', () => written > 2_000_000)
  assert.equal(client.heard().length, 200)
  assert.ok(max < 512 * 1024, `${max} bytes at once`)
})

test('idle readers receive their cursor, each in its own format, and the state of the source', async () => {
  const { hub, source } = open(null, { tickMs: { v1: 0, sse: 0 } })
  const clients = (['v1', 'sse', 'old'] as const).map((wire) => new Client(hub, wire))
  source.say('a', '1')
  const joinedAt = clients[1].reader.writtenAt
  source.heard?.down('reset')
  const { cursor } = hub
  await until('they have a tick', () => clients[1].reader.writtenAt > joinedAt)
  const [v1, sse, old] = clients.map(({ socket }) => socket)
  assert.deepEqual(v1?.heard().slice(0, 2), [
    '{"type":"source","data":{"state":"down"}}',
    JSON.stringify({ type: 'tick', cursor }),
  ])
  assert.equal(
    sse?.bytes().toString().slice(0, 100),
    `event: source\ndata: {"state":"down"}\n\nevent: tick\nid: ${cursor}\ndata: {"cursor":"${cursor}"}\n\n`.slice(
      0,
      100,
    ),
  )
  assert.deepEqual(old?.heard(), [])
})

test('a stream that is recreated before its backfill has ended reaches all readers', async () => {
  const { hub, source } = open({ tag: 'orders', end: 1000 })
  source.say('a', '1')
  const early = new Client(hub)
  await early.subscribe(['#'])
  source.heard?.up({ tag: 'other', end: 0 })
  assert.equal(hub.awaitsBackfill, false)
  const late = new Client(hub)
  await late.subscribe(['#'])
  source.bring([{ topic: 'a', body: Buffer.from('2'), id: null, sequence: 1 }])
  await settled()
  for (const client of [early, late])
    assert.deepEqual(
      client.heard().flatMap(({ type, body }) => (type === 'message' ? [body] : [])),
      [2],
    )
})

test('a bus that has never answered is told from one that went down, whatever the clock says', () => {
  const source = new ScriptedSource(false)
  const { hub } = open(null, { source, clock: () => 0 })
  source.heard.down('refused')
  assert.equal(hub.wasUp, false)
  source.heard.up(null)
  source.heard.down('lost')
  assert.equal(hub.wasUp, true)
})
