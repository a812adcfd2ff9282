import assert from 'node:assert/strict'
import { test } from 'node:test'
import { amend } from './amend.ts'
import { amendments } from './amendments.ts'

test('an amendment changes exactly one place', () => {
  const entry = { file: 'a.test.ts', before: '3', after: '$&4', reason: 'Corrected' }
  assert.equal(amend('equal(n, 3)', entry), 'equal(n, $&4)')
  assert.throws(() => amend('equal(3, 3)', entry), /2 times/)
  assert.throws(() => amend('equal(n, 5)', entry), /0 times/)
})

test('each amendment has a reason, and removes no assertion', () => {
  const assertionsIn = (text: string): number => text.split('assert').length
  for (const { file, before, after, reason } of amendments) {
    assert.ok(reason, file)
    assert.ok(assertionsIn(after) >= assertionsIn(before), `${file}: ${before}`)
  }
})
