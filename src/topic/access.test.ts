import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sign } from 'hono/jwt'
import { Access } from './access.ts'

test('a token that was good a moment ago still expires, and vouches for no other', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: 1_000_000 })
  const secret = 'a secret of thirty-two characters or more'
  const reasons = []
  const access = await Access.open({ jwtKey: Buffer.from(secret), open: [], publishable: [] }, (reason) =>
    reasons.push(reason),
  )
  const token = await sign({ exp: 1010 }, secret)
  assert.equal((await access.rightsOf(token)).leftMs, 10_000)
  assert.equal(await access.rightsOf(await sign({ exp: 1010 }, `${secret}?`)), null)
  t.mock.timers.tick(9000)
  assert.equal((await access.rightsOf(token)).leftMs, 1000)
  t.mock.timers.tick(1000)
  assert.equal(await access.rightsOf(token), null)
  assert.deepEqual(reasons, ['the signature of the token is wrong', 'the token has expired (exp)'])
})
