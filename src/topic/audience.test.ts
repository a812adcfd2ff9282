import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf } from '../../test/support/long-form.ts'
import { Random } from '../../test/support/random.ts'
import { type Audience, Audiences } from './audience.ts'
import { PatternIndex } from './index.ts'
import { matches, type Pattern, patternKey } from './pattern.ts'

const words = ['a', 'ab', 'abc', 'b', 'a-b', 'é']
const ends = ['exact', 'prefix', 'any', 'some'] as const

/** Uses short words with much in common, so that index nodes are split and merged all the time. */
function anyPattern(random: Random): Pattern {
  const end = random.pick(ends)
  if (end === 'prefix') return { text: anyTopic(random).slice(0, random.below(8)), end }
  if (end !== 'exact' && random.chance(0.1)) return { text: '', end }
  const text = Array.from({ length: 1 + random.below(4) }, () =>
    random.chance(0.3) ? '*' : random.pick(words),
  )
  return { text: text.join('.'), end }
}

const anyTopic = (random: Random): string =>
  Array.from({ length: 1 + random.below(4) }, () => random.pick(words)).join('.')

test('the index finds the same patterns as a linear scan, whatever is added and removed', () => {
  for (let seed = 1; seed <= casesOf(5); seed++) {
    const random = new Random(seed)
    const index = new PatternIndex<string>()
    const all = new Map<string, Pattern>()
    for (let step = 0; step < 1000; step++) {
      const pattern = anyPattern(random)
      const key = patternKey(pattern)
      assert.equal(index.get(pattern), all.has(key) ? key : undefined, `seed ${seed}: ${key}`)
      // The index grows for a while, and then shrinks.
      if (random.chance(step < 500 ? 0.7 : 0.2)) {
        index.set(pattern, key)
        all.set(key, pattern)
      } else {
        const gone = random.chance(0.5) ? pattern : random.pick([pattern, ...all.values()])
        index.delete(gone)
        all.delete(patternKey(gone))
      }
      const topic = anyTopic(random)
      const found: string[] = []
      index.match(topic, (value) => found.push(value))
      const wanted = [...all].filter(([, other]) => matches(other, topic)).map(([other]) => other)
      assert.deepEqual(found.sort(), wanted.sort(), `seed ${seed}: ${topic}`)
    }
    const stars = [...all.values()].reduce((sum, { text }) => sum + text.split('*').length - 1, 0)
    assert.ok(index.places <= 1 + 2 * (all.size + stars), `${index.places} places, ${all.size} patterns`)
    for (const pattern of all.values()) index.delete(pattern)
    assert.equal(index.places, 1)
  }
})

test('a full index has room only for patterns that it already has, until some are removed', () => {
  const audiences = new Audiences<string>(10)
  const pattern = (n: number): Pattern => ({ text: `topic${n}`, end: 'exact' })
  const joined: Audience<string>[] = []
  while (joined.length < 20 && audiences.hasRoomFor(pattern(joined.length)))
    joined.push(audiences.join([pattern(joined.length)]))
  assert.ok(joined.length >= 5 && joined.length < 10, `${joined.length} patterns`)
  assert.ok(audiences.hasRoomFor(pattern(0)))
  for (const audience of joined) audiences.leave(audience)
  assert.ok(audiences.hasRoomFor(pattern(joined.length)))
})

test('readers with the same patterns share one audience, which matches once and ends with its last reader', () => {
  const audiences = new Audiences<string>()
  const patterns: Pattern[] = [
    { text: '', end: 'prefix' },
    { text: 'a.*', end: 'exact' },
  ]
  const first = audiences.join(patterns)
  const second = audiences.join([...patterns].reverse())
  assert.equal(first, second)
  const other = audiences.join(patterns.slice(0, 1))
  const found: Audience<string>[] = []
  audiences.match('a.b', (audience) => found.push(audience))
  assert.deepEqual(new Set(found), new Set([first, other]))
  assert.equal(found.length, 2)
  assert.deepEqual([audiences.size, audiences.patterns], [2, 2])
  audiences.leave(first)
  audiences.leave(other)
  assert.deepEqual([audiences.size, audiences.patterns], [1, 2])
  audiences.leave(second)
  assert.deepEqual([audiences.size, audiences.patterns], [0, 0])
  audiences.match('a.b', () => assert.fail())
})
