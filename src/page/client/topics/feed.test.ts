import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { createSearch, Feed, keyOf, type Message, Meter } from './feed.ts'

const message = (cursor: string, body: unknown = cursor, size = 100): Message => ({
  cursor,
  topic: `org.example.${cursor.split('.')[0]}`,
  body,
  size,
})
const shown = (feed: Feed): unknown[] =>
  feed.rows.map((row) => (row.type === 'gap' ? 'gap' : row.message.body))

suite('the feed', () => {
  test('a message is identified by its key on every node, or by its position in the broker’s stream', () => {
    assert.equal(keyOf('n.k3.17.2014-f1c4.x'), '2014-f1c4.x')
    assert.equal(keyOf('s.k3.17'), 's.k3.17')
  })

  test('a message that another node repeats is shown once; one that was published twice is shown twice', () => {
    const feed = new Feed()
    feed.add([message('n.a.1.old', 'old')], 0)
    feed.add(
      [message('n.a.2.x', 'first'), message('n.a.3.same', 'beat'), message('n.a.4.same', 'beat')],
      9000,
    )
    feed.expectRepeats(9400)
    feed.add(
      [message('n.b.7.x', 'first'), message('n.b.8.same', 'beat'), message('n.b.9.same', 'beat')],
      9500,
    )
    assert.deepEqual(shown(feed), ['old', 'first', 'beat', 'beat'])
    feed.add([message('n.b.10.same', 'beat'), message('n.b.11.old', 'old')], 9900)
    assert.deepEqual(shown(feed), ['old', 'first', 'beat', 'beat', 'beat', 'old'])
    assert.equal(feed.count, 6)
  })

  test('a message published again long after a reconnect is new, even if it was not replayed then', () => {
    const feed = new Feed()
    feed.add([message('n.a.1.same', 21.5)], 0)
    feed.expectRepeats(1000)
    feed.add([message('n.b.2.same', 21.5)], 60_000)
    assert.deepEqual(shown(feed), [21.5, 21.5])
  })

  test('a gap is shown once between messages, and never at the start', () => {
    const feed = new Feed()
    feed.tellGap(0)
    feed.add([message('n.a.1.a', 1)], 0)
    feed.tellGap(0)
    feed.tellGap(0)
    feed.add([message('n.a.2.b', 2)], 0)
    assert.deepEqual(shown(feed), [1, 'gap', 2])
  })

  test('the newest 500 messages are kept, fewer if they are large, and always the last one', () => {
    const feed = new Feed()
    feed.add(
      Array.from({ length: 1200 }, (_, n) => message(`n.a.${n}.k${n}`, n)),
      0,
    )
    assert.deepEqual([feed.rows.length, shown(feed)[0], feed.count], [500, 700, 1200])
    feed.add([message('n.a.x.y', 'large', 15_960_000)], 0)
    assert.equal(feed.rows.length, 401)
    feed.add([message('n.a.x.z', 'too large', 99_000_000)], 0)
    assert.deepEqual(shown(feed), ['too large'])
    feed.add([message('n.a.x.q', 'next')], 0)
    assert.deepEqual(shown(feed), ['next'])
  })

  test('search finds messages by words in their topic and text, ignoring case', () => {
    const feed = new Feed()
    feed.add([message('git.1', { by: 'Åsa' }), message('wiki.2', { by: 'Bo', note: 'ÅSA read it' })], 0)
    feed.tellGap(0)
    const find = createSearch()
    const found = (wanted: string): number[] => find(feed.rows, wanted).map(({ number }) => number)
    assert.deepEqual(found('åsa'), [1, 2])
    assert.deepEqual(found(' WIKI  åsa'), [2])
    assert.deepEqual(found('nobody'), [])
    assert.deepEqual(found(' '), [1, 2, 3])
  })
})

test('the rate is the mean over the last ten seconds, or over the time so far if that is shorter', () => {
  const meter = new Meter()
  assert.equal(meter.perSecond(0), 0)
  meter.add(6, 5000)
  assert.equal(meter.perSecond(5900), 6)
  assert.equal(meter.perSecond(7000), 2)
  meter.add(14, 14_000)
  assert.equal(meter.perSecond(14_500), 2)
  assert.equal(meter.perSecond(15_000), 1.4)
  assert.equal(meter.perSecond(60_000), 0)
})
