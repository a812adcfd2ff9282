import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isEnding, nextAdvice, nextAttempt, renewalTime, restUntil } from './schedule.ts'

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000]
const lasting = (days) => ({ validFrom: new Date(0), validTo: new Date(days * day) })
const window = (start, end, askAgainAt = 0) => ({ start: start * day, end: end * day, askAgainAt })

test("a certificate is renewed at two thirds, or within the authority's window unless that is too late", () => {
  assert.equal(renewalTime(lasting(90), null, 0.5), 60 * day)
  assert.equal(renewalTime(lasting(90), window(10, 12), 0.5), 11 * day)
  assert.equal(renewalTime(lasting(90), window(100, 101), 0), 75 * day)
})

test('people are warned in the last quarter of its life, and at most 30 days ahead', () => {
  const days = (lifetime, ...nows) => nows.map((now) => isEnding(lasting(lifetime), now * day))
  assert.deepEqual(days(90, 67, 68, 91), [false, true, true])
  assert.deepEqual(days(365, 334, 336), [false, true])
})

test('failed checks stay within five in an hour, and a wait that the authority asks for is kept', () => {
  let now = 0
  for (let failures = 1; failures <= 5; failures++)
    now = nextAttempt({ kind: 'closed', notBefore: 0 }, failures, now)
  assert.ok(now > hour)
  assert.equal(nextAttempt({ kind: 'closed', notBefore: 0 }, 1, 0), minute)
  assert.equal(nextAttempt({ kind: 'away', notBefore: 0 }, 5000, 0), hour)
  assert.equal(nextAttempt({ kind: 'limit', notBefore: 2 * day }, 1, 0), 2 * day)
  assert.equal(nextAttempt({ kind: 'limit', notBefore: 900 * day }, 1, 0), 7 * day)
})

test('a year with a closed port stays below the 1,152 failed checks that pause a name', () => {
  let failures = 0
  for (let now = 0; now < 365 * day;) now = nextAttempt({ kind: 'closed', notBefore: 0 }, ++failures, now)
  assert.ok(failures > 365 && failures < 1152, String(failures))
})

test('neither a wrong clock nor a confused authority causes a flood of requests', () => {
  assert.equal(restUntil(lasting(90), 0, 60 * day), 0)
  assert.equal(restUntil(lasting(90), 60 * day, 60 * day + minute), 61 * day + minute)
  assert.deepEqual(
    [null, window(1, 2, 1), window(1, 2, 9 * day)].map((one) => nextAdvice(one, 0)),
    [6 * hour, 5000, day],
  )
})
