import assert from 'node:assert/strict'
import { Socket } from 'node:net'
import { test, type TestContext } from 'node:test'
import { ConnectionLimits } from './connection-limits.ts'

/** Two connections at a limit of two. The older one has just sent a request. */
function openTwo(t: TestContext) {
  t.mock.timers.enable({ apis: ['setInterval', 'Date'] })
  const sizes = { maxConnections: 0, maxPerAddress: 0, maxPending: 2, requestTimeoutMs: 4000 }
  const limits = new ConnectionLimits(
    { ...sizes, behindProxy: true, trustedHops: 1 },
    () => Date.now(),
    () => undefined,
  )
  const active = new Socket()
  const idle = new Socket()
  limits.connected(active, 'listen')
  limits.connected(idle, 'listen')
  t.mock.timers.tick(3000)
  limits.requested(active)
  return { limits, active, idle }
}

test('a new connection replaces the one that has been idle longest, and not the oldest', (t) => {
  const { limits, active, idle } = openTwo(t)
  limits.connected(new Socket(), 'listen')
  assert.deepEqual([active.destroyed, idle.destroyed], [false, true])
})

test('an idle connection times out although an older one is active', (t) => {
  const { active, idle } = openTwo(t)
  t.mock.timers.tick(1000)
  assert.deepEqual([active.destroyed, idle.destroyed], [false, true])
})
