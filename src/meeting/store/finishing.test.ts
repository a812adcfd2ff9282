import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate as later } from 'node:timers/promises'
import { finishing } from './finishing.ts'

test('a meeting is finished by one at a time, also after a failure, and holds up no other meeting', async () => {
  const done: string[] = []
  const first = finishing(1, async () => {
    await later()
    done.push('sealer')
    throw new Error('lost')
  })
  const others = [finishing(1, async () => done.push('reader')), finishing(2, async () => done.push('other'))]
  await assert.rejects(first, /lost/)
  await Promise.all(others)
  assert.deepEqual(done, ['other', 'sealer', 'reader'])
})
