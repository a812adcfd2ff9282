import assert from 'node:assert/strict'
import { readdir } from 'node:fs/promises'
import { test, type TestContext } from 'node:test'
import { lockSpace, locks } from '../../src/db/schema.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { releasedDatabase } from '../support/released-database.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

/** An older release's database, with a limit of two seconds for a statement. */
async function olderDatabase(t: TestContext) {
  const db = await releasedDatabase('votes-55.sql')
  t.after(() => db.drop())
  const limited = new URL(db.url)
  limited.searchParams.set('statement_timeout', '2000')
  return { db, url: limited.href }
}

test('a step may take longer than the limit for a statement, and its progress is shown', async (t) => {
  const { db, url } = await olderDatabase(t)
  await db.sql.unsafe(`
    create function slowly() returns trigger language plpgsql as 'begin perform pg_sleep(6); return new; end';
    create trigger slow before insert on plenum.migration for each row when (new.version = 70) execute function slowly()`)
  const { code, stdout, stderr } = await runPlenum(['migrate', '-dburl', url], { seconds: 90 })
  assert.equal(code, 0, stderr)
  assert.match(stdout, /up to date now/)
  assert.match(stderr, /step \d+ of \d+/)
})

test('check does not upgrade the tables under a server that is running', async (t) => {
  const { db, url } = await olderDatabase(t)
  const steps = async () => (await db.sql`select from plenum.migration`).count
  const before = await steps()
  const server = await holdTransaction(
    db.url,
    (tx) => tx`select pg_advisory_xact_lock(${lockSpace}, ${locks.lease})`,
  )
  const { code, stdout } = await runPlenum(['check', '-origin', '*', '-dburl', url])
  await server.rollback()
  assert.deepEqual([code, await steps()], [0, before])
  assert.match(stdout, /not checked while an older version serves/)
})

test('a meeting that is open at the upgrade keeps its board', async (t) => {
  const db = await releasedDatabase('clauses-163.sql')
  t.after(() => db.drop())
  const [{ member }] = await db.sql`
    insert into plenum.group_member (group_id, member_id)
    select id, (select min(member_id) from plenum.roll) from plenum.member_group where is_board returning member_id::int member`
  assert.equal((await runPlenum(['migrate', '-dburl', db.url])).code, 0)
  const boards = await db.sql`
    select state = 1 "isOpen", opened_board board from plenum.assembly join membership_meeting on id = meeting_id`
  assert.ok(boards.some(({ isOpen }) => isOpen))
  for (const { isOpen, board } of boards) assert.deepEqual(board, isOpen ? [member] : null)
})

test('an upgrade gives way to a locked table, and its further attempts make no further backup', async (t) => {
  const { db, url } = await olderDatabase(t)
  const shelf = await presenceFolder()
  const held = await holdTransaction(db.url, (tx) => tx`select from plenum.attachment`)
  const plenum = await startPlenum({ database: url, flags: ['-backups', shelf], ready: false })
  t.after(() => plenum.kill())
  const logged = (name: string) => until(name, () => plenum.logs.some(({ event }) => event === name), 60_000)
  try {
    await logged('waiting')
  } finally {
    await held.rollback()
  }
  await logged('migrated')
  assert.equal((await readdir(shelf)).filter((name) => name.includes('-upgrade-')).length, 1)
  assert.match(plenum.logs.find(({ event }) => event === 'waiting').reason, /upgrade.*lock timeout/)
})
