import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allCostly } from '../support/costly/all.ts'
import { openServerFixture } from '../support/server-fixture.ts'

for (const { name, options, cases } of allCostly)
  test(`the costliest input at the ${name} door is dealt with, and causes no server error`, async (t) => {
    const fixture = await openServerFixture(t, await options())
    const plenum = await fixture.start()
    for await (const { what, play } of cases({ plenum, ...fixture.db }))
      await t.test(what, async () => {
        await play(async () => {})
        assert.equal((await plenum.get('/readyz')).status, 200)
      })
    assert.deepEqual(plenum.logs.filter(({ level }) => level === 'error').slice(0, 3), [])
  })
