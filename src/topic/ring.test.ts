import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isQuick } from '../../test/support/long-form.ts'
import { runToEnd } from '../../test/support/run-to-end.ts'
import { Random } from '../../test/support/random.ts'
import type { Message } from './message.ts'
import { Ring, type TopicFilter } from './ring.ts'

const all = { maxBytes: Infinity, maxLooked: Infinity }

const messageOf = (position: number, topic: string, bytes = 1): Message => ({
  position,
  topic,
  body: Buffer.alloc(bytes, 'x'),
  chunk: { bytes: 0, kept: 0 },
  state: 'unread',
  key: null,
  at: position * 10,
  bytes,
  dropped: false,
  uses: 0,
  frames: null,
})

const isLacking = (ring: Ring, position: number, wants: TopicFilter): boolean =>
  runToEnd(ring.isLacking(position, wants))

test('the ring never claims to be complete when a message is missing, and rarely reports a false gap', () => {
  let falseAlarms = 0
  let complete = 0
  for (let seed = 1; seed <= casesOf(5); seed++) {
    const random = new Random(seed)
    const ring = new Ring(5, 3000)
    const topics = Array.from({ length: 40 }, (_, index) => `${'abcd'[index % 4]}.${index}`)
    const said: Message[] = []
    let position = 0
    for (let step = 0; step < 3000; step++) {
      position += 1 + random.below(3)
      // Some topics are busy, others almost silent.
      const topic = topics[Math.floor(topics.length * random.fraction() ** 3)] as string
      const message = messageOf(position, topic, 1 + random.below(100))
      said.push(message)
      ring.append(message)
      const begin = random.below(position + 1)
      const letter = random.pick(['a', 'b.1', 'c', ''])
      const wants = (topic: string): boolean => topic.startsWith(letter)
      const wanted = said.filter((other) => other.position > begin && wants(other.topic))
      const { messages, upTo } = ring.read(begin, wants, all)
      assert.deepEqual(
        messages,
        wanted.filter(({ dropped }) => !dropped),
      )
      assert.equal(upTo, Math.max(position, begin))
      const isWhole = messages.length === wanted.length
      if (!isLacking(ring, begin, wants)) {
        complete++
        assert.ok(isWhole, `seed ${seed}, step ${step}: after ${begin} something of ${letter} is missing`)
      } else if (isWhole) falseAlarms++
    }
    const kept = said.filter(({ dropped }) => !dropped)
    assert.equal(ring.size, kept.length)
    assert.ok(ring.bytes <= 3000 + 100, `${ring.bytes} bytes`)
  }
  if (isQuick) return
  assert.ok(complete > 1000 && falseAlarms < complete / 10, `${falseAlarms} of ${complete}`)
})

test('a quiet topic keeps its messages however busy other topics are, and those get the remaining space', () => {
  const ring = new Ring(100, 12_500)
  ring.append(messageOf(1, 'rare'))
  for (let position = 2; position <= 100_000; position++)
    ring.append(messageOf(position, `chatty ${position % 2}`))
  const isRare = (topic: string): boolean => topic === 'rare'
  assert.ok(!isLacking(ring, 0, isRare))
  assert.deepEqual(
    ring.read(0, isRare, all).messages.map(({ position }) => position),
    [1],
  )
  assert.equal(ring.size, 10_000)
  const isWanted = (): boolean => true
  assert.ok(isLacking(ring, 100_000 - 10_000, isWanted) && !isLacking(ring, 100_000 - 9999, isWanted))
  // Many topics: each keeps its share, and gives up its oldest message when no topic has more.
  for (let position = 100_001; position <= 120_000; position++)
    ring.append(messageOf(position, `topic ${position % 50}`))
  assert.ok(!isLacking(ring, 0, isRare))
  assert.equal(ring.read(0, (topic) => topic === 'chatty 0', all).messages.length, 100)
  for (let position = 120_001; position <= 140_000; position++)
    ring.append(messageOf(position, `topic ${position}`))
  assert.equal(ring.read(0, isRare, all).messages.length, 0)
  assert.ok(isLacking(ring, 129_999, isRare) && !isLacking(ring, 130_000, isRare))
})

test('the search for missing messages runs in steps, and finds one that is lost between two steps', () => {
  const ring = new Ring(1, 10_000)
  // Each of 2000 topics has lost its first message.
  for (let position = 1; position <= 10_000; position++)
    ring.append(messageOf(position, `topic ${position % 2000}`))
  const isFirst = (topic: string): boolean => topic === 'topic 1'
  assert.ok(!isLacking(ring, 1999, isFirst))
  const search = ring.isLacking(1999, isFirst)
  for (let steps = 0; steps < 2; steps++) assert.equal(search.next().done, false)
  // The first topic, which was already checked, loses its next message.
  ring.append(messageOf(10_001, 'another'))
  assert.ok(runToEnd(search))
})

test('each read is bounded, and the next one continues where it ended', () => {
  const ring = new Ring(1000, 1_000_000)
  for (let position = 1; position <= 500; position++)
    ring.append(messageOf(position, position % 2 ? 'odd' : 'even', 10))
  const found: number[] = []
  let position = 0
  let steps = 0
  while (position < 500) {
    const part = ring.read(position, (topic) => topic === 'odd', { maxBytes: 100, maxLooked: 50 })
    assert.ok(part.messages.length <= 10)
    found.push(...part.messages.map(({ position }) => position))
    position = part.upTo
    steps++
  }
  assert.equal(found.length, 250)
  assert.ok(steps >= 25)
})

test('a restart empties the ring, and positions before it count as incomplete', () => {
  const ring = new Ring(10, 1000)
  ring.append(messageOf(1, 'a'))
  ring.restart(700)
  assert.deepEqual([ring.size, ring.bytes], [0, 0])
  assert.ok(isLacking(ring, 699, () => true))
  assert.ok(!isLacking(ring, 700, () => true))
})

test('messages are found by their time, the nearest first', () => {
  const ring = new Ring(100, 100_000)
  for (let position = 1; position <= 100; position++) ring.append(messageOf(position, 'a'))
  const near = Array.from(ring.around(500, 3), ({ position }) => position)
  assert.deepEqual(near, [49, 50, 48, 51, 47, 52])
  assert.equal(
    ring.before(({ at }) => at >= 500),
    49,
  )
  assert.equal(
    ring.before(({ at }) => at >= 0),
    0,
  )
})
