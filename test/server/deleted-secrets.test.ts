// Searches every byte of a data folder for what a count says it has deleted.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { localOptions } from '../../src/db/local/address.ts'
import { findCluster, launch } from '../../src/db/local/cluster.ts'
import { openPool } from '../../src/db/pool.ts'
import { applyMigrations } from '../../src/db/schema.ts'
import { doors } from '../../src/doors.ts'
import { listShelved } from '../../src/server/backup-shelf.ts'
import { signedMinutes } from '../support/advance.ts'
import { ask } from '../support/assembly.ts'
import { Association, createEmptyDatabase, openAssociation } from '../support/association.ts'
import { dataFolder } from '../support/data-folder.ts'
import { makeElection } from '../support/election.ts'
import { makeLongVote } from '../support/long-vote.ts'
import { enterPost, totals } from '../support/postal.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { restore } from '../support/restore.ts'
import { searchFolder, type Secrets } from '../support/search-folder.ts'
import { startSecretBallot } from '../support/secret-ballot-meeting.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'
import { signingFlags } from '../releases/evening.ts'

const folder = await dataFolder({ after })
const server = await folder.start(['-poll', '0.1', '-rate', '0'])
await until('the link', () => server.stdout.some((line) => line.includes('http://')))
const sql = openPool(localOptions(join(folder.path, 'postgres')), {
  max: 3,
  timezone: null,
  statementTimeoutMs: 0,
})
after(() => sql.end({ timeout: 0 }))
const link = server.stdout.find((line) => line.includes('http://')).trim()
const club = Object.assign(new Association({ sql }, `http://${server.listen}`, link), { plenum: server })
club.cookie = await club.signIn()
const names = ['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name) => ({ name }))
const members = await club.addMembers(names)
const [ada, bo, cy, di] = members

const search = (secrets: Secrets) => searchFolder(folder.path, secrets)

/** The values of a table's last row, as its file has them. The table must have one page. */
async function lastRowOf(table: string): Promise<Buffer> {
  await sql`checkpoint`
  const [{ page }] = await sql`select pg_read_binary_file(pg_relation_filepath(${table}::text)) page`
  const pointer = page.readUInt32LE(page.readUInt16LE(12) - 4)
  const [start, length] = [pointer & 0x7fff, pointer >>> 17]
  return page.subarray(start + page[start + 22], start + length)
}

const owed = async () =>
  (await sql`select distinct table_name from plenum.owed_rewrite order by 1`).map((row) => row.table_name)
const settled = () => until('nothing is owed', async () => (await owed()).length === 0, 60_000)
const backupsMade = () => server.logs.filter(({ event }) => event === 'backupMade').length

async function backUpNow(): Promise<void> {
  const before = backupsMade()
  await (await makeLongVote(club, { chair: ada })).end()
  await until('a backup is made', () => backupsMade() > before, 60_000)
}

test("a count leaves neither the key, a member's tie nor the postal entry in any file", async (t) => {
  // All that follows then fits into one segment of the log, which no checkpoint deletes.
  await sql`select pg_switch_wal()`
  const people = await makeElection(club, { chair: ada, terms: { byPost: true } })
  const { tracker } = await people.cast(bo, 1)
  const version = await enterPost(people.vote, [cy, di], totals([0, 2, 0]))
  const [{ key, counts }] =
    await sql`select server_key key, counts::text from plenum.election, plenum.postal_count`
  const id = Buffer.alloc(8)
  id.writeBigInt64LE(BigInt(bo))
  const secrets = {
    key: [key],
    tie: [
      Buffer.concat([id, Buffer.of(2 * tracker.length + 3), Buffer.from(tracker)]),
      `"${bo}","${tracker}"`,
    ],
    entry: [await lastRowOf('plenum.postal_count'), JSON.stringify(counts)],
  }
  await sql`analyze`
  await backUpNow()
  await sql`checkpoint`
  const before = await search(secrets)
  t.diagnostic(`before: ${JSON.stringify(before)}`)
  for (const files of Object.values(before))
    for (const place of ['postgres/data/base/', 'postgres/data/pg_wal/', 'backups/'])
      assert.ok(
        files.some((file) => file.startsWith(place)),
        place,
      )

  await people.vote.desk('postconfirm', { version })
  await people.vote.reaches('over')
  await settled()
  await server.logged(({ event }) => event === 'secretBackupDeleted', 60_000)
  const left = await search(secrets)
  t.diagnostic(`after: ${JSON.stringify(left)}`)
  assert.deepEqual(left, { key: [], tie: [], entry: [] })
})

test('a rewrite waits for older snapshots and for locks, holds up no running vote, and tells why it is late', async () => {
  const [counted, running] = [
    await makeLongVote(club, { chair: ada, terms: { names: 'totals' } }),
    await makeLongVote(club, { chair: ada }),
  ]
  await counted.cast(bo, 1)
  const answer = [await lastRowOf('plenum.written_vote')]
  const [reader, holder] = [await sql.reserve(), await sql.reserve()]
  await reader`begin isolation level repeatable read`
  await reader`select 1`
  await holder`begin`
  await holder`lock table plenum.written_vote in access share mode`
  await counted.end()
  const overdue = async (reason: RegExp) => {
    await sql`update plenum.owed_rewrite set owed_at = now() - interval '25 hours'`
    await server.logged((entry) => entry.event === 'rewriteOverdue' && reason.test(entry.reason))
    assert.match((await server.get('/healthz')).body, reason)
  }
  await overdue(/older than the count/)
  await reader`commit`
  await overdue(/plenum.written_vote is in use/)
  await running.cast(cy, 0)
  assert.equal((await sql`select from pg_locks where not granted`).length, 0)
  assert.notDeepEqual((await search({ answer })).answer, [])

  await holder`commit`
  for (const connection of [reader, holder]) connection.release()
  let casts = 0
  do await running.cast(di, casts++ % 2)
  while ((await owed()).length > 0)
  assert.deepEqual(await search({ answer }), { answer: [] })
  assert.equal((await running.as(di, 'json')).json.answers[0].choice, (casts - 1) % 2)
  await until('the server is healthy', async () => (await server.get('/healthz')).status === 200)
})

test("a meeting's ballot is in no backup, delays a rewrite by an hour, and leaves no key", async () => {
  const { key, ballot, give } = await startSecretBallot(club, members)
  const secrets = {
    key: [key.subarray(-64), key.toString('hex')],
    ballot: [ballot.pk, Buffer.from(ballot.pk).toString('hex')],
  }
  const counted = await makeLongVote(club, { chair: ada, terms: { names: 'totals' } })
  await counted.cast(bo, 1)
  await counted.end()
  await backUpNow()
  await backUpNow()
  assert.deepEqual(await owed(), ['plenum.written_vote'])
  await sql`checkpoint`
  for (const files of Object.values(await search(secrets)))
    assert.deepEqual([files.length > 0, files.filter((file) => file.startsWith('backups/'))], [true, []])
  await sql`update plenum.owed_rewrite set owed_at = now() - interval '61 minutes'`
  await settled()
  await give({ type: 'abortpoll' })
  await settled()
  assert.deepEqual(await search(secrets), { key: [], ballot: [] })
})

test('a server that is stopped right after a count leaves nothing, also in segments that were recycled', async () => {
  const people = await makeElection(club, { chair: ada })
  const [{ key }] = await sql`select server_key key from plenum.election where meeting_id = ${people.vote.id}`
  await server.stop()
  await runRecycling(key)
  assert.ok((await search({ key: [key] })).key.some((file) => file.includes('pg_wal')))
  club.plenum = await folder.start(['-poll', '30', '-rate', '0'])
  club.origin = `http://${club.plenum.listen}`
  await people.vote.desk('calloff', { reason: 'It was a slip' })
  await people.vote.reaches('over')
  await club.plenum.stop()
  assert.deepEqual(await search({ key: [key] }), { key: [] })
})

/** Runs the folder's PostgreSQL as 0.10.0 did, until several recycled segments have this text. */
async function runRecycling(text: string): Promise<void> {
  const cluster = await findCluster(join(folder.path, 'postgres'), {
    folders: process.env.PATH.split(':'),
    program: import.meta.filename,
  })
  const { child } = await launch(cluster, { listen_addresses: '', port: '5432' })
  for (let segment = 0; segment < 4; segment++) {
    await sql`select pg_logical_emit_message(true, 'test', ${text}::text)`
    await sql`select pg_switch_wal()`
  }
  await sql`checkpoint`
  const ahead =
    await sql`select from pg_ls_waldir() where name > pg_walfile_name(pg_current_wal_insert_lsn())`
  assert.ok(ahead.length > 1)
  child.kill('SIGINT')
  await until('PostgreSQL has ended', async () => (await folder.postgres()) === null)
}

test("the restore of a backup from a meeting's ballot aborts it, and the minutes say why", async (t) => {
  const shelf = join(await presenceFolder(), 'backups')
  const flags = await signingFlags()
  const other = await openAssociation(t, [...flags, '-backups', shelf])
  const ids = await other.addMembers(names)
  const { id, vote } = await startSecretBallot(other, ids)
  await other.plenum.stop()
  const [newest] = await listShelved(shelf)
  assert.equal(newest.occasion, 'stop')
  await restore(other, newest.path, { flags, args: ['-real'] })
  assert.equal(await ask(await other.join(id, ids[0]), { type: 'finish' }), 'done')
  const { text } = await signedMinutes(vote)
  assert.doesNotMatch(text, /An officer stopped/)
  assert.match(text, /The secret ballot on “Discharge the board\?” has no result. The server was restored/)
  assert.match((await vote.minutes('minutes.txt?form=short')).text, /so lacks its ballots/)
})

test("an upgrade removes the statistics of secret columns, and has earlier votes' tables rewritten", async (t) => {
  const db = await createEmptyDatabase()
  t.after(() => db.drop())
  const migrations = doors.map(({ schema }) => schema.migrations)
  await db.sql.begin((tx) => applyMigrations(tx, migrations, { upTo: 179 }))
  const key = 'the key of an earlier vote'
  await db.sql`
    insert into plenum.election (meeting_id, stage, tellers, threshold, server_key)
    select generate_series(1, 2), 'done', 0, 0, ${key}::text`
  await db.sql`insert into plenum.secret_period (vote_id, since, until) values (1, now(), now())`
  await db.sql`analyze plenum.election`
  await db.sql`update plenum.election set server_key = null where meeting_id = 1`
  await db.sql`delete from plenum.election`
  async function filesWithKey(): Promise<string[]> {
    await db.sql`checkpoint`
    const found = await db.sql`
      select name from unnest(array['pg_statistic', 'plenum.election']) name
      where position(convert_to(${key}::text, 'UTF8') in pg_read_binary_file(pg_relation_filepath(name))) > 0`
    return found.map(({ name }) => name)
  }
  assert.deepEqual(await filesWithKey(), ['pg_statistic', 'plenum.election'])

  assert.equal((await runPlenum(['init', '-dburl', db.url])).code, 0)
  const upgraded = await startPlenum({ database: db.url, poll: 0.1 })
  t.after(() => upgraded.kill())
  await until(
    'nothing is owed',
    async () => (await db.sql`select from plenum.owed_rewrite`).length === 0,
    60_000,
  )
  assert.deepEqual(await filesWithKey(), [])
  await db.sql`insert into plenum.election (meeting_id, stage, tellers, threshold, server_key) values (3, 'voting', 0, 0, ${key})`
  await db.sql`analyze plenum.election`
  assert.equal((await db.sql`select from pg_stats where attname = 'server_key'`).length, 0)
})
