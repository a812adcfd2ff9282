import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { createSearch, Feed, type Message, Meter } from './feed.ts'

const message = (cursor: string, body: unknown = cursor, size = 100): Message => ({
  cursor,
  topic: `org.example.${cursor.split('.')[0]}`,
  body,
  size,
})
const shown = (feed: Feed): unknown[] =>
  feed.rows.map((row) => (row.type === 'gap' ? 'gap' : row.message.body))

suite('the feed', () => {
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
