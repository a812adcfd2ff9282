import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isQuick } from '../../test/support/long-form.ts'
import { runToEnd } from '../../test/support/run-to-end.ts'
import { Random } from '../../test/support/random.ts'
import { readBody } from './message.ts'
import { Timeline } from './timeline.ts'

const bodies = { body: 'json', strip: [] } as const
const all = { maxBytes: Infinity, maxLooked: Infinity }

type Heard = { at: number; topic: string; body: string; id: string | null }

/** A node whose clock is off by `skewMs`. */
class Node {
  readonly timeline: Timeline
  readonly heard: Heard[] = []
  readonly cursors: string[] = []
  readonly #skewMs: number
  #now: number

  constructor(name: string, skewMs: number) {
    this.#skewMs = skewMs
    this.#now = skewMs
    this.timeline = new Timeline({
      ...bodies,
      keep: 10,
      maxBytes: 60_000,
      process: name,
      now: () => this.#now,
    })
  }

  hear(message: Heard): void {
    this.#now = message.at + this.#skewMs
    const { topic, body, id } = message
    const taken = this.timeline.append(
      topic,
      Buffer.from(body),
      { bytes: 0, kept: 0 },
      { id, sequence: null },
    )
    assert.ok(taken && readBody(taken, bodies))
    this.heard.push(message)
    this.cursors.push(this.timeline.cursorAt(taken))
  }
}

test('a reader that switches nodes misses nothing without a reported gap, though nodes order messages differently', () => {
  const counts = { exact: 0, overlap: 0, gap: 0 }
  for (let seed = 1; seed <= casesOf(6); seed++) {
    const random = new Random(seed)
    const said: Heard[] = []
    for (let at = 1_000_000, index = 0; index < 400; index++, at += random.below(200)) {
      // Some messages are repeated verbatim and have no id.
      const isRepeated = random.chance(0.2)
      const body = isRepeated ? '"alive"' : String(index)
      said.push({
        at,
        topic: random.pick(['a', 'b', 'c.d']),
        body,
        id: random.chance(0.5) && !isRepeated ? `id-${index}` : null,
      })
    }
    const [one, other] = [0, random.below(1000) - 500].map((skewMs, index) => {
      const node = new Node(`node${index}`, skewMs)
      const late = said.map((message) => ({ message, at: message.at + random.below(500) }))
      for (const { message, at } of late.sort((a, b) => a.at - b.at)) node.hear({ ...message, at })
      return node
    }) as [Node, Node]
    for (let tries = 0; tries < 100; tries++) {
      const read = random.below(one.heard.length)
      const letter = random.pick(['a', 'c', ''])
      const wants = (topic: string): boolean => topic.startsWith(letter)
      const { from, replay } = runToEnd(other.timeline.place(one.cursors[read] ?? '', wants))
      counts[replay]++
      if (replay === 'gap' || from === null) continue
      assert.equal(replay, 'overlap')
      // Indistinguishable messages are compared by count.
      const left = one.heard.filter(({ topic }) => wants(topic)).map(({ topic, body }) => topic + body)
      const got = [
        ...one.heard.slice(0, read + 1),
        ...other.timeline.ring.read(from, wants, all).messages,
      ].map(({ topic, body }) => topic + body)
      for (const message of got) {
        const at = left.indexOf(message)
        if (at !== -1) left.splice(at, 1)
      }
      assert.deepEqual(left, [], `seed ${seed}, after ${read}`)
    }
  }
  if (isQuick) return
  assert.ok(counts.overlap > 100 && counts.gap > 50, JSON.stringify(counts))
})

test('a node that never had the message of a cursor delivers what it has, and says whether that is all', () => {
  let now = 1_000_000
  const start = (process) => {
    const timeline = new Timeline({ ...bodies, keep: 10, maxBytes: 60_000, process, now: () => now })
    timeline.begin(null)
    return timeline
  }
  const hear = (body, ...nodes) => {
    for (const node of nodes)
      node.append('a', Buffer.from(body), { bytes: 0, kept: 0 }, { id: null, sequence: null })
  }
  const resume = (node, cursor) => {
    const { from, replay } = runToEnd(node.place(cursor, () => true))
    return [
      replay,
      ...node.ring.read(from ?? Infinity, () => true, all).messages.map(({ body }) => String(body)),
    ]
  }
  const [old, cut] = [start('old'), start('cut')]
  hear('1', old, cut)
  const beforeYoung = old.cursor
  cut.end()
  now += 5000
  const unused = start('unused')
  now += 5000
  const young = start('young')
  now += 5000
  const ticks = [old, unused, cut].map(({ cursor }) => cursor)
  now += 5000
  hear('2', old, young)
  assert.deepEqual(resume(young, ticks[0]), ['overlap', '2'])
  assert.deepEqual(resume(young, ticks[1]), ['overlap', '2'])
  // An older node does not replay what came before the cursor's node had started.
  assert.deepEqual(resume(old, ticks[1]), ['overlap', '2'])
  // Nobody listened for a while, as far as these cursors show. The last is of an earlier release.
  for (const cursor of [beforeYoung, ticks[2], 'n.other.0-0.'])
    assert.deepEqual(resume(young, cursor), ['gap', '2'])
  assert.deepEqual(resume(old, ticks[0]), ['exact', '2'])
})
