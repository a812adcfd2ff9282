import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeStampPair } from './sign.ts'

test('no key that stamps ballots begins with a zero byte, as one in 256 would by chance', async () => {
  const pairs = await Promise.all(Array.from({ length: 2000 }, makeStampPair))
  const firstBytes = pairs.map(({ publicKey }) => publicKey.export({ type: 'spki', format: 'der' })[12])
  assert.equal(firstBytes.filter((byte) => byte === 0).length, 0)
})
