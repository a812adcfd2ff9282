import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Pending } from './pending.ts'

function open(...jobs: string[]): Pending<string> {
  let last = 0
  const pending = new Pending<string>(() => ++last, 0)
  pending.push(jobs)
  return pending
}

test('pending jobs are sent once to each owner; the report of who is connected precedes their jobs', () => {
  const pending = open('a', 'b')
  assert.deepEqual(pending.takeUnsent(), {
    after: 0,
    upTo: 2,
    jobs: [
      [1, 'a'],
      [2, 'b'],
    ],
  })
  assert.deepEqual(pending.takeUnsent(), { after: 2, upTo: 2, jobs: [] })
  pending.push(['c'])
  assert.deepEqual(pending.takeUnsent(), { after: 2, upTo: 3, jobs: [[3, 'c']] })
  pending.finished([1, 3], 0)
  pending.restart(['here'])
  assert.deepEqual(pending.takeUnsent(), {
    after: 0,
    upTo: 4,
    jobs: [
      [4, 'here'],
      [2, 'b'],
    ],
  })
})

test('unanswered jobs are resent after 4 s, then less and less often, until one is finished', () => {
  const pending = open('a', 'b')
  const late = (until: number): number[] =>
    Array.from({ length: until / 1000 + 1 }, (_, second) => second * 1000).filter((now) =>
      pending.isLate(now),
    )
  assert.deepEqual(late(40_000), [4000, 12_000, 28_000])
  pending.finished([1], 41_000)
  assert.deepEqual([pending.isLate(44_999), pending.isLate(45_000)], [false, true])
  pending.finished([2], 46_000)
  assert.equal(pending.isLate(90_000), false, 'nothing waits')
})

test('empty() resolves when all jobs are finished or taken back', async () => {
  for (const end of [
    (pending: Pending<string>) => pending.finished([1, 2], 0),
    (pending: Pending<string>) => void pending.takeAll(),
  ]) {
    const pending = open('a', 'b')
    let isEmpty = false
    const empty = pending.empty().then(() => (isEmpty = true))
    pending.finished([1], 0)
    await Promise.resolve()
    assert.equal(isEmpty, false)
    end(pending)
    await empty
    assert.equal(pending.size, 0)
  }
})

test('jobs may be answered and finished in any order, and the unsent ones stay unsent', () => {
  const pending = open('a', 'b', 'c')
  pending.takeUnsent()
  pending.push(['d', 'e'])
  assert.deepEqual(
    [3, 1, 9].map((n) => pending.get(n)),
    ['c', 'a', undefined],
  )
  pending.finished([2, 4, 9], 0)
  pending.finished([1], 0)
  assert.deepEqual(pending.takeUnsent().jobs, [[5, 'e']])
  assert.equal(pending.size, 2)
})
