import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isRejection } from '../hub/rejection.ts'
import {
  contains,
  matches,
  narrow,
  parseGrant,
  parseOldPattern,
  parsePattern,
  parsePrefix,
  type Pattern,
  patternKey,
  patternText,
} from './pattern.ts'

const understood = (text: string): Pattern => {
  const pattern = parseGrant(text)
  assert.ok(!isRejection(pattern), text)
  return pattern
}

const topics = ['a', 'a.b', 'a.bx', 'a.b.c', 'a.b.c.d', 'ab', 'b.a', 'a..b']

const cases: [pattern: string, matched: string[]][] = [
  ['a', ['a']],
  ['a.b', ['a.b']],
  ['a.*', ['a.b', 'a.bx']],
  ['*', ['a', 'ab']],
  ['*.*.c', ['a.b.c']],
  ['a.#', topics.filter((topic) => topic !== 'ab' && topic !== 'b.a')],
  ['a.>', ['a.b', 'a.bx', 'a.b.c', 'a.b.c.d', 'a..b']],
  ['*.b.#', ['a.b', 'a.b.c', 'a.b.c.d']],
  ['#', topics],
  ['>', topics],
  ['prefix:', topics],
  ['prefix:a.b', ['a.b', 'a.bx', 'a.b.c', 'a.b.c.d']],
]

test('plenum.v1 patterns match by word: * is one word, # is any number, and > is at least one', () => {
  for (const [text, matched] of cases) {
    const pattern = understood(text)
    assert.deepEqual(
      topics.filter((topic) => matches(pattern, topic)),
      matched,
      text,
    )
    assert.equal(patternText(pattern), text.replace('prefix:', ''))
  }
})

test('an invalid pattern is quoted in its refusal, and a word that is too long is truncated there', () => {
  const refused = [
    '',
    'a..b',
    'a.',
    'a*',
    'a.#.b',
    '>.a',
    'x'.repeat(513),
    'ä'.repeat(257),
    `${'a.'.repeat(32)}a`,
  ]
  for (const text of refused) {
    const rejection = parsePattern(text)
    assert.ok(isRejection(rejection), text)
    assert.ok(rejection.text.includes(JSON.stringify(text.slice(0, 80)).slice(0, -1)), rejection.text)
    assert.ok(rejection.text.length < 200)
  }
  assert.ok(isRejection(parsePrefix('a.*')))
  assert.ok(isRejection(parsePrefix('x'.repeat(513))))
})

test("Moksha's patterns are prefixes, and a star before the end matches one word", () => {
  const found = (text: string, strict = false): string[] =>
    topics.filter((topic) => matches(parseOldPattern(text, strict) as Pattern, topic))
  for (const all of ['*', '', '**']) assert.deepEqual(found(all), topics)
  for (const text of ['a.b', 'a.b*', 'a*.b'])
    assert.deepEqual(found(text), ['a.b', 'a.bx', 'a.b.c', 'a.b.c.d'])
  assert.deepEqual(found('a.b.*'), ['a.b.c', 'a.b.c.d'])
  assert.deepEqual(found('*.b'), ['a.b', 'a.b.c', 'a.b.c.d'])
  assert.deepEqual(found('a.*.c'), ['a.b.c', 'a.b.c.d'])
  assert.deepEqual(found('*.b.*'), ['a.b.c', 'a.b.c.d'])
  // Wildcard characters are literal here.
  assert.deepEqual(found('a.#'), [])
  assert.deepEqual(found('*', true), [])
  assert.deepEqual(found('a.b*', true), ['a.b'])
  assert.equal(parseOldPattern('x'.repeat(513), false), null)
})

/** Every pattern of up to two words, and enough topics to distinguish any two of them. */
function everything(): { patterns: Pattern[]; topics: string[] } {
  const words = ['a', 'b', '*']
  const texts = [...words, ...words.flatMap((word) => words.map((second) => `${word}.${second}`))]
  const patterns = texts.flatMap((text) => [text, `${text}.#`, `${text}.>`]).map(understood)
  const prefixes = ['', 'a', 'a.', 'a.a', 'a.a.', 'a.b', '.', 'a..', 'b']
  const parts = ['', 'a', 'ab', 'b', 'ba', 'c']
  let topics = parts
  const all = [...parts]
  for (let length = 2; length <= 4; length++) {
    topics = topics.flatMap((topic) => parts.map((part) => `${topic}.${part}`))
    all.push(...topics)
  }
  return {
    patterns: [
      ...patterns,
      ...['#', '>'].map(understood),
      ...prefixes.map((text) => understood(`prefix:${text}`)),
    ],
    topics: all.filter((topic) => topic !== ''),
  }
}

test('a pattern contains another if and only if it matches all of the other’s topics', () => {
  const { patterns, topics } = everything()
  const found = new Map(
    patterns.map((pattern) => [pattern, topics.filter((topic) => matches(pattern, topic))]),
  )
  for (const outer of patterns)
    for (const inner of patterns) {
      const all = new Set(found.get(outer))
      const isInside = found.get(inner)?.every((topic) => all.has(topic))
      assert.equal(contains(outer, inner), isInside, `${patternKey(outer)} of ${patternKey(inner)}`)
    }
})

test('a wide pattern is narrowed to the allowed patterns inside it; one that only overlaps them is refused', () => {
  const allowed = ['org.a.#', 'org.b.*', 'prefix:com.'].map(understood)
  const left = (text: string): string[] => narrow(understood(text), allowed).map(patternText)
  assert.deepEqual(left('org.a.x'), ['org.a.x'])
  assert.deepEqual(left('org.#'), ['org.a.#', 'org.b.*'])
  assert.deepEqual(left('#'), ['org.a.#', 'org.b.*', 'com.'])
  assert.deepEqual(left('*.a.x'), [])
  assert.deepEqual(left('net.#'), [])
})
