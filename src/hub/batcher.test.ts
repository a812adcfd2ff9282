import assert from 'node:assert/strict'
import { test } from 'node:test'
import { PostgresError } from 'postgres'
import { Batcher } from './batcher.ts'

/** An error with which the database refuses data because of its content. */
const refusal = Object.assign(Object.create(PostgresError.prototype) as Error, {
  severity: 'ERROR',
  code: '22021',
  message: 'no such character',
})

test('concurrent requests share one query, and each gets its own answer', async () => {
  const asked: (readonly number[])[] = []
  const batcher = new Batcher<number, number>(async (numbers) => {
    asked.push(numbers)
    await new Promise((resolve) => setImmediate(resolve))
    return numbers.map((number) => number * 2)
  }, 3)
  const first = Promise.all([1, 2, 3, 4].map((number) => batcher.ask(number)))
  assert.deepEqual(await first, [2, 4, 6, 8])
  assert.equal(await batcher.ask(5), 10)
  assert.deepEqual(asked, [[1, 2, 3], [4], [5]])
})

test('if two queries may be in flight, the first two requests go immediately and the rest go together', async () => {
  const asked: (readonly number[])[] = []
  const ask = async (numbers: readonly number[]): Promise<readonly number[]> => {
    asked.push(numbers)
    await new Promise((resolve) => setImmediate(resolve))
    return numbers
  }
  const batcher = new Batcher<number, number>(ask, 500, 2)
  assert.deepEqual(await Promise.all([1, 2, 3, 4].map((number) => batcher.ask(number))), [1, 2, 3, 4])
  assert.deepEqual(asked, [[1], [2], [3, 4]])
})

test('many waiting requests do not wait for an answer, until twice as many queries are in flight', async () => {
  const asked: (readonly number[])[] = []
  const ask = async (numbers: readonly number[]): Promise<readonly number[]> => {
    asked.push(numbers)
    return numbers
  }
  const batcher = new Batcher(ask, 500, 2, 0, 3)
  const numbers = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
  const answers = Promise.all(numbers.map((number) => batcher.ask(number)))
  assert.deepEqual(asked, [[1], [2], [3, 4, 5], [6, 7, 8]])
  assert.deepEqual(await answers, numbers)
  assert.deepEqual(asked.slice(4), [[9, 10, 11, 12]])
})

test('a request that the database refuses does not affect the others; if it does not answer, all of them fail', async () => {
  const batcher = new Batcher<number, number>(async (numbers) => {
    if (numbers.includes(0)) throw new Error('away')
    if (numbers.includes(3)) throw refusal
    return numbers
  })
  const results = await Promise.allSettled([1, 2, 3, 4, 5].map((number) => batcher.ask(number)))
  assert.deepEqual(
    results.map(({ status }) => status),
    ['fulfilled', 'fulfilled', 'rejected', 'fulfilled', 'fulfilled'],
  )
  const away = await Promise.allSettled([0, 1].map((number) => batcher.ask(number)))
  assert.ok(away.every(({ status }) => status === 'rejected'))
  assert.equal(await batcher.ask(1), 1)
})

test('with a gathering delay, a lone request goes immediately and later ones wait for more', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const asked: (readonly number[])[] = []
  const ask = async (numbers: readonly number[]): Promise<readonly number[]> => {
    if (asked.push(numbers) === 1) void batcher.ask(2)
    return numbers
  }
  const batcher = new Batcher(ask, 500, 1, 20)
  await batcher.ask(1)
  await new Promise((resolve) => setImmediate(resolve))
  const last = batcher.ask(3)
  t.mock.timers.tick(20)
  await last
  assert.deepEqual(asked, [[1], [2, 3]])
})
