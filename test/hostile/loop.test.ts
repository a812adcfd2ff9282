import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { after, test } from 'node:test'
import { loopProbe } from '../support/loop.ts'

/**
 * Reports when it is ready, then computes for as long as each input says (CPU time of all its threads, in
 * milliseconds).
 */
const program = `
  process.stdin.on('data', (ms) => {
    const from = process.cpuUsage()
    for (let used = 0; used < Number(ms) * 1000; ) {
      const { user, system } = process.cpuUsage(from)
      used = user + system
    }
    console.log('done')
  })
  console.log('here')
`

test('the event loop probe reports the longest turn since it was last queried', async () => {
  const probe = loopProbe()
  const child = spawn(process.execPath, [...probe.runtimeFlags, '-e', program], {
    env: { ...process.env, ...probe.env },
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  after(() => child.kill())
  const compute = async (ms: string): Promise<void> => {
    const done = once(child.stdout, 'data')
    child.stdin.write(ms)
    await done
  }
  await once(child.stdout, 'data')
  await probe.ask()
  await compute('60')
  await compute('20')
  const { maxTurnMs, cpuMs } = await probe.ask()
  assert.ok(maxTurnMs > 30 && maxTurnMs < 80, `${maxTurnMs} ms`)
  assert.ok(cpuMs > maxTurnMs + 10, `${cpuMs} ms`)
  await compute('5')
  const later = await probe.ask()
  assert.ok(later.maxTurnMs > 2 && later.maxTurnMs < 20, `${later.maxTurnMs} ms`)
  // An idle process has no turns.
  await new Promise((resolve) => setTimeout(resolve, 200))
  assert.ok((await probe.ask()).turns < 20)
})
