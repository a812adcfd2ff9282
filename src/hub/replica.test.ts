import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { RecordingSocket } from '../../test/support/recording-socket.ts'
import { textFrame } from '../edge/sockets/frame.ts'
import { Replica } from './replica.ts'
import { manySockets } from './rest.ts'
import type { Format } from './subscriber.ts'
import { Tail } from './tail.ts'
import type { Listening, Telling } from './telling.ts'

type Audience = 'readers'
type View = { newest: number }
/** `late`: announced although it is not the newest; the others have their own ids. */
type Fact =
  | { type: 'said'; id: number; newest?: number }
  | { type: 'set'; key: string; value: string; by?: number }
  | { type: 'unset'; keys: string[] }
  | { type: 'long'; text: string }
  | { type: 'missed'; after: number; newest: number }
  | { type: 'moved'; subscriber: number }

const reads = ['readers'] as const
const lags = [] as const
const line = (id: number): string => `l${id}`
const frames = (text: string) => ({ stock: textFrame(text), v1: textFrame(`${text} v1`) })
const all = (text: string) => ({ type: 'all', to: 'readers', ...frames(text) }) as const

class One implements Listening<Audience, string> {
  readonly socket = new RecordingSocket()
  readonly format: Format
  audiences: readonly Audience[] = []
  behind: number | null
  isOnlooker = false

  constructor(behind: number | null, format: Format) {
    this.behind = behind
    this.format = format
  }

  joined(): void {}

  end(): void {
    this.socket.end(null)
  }
}

const turns = async (): Promise<void> => {
  for (let n = 0; n < 10; n++) await new Promise(setImmediate)
}

function tell(_: View, fact: Fact): Telling<Audience, string, One>[] {
  switch (fact.type) {
    case 'said':
      return [{ ...all(line(fact.id)), type: 'line', id: fact.id, item: line(fact.id) }]
    case 'set': {
      const { key, value, by } = fact
      const except = by === undefined ? {} : { except: { subscriber: by, frame: textFrame('done') } }
      return [{ ...all(`${key}=${value}`), newestOf: key, ...except }]
    }
    case 'unset':
      return [{ ...all(`${fact.keys.join()}=`), lastOf: fact.keys }]
    case 'long':
      return [{ ...all(fact.text), isLong: true }]
    case 'missed':
      return [{ type: 'missed', after: fact.after }]
    case 'moved':
      return [{ type: 'audience', subscriber: fact.subscriber }]
  }
}

/** A room at position 10, and the pages that its reads return, in order. */
function play(clock = () => 0, more: { neverRests?: true } = {}) {
  const pages: (() => Promise<{ frame: Buffer; last: number }>)[] = []
  const seen: string[] = []
  const replica = new Replica<View, Fact, Audience, string, One>(
    {
      apply(view, fact) {
        if (fact.type === 'said') view.newest = Math.max(view.newest, fact.newest ?? fact.id)
        else if (fact.type === 'missed') view.newest = fact.newest
      },
      audiences: (_, { behind, isOnlooker }) => (isOnlooker || behind !== null ? lags : reads),
      readsRecord: ({ isOnlooker }) => !isOnlooker,
      changesAudience: ({ type }) => type === 'moved',
      tell,
      sums: [],
      newest: ({ newest }) => newest,
      dismissal: () => undefined,
      gone: 'gone',
      looksSame: () => true,
      reloaded: () => [],
      ...more,
    },
    {
      clock,
      tail: new Tail(() => 0),
      fannedOut: () => undefined,
      read(_, after, upTo) {
        seen.push(`read ${after} ${upTo}`)
        const page = pages.shift()
        assert.ok(page, 'a page is read without need')
        return page()
      },
      sendPage: ({ socket }, { frame }) => socket.write([frame]),
      sendTail: ({ socket }, lines) => socket.write(lines.map(textFrame)),
      late: ({ socket }, id) => seen.push(`${socket.id} late ${id}`),
      live: () => seen.push('live'),
      onFailedRead: () => seen.push('failed'),
      onError: (error, { socket }) => seen.push(`${socket.id} ${String(error)}`),
    },
    { newest: 10 },
  )
  const join = (behind: number | null, upTo = 10, format: Format = 'stock'): One => {
    const one = new One(behind, format)
    replica.subscribe(one, upTo)
    return one
  }
  const publish = (...facts: Fact[]): void => replica.onFacts(facts)
  return { replica, join, publish, pages, seen }
}

const said = (id: number): Fact => ({ type: 'said', id })

test('a subscriber that joins without a fact receives later facts in its own format', async () => {
  const { replica, join, publish } = play()
  const [old, v1] = [join(null), join(null, 10, 'v1')]
  publish(said(11), said(12))
  await turns()
  assert.deepEqual(
    [old.socket.heard(), v1.socket.heard()],
    [
      ['l11', 'l12'],
      ['l11 v1', 'l12 v1'],
    ],
  )
  replica.end(old.socket.id, null)
  publish(said(13))
  await turns()
  assert.deepEqual([old.socket.heard(), v1.socket.heard()], [[], ['l13 v1']])
})

test('a subscriber that lacks few lines gets them from memory in the same turn; one that lacks more, page by page', async () => {
  const { join, publish, pages, seen } = play()
  publish(said(11), said(12))
  const near = join(11, 11)
  assert.deepEqual([near.socket.heard(), near.behind, seen], [['l12'], null, ['live']])
  let answer = (): void => undefined
  pages.push(() => new Promise((resolve) => (answer = () => resolve({ frame: textFrame('page'), last: 10 }))))
  const far = join(3)
  publish(said(13))
  await turns()
  assert.deepEqual(far.socket.heard(), [])
  answer()
  await turns()
  assert.deepEqual(far.socket.heard(), ['page', 'l11', 'l12', 'l13'])
  publish(said(14))
  await turns()
  assert.deepEqual(far.socket.heard(), ['l14'])
  assert.deepEqual(seen, ['live', 'read 3 10', `${far.socket.id} late 13`, 'live'])
})

test('however many have read their last page, they are live without waiting for a turn', async () => {
  const { join, pages } = play()
  const page = async () => ({ frame: textFrame('page'), last: 10 })
  pages.push(...Array(1000).fill(page))
  const joined = Array.from({ length: 1000 }, () => join(0))
  await new Promise(setImmediate)
  assert.equal(joined.filter(({ behind }) => behind !== null).length, 0)
})

test('live subscribers read missed lines from the record; those already recovering continue', async () => {
  const { join, publish, pages, seen } = play()
  const page = (text: string, last: number) => () => Promise.resolve({ frame: textFrame(text), last })
  let answer = (): void => undefined
  pages.push(() => new Promise((resolve) => (answer = () => resolve({ frame: textFrame('old'), last: 10 }))))
  const slow = join(3)
  const one = join(null)
  publish(said(11))
  pages.push(page('missed', 5000), page('the rest', 5000))
  publish({ type: 'missed', after: 11, newest: 5000 }, said(5001))
  await turns()
  assert.deepEqual(one.socket.heard(), ['l11', 'missed', 'l5001'])
  answer()
  await turns()
  assert.deepEqual(slow.socket.heard(), ['old', 'the rest', 'l5001'])
  publish(said(5002))
  await turns()
  assert.deepEqual([one.socket.heard(), slow.socket.heard()], [['l5002'], ['l5002']])
  const reads = seen.filter((what) => what.startsWith('read'))
  assert.deepEqual(reads, ['read 3 10', 'read 11 5000', 'read 10 10'])
})

test('a late line is announced, and the in-memory tail restarts after the newest known line', async () => {
  const { join, publish, pages, seen } = play()
  const { socket } = join(null)
  publish(said(12), { type: 'said', id: 11, newest: 15 })
  await turns()
  assert.deepEqual(socket.heard(), ['l12', 'l11'])
  pages.push(() => Promise.resolve({ frame: textFrame('page'), last: 15 }))
  join(14)
  await turns()
  assert.deepEqual(seen, ['read 14 10', 'live'])
})

test('when the whole replica has fallen behind, a subscriber recovers from where it stopped', async () => {
  const { replica, join, publish, pages, seen } = play()
  const { socket } = join(null)
  pages.push(() => Promise.resolve({ frame: textFrame('page'), last: 5000 }))
  replica.reload({ newest: 5000 })
  publish(said(5001))
  await turns()
  assert.deepEqual(socket.heard(), ['page', 'l5001'])
  assert.deepEqual(
    seen.filter((event) => event.startsWith('read')),
    ['read 10 5000'],
  )
})

test('a subscriber that does not get the record never reads missed lines', async () => {
  const { replica, join, publish, seen } = play()
  const one = join(null)
  one.isOnlooker = true
  publish({ type: 'missed', after: 10, newest: 20 })
  replica.reload({ newest: 5000 })
  publish(said(5001))
  await turns()
  assert.deepEqual([one.socket.heard(), one.behind, seen], [[], null, []])
})

test('an internal error during a subscriber’s recovery is attributed to that subscriber', async () => {
  const { join, pages, seen } = play()
  pages.push(() => Promise.reject(new Error('ours')))
  const { socket } = join(3)
  await turns()
  assert.deepEqual(seen, ['read 3 10', `${socket.id} Error: ours`])
})

test('if a value changes more than once in a turn, only the newest is sent; a removal is always sent', async () => {
  const { join, publish } = play()
  const [ann, bob] = [join(null), join(null)]
  const set = (key: string, value: string): Fact => ({ type: 'set', key, value, by: ann.socket.id })
  publish(
    set('a', '1'),
    set('b', '1'),
    set('a', '2'),
    { type: 'unset', keys: ['b'] },
    set('b', '2'),
    set('b', '3'),
  )
  await turns()
  assert.deepEqual(bob.socket.heard(), ['b=1', 'a=2', 'b=', 'b=3'])
  assert.deepEqual(ann.socket.heard(), ['done', 'done', 'done', 'b=', 'done', 'done'])
  publish(set('b', '4'))
  await turns()
  assert.deepEqual(bob.socket.heard(), ['b=4'])
})

test('a long message is sent on its own, after everything that preceded it', () => {
  const { join, publish } = play()
  const { socket } = join(null)
  publish(
    { type: 'set', key: 'a', value: '1' },
    { type: 'long', text: 'long' },
    { type: 'set', key: 'a', value: '2' },
  )
  assert.deepEqual(socket.heard(), ['a=1', 'long'])
})

/** A large room that has just passed line 11 to all in 10 ms, and so rests for 25. */
async function resting(t: TestContext, more = {}) {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  let now = 0
  const room = play(() => now, more)
  const [ann, bob] = Array.from({ length: manySockets }, () => room.join(null))
  t.mock.method(ann.socket, 'write').mock.mockImplementationOnce(() => (now += 10))
  room.publish(said(11))
  await turns()
  assert.deepEqual(bob.socket.heard(), ['l11'])
  async function wait(ms: number): Promise<void> {
    await turns()
    now += ms
    t.mock.timers.tick(ms)
    await turns()
  }
  return { ...room, ann, bob, wait }
}

test('while a room rests, its lines and answers wait in order for one write', async (t) => {
  const { replica, publish, ann, bob, wait } = await resting(t)
  publish(said(12))
  replica.sendTo(ann, textFrame('ack'))
  await wait(12)
  publish(said(13))
  replica.sendTo(ann, textFrame('refusal'))
  await wait(12)
  assert.deepEqual([ann.socket.heard(), bob.socket.heard()], [[], []])
  await wait(1)
  assert.deepEqual(ann.socket.heard(), ['l12', 'ack', 'l13', 'refusal'])
  assert.deepEqual(bob.socket.heard(), ['l12', 'l13'])
  assert.equal(ann.socket.write.mock.callCount(), 2)
})

test('an answer that follows no line does not wait for the rest to end', async (t) => {
  const { replica, ann } = await resting(t)
  replica.sendTo(ann, textFrame('ack'))
  await turns()
  assert.deepEqual(ann.socket.heard(), ['ack'])
})

test('a burst that fills a write does not wait for the rest to end', async (t) => {
  const { publish, bob, wait } = await resting(t)
  publish(said(12))
  await turns()
  const value = 'x'.repeat(20_000)
  publish({ type: 'set', key: 'a', value })
  await turns()
  assert.deepEqual(bob.socket.heard(), ['l12', `a=${value}`])
  await wait(25)
  assert.deepEqual(bob.socket.heard(), [])
})

test('a room that never rests passes each line on in its turn', async (t) => {
  const { publish, bob } = await resting(t, { neverRests: true })
  publish(said(12))
  await turns()
  assert.deepEqual(bob.socket.heard(), ['l12'])
})

type Resting = Awaited<ReturnType<typeof resting>>

const endsOfRest: Record<string, (room: Resting) => unknown> = {
  'a join': ({ join }) => join(null),
  'a leave': ({ replica, ann }) => replica.end(ann.socket.id, null),
  'a change of audience': ({ publish, bob }) => {
    bob.isOnlooker = true
    publish({ type: 'moved', subscriber: bob.socket.id })
  },
  'a reload': ({ replica }) => replica.reload({ newest: 12 }),
  'a stop': ({ replica }) => replica.finish(),
  'a close': ({ replica }) => replica.close(),
}

for (const [name, act] of Object.entries(endsOfRest))
  test(`${name} ends the rest, and no line is lost or repeated`, async (t) => {
    const room = await resting(t)
    room.publish(said(12))
    await turns()
    assert.deepEqual(room.bob.socket.heard(), [])
    act(room)
    assert.deepEqual([room.ann.socket.heard(), room.bob.socket.heard()], [['l12'], ['l12']])
    await room.wait(25)
    assert.deepEqual([room.ann.socket.heard(), room.bob.socket.heard()], [[], []])
  })

test('who catches up while a room rests gets each line once, and nothing overtakes an answer', async (t) => {
  const { replica, join, publish, pages, wait } = await resting(t)
  const read = Promise.withResolvers<{ frame: Buffer; last: number }>()
  pages.push(() => read.promise)
  const late = join(5, 11)
  publish(said(12))
  replica.sendTo(late, textFrame('refusal'))
  await turns()
  read.resolve({ frame: textFrame('up to l11'), last: 11 })
  await turns()
  publish(said(13))
  await wait(25)
  assert.deepEqual(late.socket.heard(), ['refusal', 'up to l11', 'l12', 'l13'])
})
