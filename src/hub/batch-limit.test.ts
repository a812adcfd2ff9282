import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BatchLimit } from './batch-limit.ts'

/** Processes all `items` except those in `bad`; returns the done and refused items, and the try count. */
function run(items: readonly number[], bad: ReadonlySet<number>) {
  const batchLimit = new BatchLimit()
  const done: number[] = []
  const refused: number[] = []
  let tries = 0
  for (let rest = items; rest.length > 0;) {
    const part = batchLimit.of(rest)
    tries++
    if (!part.some((item) => bad.has(item))) {
      done.push(...part)
      batchLimit.done()
    } else if (batchLimit.refused(part.length)) continue
    else refused.push(...part)
    rest = rest.slice(part.length)
  }
  return { done, refused, tries }
}

const many = Array.from({ length: 1000 }, (_, index) => index)

test('a batch with no refused item is done in one try', () => {
  assert.deepEqual(run(many, new Set()), { done: many, refused: [], tries: 1 })
})

test('a refused item only delays the others, wherever it is in the batch', () => {
  for (const bad of [0, 1, 499, 500, 999]) {
    const { done, refused, tries } = run(many, new Set([bad]))
    assert.deepEqual(refused, [bad])
    assert.deepEqual(
      done,
      many.filter((item) => item !== bad),
    )
    assert.ok(tries <= 70, `${tries} tries`)
  }
})

test('if all items are refused, finding that out takes little more than one try per item', () => {
  const { done, refused, tries } = run(many, new Set(many))
  assert.deepEqual([done, refused], [[], many])
  assert.ok(tries <= 1020, `${tries} tries`)
})

test('if every other item is refused, the rest are done in about two tries per item at most', () => {
  const { done, refused, tries } = run(many, new Set(many.filter((item) => item % 2 === 1)))
  assert.equal(done.length, 500)
  assert.equal(refused.length, 500)
  assert.ok(tries <= 2020, `${tries} tries`)
})
