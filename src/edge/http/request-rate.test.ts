import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Hono } from 'hono'
import { limitRate } from './request-rate.ts'

test('a client has 5,000 requests at once and then 200 a second, apart from changes that succeed', async () => {
  let [now, address] = [1, '192.0.2.1']
  const app = new Hono()
    .use(limitRate({ addressOf: () => address, maxPerAddress: () => 1000, clock: () => now }))
    .all('/', (c) => c.body(null))
  const served = async (count: number, method = 'GET'): Promise<number> => {
    let sum = 0
    for (let n = 0; n < count; n++) if ((await app.request('/', { method })).ok) sum++
    return sum
  }
  assert.deepEqual([await served(10, 'POST'), await served(5001)], [10, 5000])
  now += 1000
  assert.equal(await served(201), 200)
  address = '192.0.2.2'
  assert.equal(await served(1), 1)
})
