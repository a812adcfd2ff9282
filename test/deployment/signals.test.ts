import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openServerFixture } from '../support/server-fixture.ts'

// A log reader may react to the first line, when the process has only just started.
test('a signal sent right after the first log line is handled', { timeout: 120_000 }, async (t) => {
  const fixture = await openServerFixture(t)
  for (let n = 0; n < 5; n++) {
    const plenum = await fixture.start({ listen: '127.0.0.1:0', ready: false })
    await plenum.logged(() => true, 20_000)
    plenum.signal('SIGHUP')
    assert.equal(await plenum.stop(), 0)
    assert.ok(plenum.logs.some(({ event }) => event === 'stopped'))
  }
})
