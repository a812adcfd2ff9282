import assert from 'node:assert/strict'
import { test } from 'node:test'
import { askedOf, hasExpired, patternsOf, readFragment, writeFragment } from './filter.ts'

test('a filter is a list of unique patterns separated by whitespace; an empty one asks for everything', () => {
  assert.deepEqual(patternsOf(' org.*.git.#\n org.a  org.*.git.# '), ['org.*.git.#', 'org.a'])
  assert.deepEqual(patternsOf(' '), [])
  assert.deepEqual(askedOf([]), ['#'])
  assert.deepEqual(askedOf(['a']), ['a'])
})

test('a link holds the filter, whatever it contains, and no token', () => {
  const patterns = ['org.*.#', 'a+b&c=d', 'zigbee/büro/%23', '>']
  assert.deepEqual(readFragment(writeFragment(patterns)), { patterns, token: null })
  assert.equal(writeFragment([]), '')
  assert.deepEqual(readFragment('#token=a.b-c_d&topic=x'), { patterns: ['x'], token: 'a.b-c_d' })
  assert.deepEqual(readFragment(''), { patterns: [], token: null })
})

test('a handwritten link is understood', () => {
  assert.deepEqual(readFragment('#topic=org.a.#').patterns, ['org.a.#'])
  assert.deepEqual(readFragment('#topic=a.*+b').patterns, ['a.*', 'b'])
})

test('a token expires at the time it states, and anything else never counts as expired', () => {
  const token = (claims: string): string => `e30.${Buffer.from(claims).toString('base64url')}.x`
  assert.equal(hasExpired(token('{"exp":5,"name":"Åsa?>"}'), 5000), true)
  assert.equal(hasExpired(token('{"exp":5}'), 4999), false)
  for (const text of ['', 'x', 'a.b.c', token('null'), token('{"exp":"5"}')])
    assert.equal(hasExpired(text, 9e12), false)
})
