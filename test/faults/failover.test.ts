import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createCluster, createDatabase } from '../support/database.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { openNodes } from '../support/nodes.ts'
import { forStandby, openStandby } from '../support/standby.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { until } from '../support/until.ts'

test('a database standby that lacks the latest announcements takes over: everything else holds, and later announcements match its data', async (t) => {
  const { postgres: first } = await createCluster(forStandby)
  const [way, log] = [await openTcpProxy(first.port), await openTcpProxy(first.port)]
  const address = new URL(first.url('postgres'))
  address.port = String(way.port)
  const db = createDatabase({ clusterUrl: address.href })
  const house = await openNodes(t, ['node', 'node'], { db, grace: 3600 })
  const { sql } = house.fixture.db
  const standby = await openStandby(first, { port: log.port, synchronous: false })
  t.after(async () => {
    await Promise.all([way.close(), log.close()])
    await Promise.all([first.remove(), standby.remove()])
  })
  const meeting = await createMeetingFixture(sql, house, 3, { state: 1, allowrejoin: true })
  const members = await meeting.joinAll(0, 1, 2)
  const [chair, ann, bob] = members
  const vote = (answer: number) => ({ type: 'vote', question: 'Tea?', vote: answer })
  chair.send({ type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 5 })
  for (const member of members) await member.next('poll', ({ data }) => data !== null)
  bob.send(vote(0))
  await chair.line(`${meeting.name(2)} voted Yes`)
  const kept = await meeting.texts()
  await until('the standby has that', async () => {
    const { length } = await sql`select from pg_stat_replication where replay_lsn >= pg_current_wal_lsn()`
    return length === 1
  })

  log.isolate('both')
  ann.send(vote(1))
  for (const member of members) await member.line(`${meeting.name(1)} voted No`)
  await first.stop('immediate')
  await standby.exec('postgres', 'select pg_promote()')
  way.lead(standby.port)

  // If their vote still counted, this would be the last one.
  await until('the chair has voted', async () => {
    chair.send(vote(0))
    const [row] = await sql<{ votes: number }[]>`select count(*)::int votes from plenum.vote`.catch(() => [])
    return row?.votes === 2
  })
  for (const member of members) await member.line(`${meeting.name(0)} voted Yes`)
  const [poll] = await sql<{ ending: string | null }[]>`select ending from plenum.poll`
  assert.equal(poll?.ending, null, 'a vote counts that is not stored')
  ann.send(vote(0))
  for (const member of members) await member.line('Answer "Yes": 3 votes')
  const record = await meeting.texts()
  assert.deepEqual(record.slice(0, kept.length), kept)
  assert.ok(!record.includes(`${meeting.name(1)} voted No`))
  // A fresh page gets the stored record from either node.
  for (const node of house.nodes) {
    house.out.clear()
    for (const other of house.nodes) if (other !== node) house.out.add(other)
    const again = await meeting.join(2)
    await until('they have the record', () => again.texts().includes('Answer "Yes": 3 votes'))
    assert.deepEqual(again.texts().slice(0, record.length), record)
  }
})
