import assert from 'node:assert/strict'
import { test } from 'node:test'
import { canonical } from './canonical.ts'

test('a long list is written as its elements are, whatever stands among them', () => {
  const voter = (id: number) => ({
    name: `Å "${id}"\ud800`,
    id,
    10: null,
    9: true,
    answer: id % 2 ? [1, 0] : 1e21,
  })
  const odd: unknown[] = [
    null,
    'text',
    {},
    [1, 'Bo'],
    [{ b: 1, a: 2 }],
    { ...voter(1), weight: '2' },
    { ...voter(1), name: undefined },
    { ...voter(1), answer: [undefined] },
    { ...voter(1), answer: { z: 1, id: 2 } },
    { ...voter(1), answer: [{ z: 1 }] },
    JSON.parse('{"__proto__":1,"toJSON":2}'),
  ]
  for (const one of odd)
    for (const place of [0, 1, 256, 599]) {
      const list = Array.from({ length: 600 }, (_, n) => (n === place ? one : voter(n)))
      assert.equal(canonical(list), `[${list.map(canonical).join()}]`)
    }
})
