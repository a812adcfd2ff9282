import assert from 'node:assert/strict'
import { test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { holdMeetingWrites } from '../../src/meeting/preparation/meeting-tables.ts'
import { Association, openAssociation } from '../support/association.ts'
import { makeElection } from '../support/election.ts'
import { answersOf, makeLongVote, motion } from '../support/long-vote.ts'
import { moveTime } from '../support/move-time.ts'
import { startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

test('a vote that closes on two nodes', async (t) => {
  const flags = ['-bus', 'postgres']
  const club = await openAssociation(t, flags)
  const idle = new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link)
  await idle.start(flags)
  t.after(() => idle.plenum.kill())
  const { sql } = club.db
  const [chair, ben] = await club.addMembers([{ name: 'Ada' }, { name: 'Ben' }])
  const yes = { answers: answersOf([0]) }
  const endIn = (vote, seconds) => moveTime(sql, vote.id)`
    update plenum.long_vote set until = now() + make_interval(secs => ${seconds}) where meeting_id = ${vote.id}`
  const other = await makeLongVote(club, { chair })

  await t.test('counts what waits at the busy node, open or encrypted', async () => {
    const open = await makeLongVote(club, { chair })
    const secret = await makeElection(club, { chair, questions: [motion('Boat?')] })
    const ballot = await secret.ballot(ben, [0])
    const votes = [open, secret.vote]
    for (const vote of [other, open]) await vote.pathOf(ben)
    const { replies, late, rush } = await sql.begin(async (tx) => {
      // Requests about another vote wait for this lock, and hold up the node's queue.
      await holdMeetingWrites(tx, other.id)
      const rush = Promise.all(Array.from({ length: 8 }, () => other.as(ben, 'answers', yes)))
      const blocked = () =>
        tx`select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))`
      await until('the queue is held up', async () => (await blocked()).length >= 2)
      const replies = Promise.all([open.as(ben, 'answers', yes), secret.vote.as(ben, 'ballot', ballot)])
      // Once the node has answered a later request, it has received these two.
      await club.request('GET', '/healthz', {})
      for (const vote of votes) await endIn(vote, 4)
      await tx`select pg_sleep_until(until + interval '3 s') from plenum.long_vote where meeting_id = ${open.id}`
      return { replies, rush, late: open.as(chair, 'answers', yes) }
    })
    await rush
    assert.deepEqual(
      (await replies).map(({ status }) => status),
      [200, 200],
    )
    assert.equal((await late).json.code, 'voteOver')
    for (const vote of votes) {
      await vote.reaches('over')
      assert.deepEqual((await vote.desk()).results[0].outcome.tally, [1, 0, 0])
    }
  })

  await t.test('does not wait for a node that has died', async () => {
    await other.cast(ben, 0)
    await idle.plenum.kill()
    await sql`update plenum.long_backlog set seen_at = seen_at - interval '15 s'`
    assert.deepEqual((await other.end()).results[0].outcome.tally, [1, 0, 0])
  })
})

test('a vote counts what waits at a standby, which then withdraws its report', async (t) => {
  const club = await openAssociation(t)
  const { sql, url: database } = club.db
  const members = await club.addMembers(Array.from({ length: 30 }, (_, n) => ({ name: `Member ${n}` })))
  const vote = await makeLongVote(club, { chair: members[0] })
  const paths = await Promise.all(members.map((member) => vote.pathOf(member)))
  const standby = await startPlenum({ database, ready: false })
  t.after(() => standby.kill())
  await standby.logged(({ reason }) => /another Plenum/.test(reason), 20_000)
  await standby.logged(({ event }) => event === 'started')
  const yes = { method: 'POST', body: JSON.stringify({ answers: answersOf([0]) }) }
  const { replies } = await sql.begin(async (tx) => {
    // The closing waits for this lock too, ahead of the answers in the standby's queue.
    await holdMeetingWrites(tx, vote.id)
    const replies = Promise.all(paths.map((path) => fetch(standby.url(`${path}/vote.answers`), yes)))
    const blocked = () =>
      tx`select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))`
    await until('the queue is held up', async () => (await blocked()).length >= 2)
    await sql`update plenum.long_vote set until = now() + interval '3 s' where meeting_id = ${vote.id}`
    await tx`select pg_sleep_until(until + interval '3 s') from plenum.long_vote where meeting_id = ${vote.id}`
    return { replies }
  })
  assert.deepEqual(
    (await replies).map(({ status }) => status),
    members.map(() => 200),
  )
  await vote.reaches('over')
  assert.deepEqual((await vote.desk()).results[0].outcome.tally, [members.length, 0, 0])
  const reports = () => sql`select from plenum.long_backlog`
  await until('only the serving process has a report', async () => (await reports()).length === 1)
})
