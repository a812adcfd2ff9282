import assert from 'node:assert/strict'
import { test } from 'node:test'
import { TokenBucket } from '../../hub/rate.ts'
import { viewOf } from '../view.ts'
import { DocumentOwner } from './owner.ts'

test('snapshots count toward the bus limit, because a mere join can ask for all keys', async () => {
  const value = Buffer.alloc(100_000)
  const keys = [{ name: Buffer.from('long'), value, version: 1 }]
  const view = viewOf({ number: '1', counted: false, length: 0, keys })
  const pace = new TokenBucket(value.length, value.length)
  const deps = { replica: { view }, stream: {}, followers: () => [2], pace, clock: () => 0 }
  const owner = new DocumentOwner(deps as unknown as ConstructorParameters<typeof DocumentOwner>[0])
  assert.equal(await owner.load(), view)
  assert.ok(pace.spend(1, 0) > 0, 'the next message has to wait')
})
