import assert from 'node:assert/strict'
import { test } from 'node:test'
import { renewalId } from './der.ts'

test("a certificate's name for ARI is that of the example in RFC 9773", () => {
  const raw = Buffer.from('301f0603551d2304183016801469885b6b87464041e1b37b847ba0ae2cde01c8d4', 'hex')
  assert.equal(renewalId({ raw, serialNumber: '87654321' }), 'aYhba4dGQEHhs3uEe6CuLN4ByNQ.AIdlQyE')
  assert.equal(renewalId({ raw, serialNumber: '0765' }), 'aYhba4dGQEHhs3uEe6CuLN4ByNQ.B2U')
  assert.equal(renewalId({ raw: Buffer.alloc(40), serialNumber: '01' }), null)
})
