import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import type { Meeting } from '../model/view.ts'
import { Sealer } from './sealer.ts'

/** Finishes a meeting whose seal fails once, and whose minutes then fail twice. */
async function finish(t: TestContext) {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const seen = { seals: 0, writes: 0, failures: 0, said: 0 }
  const timeout = () => Promise.reject(new Error('statement timeout'))
  const sealed = { seal: { id: 9, t: 1, hash: 'ab', isChanged: false }, changed: [] }
  const sealer = new Sealer({
    ending: (work) => work(),
    address: '…',
    seal: () => (++seen.seals === 2 ? timeout() : Promise.resolve(sealed)),
    finished: () => (++seen.writes <= 2 ? timeout() : Promise.resolve(false)),
    push: ({ isSaid }) => void (seen.said += Number(isSaid)),
    changed() {},
    failed: () => {
      seen.failures++
    },
  })
  const view = { assembly: {}, state: 'open' } as Meeting
  sealer.follow(view, [])
  await setImmediate()
  sealer.follow(view, [{ type: 'stateChanged', state: 'finished' } as never])
  await setImmediate()
  const waitMinutes = async (minutes: number) => {
    for (let n = 0; n < minutes; n++) {
      t.mock.timers.tick(60_000)
      await setImmediate()
    }
  }
  return { sealer, seen, waitMinutes }
}

test('the end is sealed and its minutes are written after failures, and it is announced once', async (t) => {
  const { seen, waitMinutes } = await finish(t)
  assert.deepEqual(seen, { seals: 2, writes: 0, failures: 1, said: 0 })
  await waitMinutes(4)
  assert.deepEqual(seen, { seals: 5, writes: 3, failures: 3, said: 1 })
})

test('that goes on after everybody has left, and then stops', async (t) => {
  const { sealer, seen, waitMinutes } = await finish(t)
  sealer.close()
  await waitMinutes(20)
  assert.deepEqual([seen.seals, seen.writes], [5, 3])
})
