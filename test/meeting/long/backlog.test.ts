import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isOnlyServer, Lease } from '../../../src/db/lease.ts'
import { hasBacklog, inBacklog } from '../../../src/meeting/long/backlog.ts'
import { openAssociation } from '../../support/association.ts'
import { connect } from '../../support/database.ts'
import { until } from '../../support/until.ts'

test('the closing waits a second beside another server, and alone only for what has arrived in time', async (t) => {
  const club = await openAssociation(t)
  const { sql, url } = club.db
  const events = { gained: async () => {}, lost() {}, waits() {} }
  const lease = new Lease(connect(url, 1, 0), events, { type: 'alone', what: 'the meetings' })
  const end = '2020-01-01T12:00:00.000Z'
  const waitsAfter = (ms: number) =>
    hasBacklog(sql, { now: new Date(Date.parse(end) + ms).toISOString() }, end)
  try {
    await until('both servers are there', () => /another Plenum/.test(lease.waitsFor ?? ''))
    assert.deepEqual([await waitsAfter(999), await waitsAfter(1000)], [true, false])

    await club.plenum.stop()
    await until('this one is alone', () => isOnlyServer(sql))
    assert.equal(await waitsAfter(0), false)
    let time = 0
    await inBacklog(
      () => time,
      async () => {
        time = 5000
        assert.deepEqual([await waitsAfter(4999), await waitsAfter(5000)], [true, false])
      },
    )

    // A node that has lost its lock may still hold requests.
    await sql`insert into plenum.long_backlog (node, oldest_at, seen_at) values (gen_random_uuid(), ${end}, now())`
    assert.equal(await waitsAfter(5000), true)
  } finally {
    await lease.close()
  }
})
