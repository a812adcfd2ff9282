import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findExcess, parseJson, tryJson } from './json.ts'

const bounds = { depth: 3, objects: 5, values: 10 }
const excess = (text) => findExcess(text, bounds)?.message

test('nesting, objects and values are each bounded, also in a text that never closes', () => {
  assert.equal(excess('[[[1]],[[2]],3,4,5]'), undefined)
  assert.equal(excess('[{"a":[['), 'is nested more than 3 deep')
  assert.equal(excess('[{},{},[],[1'), undefined)
  assert.equal(findExcess('[{},{},[],[],[]]', { ...bounds, values: 99 })?.bound, 'objects')
  assert.equal(excess(`[${'0,'.repeat(9)}0]`), 'has more than 10 values')
})

test('signs in strings do not count, and escapes do not hide the end of a string', () => {
  assert.equal(excess(JSON.stringify([`"${'[,'.repeat(99)}`])), undefined)
  assert.equal(excess('["\\\\",[[[]]]]'), 'is nested more than 3 deep')
})

test('by default any flat mebibyte passes, and nesting ends at 1000', () => {
  for (const item of ['0,', '[],']) assert.ok(parseJson(`[${item.repeat(2 ** 20 / item.length)}0]`))
  const nested = (depth) => '['.repeat(depth) + ']'.repeat(depth)
  assert.ok(tryJson(nested(1000)))
  assert.equal(tryJson(nested(1001)), undefined)
})

test('only keys that objects do not share count as rare', () => {
  const boundOf = (keyAt: (n: number) => string) => {
    const text = JSON.stringify(Array.from({ length: 100 }, (_, n) => ({ [keyAt(n)]: `${n}:` })))
    return findExcess(text, { depth: 2, objects: 999, values: 999, rareKeys: 10 })?.bound
  }
  assert.equal(
    boundOf((n) => `field${n % 60}`),
    undefined,
  )
  assert.equal(
    boundOf((n) => `field${n}`),
    'rareKeys',
  )
  assert.equal(
    boundOf(() => '7'),
    'rareKeys',
  )
})
