import assert from 'node:assert/strict'
import { test } from 'node:test'
import { until } from '../../../test/support/until.ts'
import { StatsSampler } from './stats-sampler.ts'

test('a blocked event loop shows in the next scrape, and only in that one', async (t) => {
  const sampler = new StatsSampler(() => ({ connections: 0, unsentBytes: 0, databaseConnections: 0 }))
  t.after(() => sampler.close())
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200)
  await until('the delay is reported', () => (sampler.takeLoopDelays().quantile(1) ?? 0) >= 100)
  assert.equal(sampler.takeLoopDelays().quantile(1), null)
})
