import assert from 'node:assert/strict'
import { test } from 'node:test'
import { hasAccount, oidcVisitor } from './visitor.ts'

test('an address is verified only by a flag from the same source', () => {
  const email = 'ada@example.org'
  const accountsOf = (...sources: Record<string, unknown>[]) => oidcVisitor('1', sources, 'email').accounts
  assert.deepEqual(accountsOf({ email }, { email_verified: true }), [])
  assert.deepEqual(accountsOf({ email, email_verified: false, xms_edov: true }), [])
  assert.deepEqual(accountsOf({ email, xms_edov: true }, { email: 'other@example.org' }), [email])
  assert.deepEqual(accountsOf({ email, xms_edov: '1' }), [email])
  assert.deepEqual(accountsOf({ email, xms_edov: '0' }), [])
  assert.deepEqual(accountsOf({}, { email, email_verified: true }), [email])
})

test('a subject keeps its case, and no foreign letter passes for one of A to Z', () => {
  const fits = (claim: string, value: string) =>
    hasAccount(oidcVisitor('1', [{ [claim]: value }], claim), 'kim')
  assert.deepEqual([fits('sub', 'Kim'), fits('uid', 'Kim'), fits('uid', '\u212Aim')], [false, true, false])
})
