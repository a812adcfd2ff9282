import assert from 'node:assert/strict'
import { test } from 'node:test'
import { patternOf } from '../../test/support/topic-hub.ts'
import { regrant, maxPatterns } from './grants.ts'
import type { Pattern } from './pattern.ts'

test('a token that allows a thousand topics costs no more than the number that a reader may hold', () => {
  let looks = 0
  const held = Array.from({ length: maxPatterns }, (_, n) => {
    const requested = patternOf(`${'*.'.repeat(n % 10)}#`)
    const pattern: Pattern = {
      text: `old${n}`,
      get end() {
        looks++
        return 'any' as const
      },
    }
    return { requested, pattern, since: n }
  })
  const allowed = Array.from({ length: 1000 }, (_, n) => patternOf(`${'a.'.repeat(10)}new${n}`))
  const grants = regrant(held, allowed, 7)
  assert.equal(grants.length, maxPatterns)
  assert.ok(grants.every(({ since }) => since === 7))
  // contains() reads the property a few times.
  assert.ok(looks <= 10 * maxPatterns ** 2, `${looks} looks`)
})
