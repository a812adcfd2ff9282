// runner: deno
import assert from 'node:assert/strict'
import { readdir } from 'node:fs/promises'
import { after, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { lockSpace, locks, serverLockSpace } from '../../src/db/schema.ts'
import { createEmptyDatabase } from '../support/association.ts'
import { changeBundle } from '../support/changed-bundle.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { Random } from '../support/random.ts'
import { ScriptedMeeting } from '../support/scripted-meeting.ts'
import { openPages, openServerFixture, type ServerFixture } from '../support/server-fixture.ts'
import { type Plenum, runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

// The built server plays the older version. The newer one has one more migration.
const { bundle, remove } = await changeBundle(
  /\bownMigrations = \{/,
  '$& 9999: "alter table plenum.poll add later integer",',
)
after(remove)

const isMigrated = async ({ db }: Pick<ServerFixture, 'db'>) =>
  (await db.sql`select from plenum.migration where version = 9999`).count === 1

const readiness = (plenum: Plenum) => plenum.get('/readyz').catch(() => ({ status: 0, body: '' }))
const ready = (plenum: Plenum) =>
  until('it is ready', async () => (await readiness(plenum)).status === 200, 30_000)

async function startNewer(fixture: ServerFixture, ...flags: string[]): Promise<Plenum> {
  const newer = await fixture.start({ bundle, ready: false, flags: ['-rate', '0', ...flags] })
  const saysWhy = async () => /need an upgrade.*older Plenum has stopped/.test((await readiness(newer)).body)
  await until('it says why it waits', saysWhy, 30_000)
  assert.equal((await readiness(newer)).status, 503)
  return newer
}

const serverSessions = ({ db }: ServerFixture) => db.sql`
  select distinct pid from pg_locks
  where locktype = 'advisory' and (classid = ${serverLockSpace} or (classid = ${lockSpace} and objid = ${locks.lease}))
    and database = (select oid from pg_database where datname = current_database())`

test('a newer standby migrates once the older server has stopped, and no line or vote is lost', async (t) => {
  const fixture = await openServerFixture(t)
  const { sql } = fixture.db
  const older = await fixture.start()
  let active = older
  const target = { socketUrl: (path: string) => active.socketUrl(path) }
  const meeting = await createMeetingFixture(sql, target, 4, { state: 1, allowrejoin: true })
  const pages = await openPages(t, meeting, target, [0, 1, 2, 3])
  const script = new ScriptedMeeting(sql, meeting, pages, { random: new Random(1) })
  t.after(() => script.pause())
  script.resume()

  const newer = await startNewer(fixture)
  await until('a poll runs', async () => (await sql`select from plenum.vote`).count > 0, 30_000)
  assert.equal(await isMigrated(fixture), false)

  await older.stop()
  active = newer
  await ready(newer)
  assert.ok(await isMigrated(fixture))
  await script.settle(40_000)
  await script.check()
  assert.deepEqual(
    (await script.comings()).filter((text) => !text.endsWith(' joined the meeting')),
    [],
  )
})

test('newer nodes wait for the last older one, hold no lock meanwhile, and then back up and migrate once', async (t) => {
  const bus = ['-bus', 'postgres']
  const fixture = await openServerFixture(t, { flags: bus }, createEmptyDatabase(t))
  assert.equal((await runPlenum(['init', '-dburl', fixture.db.url])).code, 0)
  const older = [await fixture.start(), await fixture.start()]
  const shelf = await presenceFolder()
  const upgradeBackups = async () => (await readdir(shelf)).filter((name) => name.includes('-upgrade-'))
  const newer = await Promise.all([1, 2].map(() => startNewer(fixture, ...bus, '-backups', shelf)))
  await older[0].stop()
  await wait(1000)
  assert.deepEqual([await isMigrated(fixture), (await serverSessions(fixture)).count], [false, 1])
  assert.deepEqual(await upgradeBackups(), [])
  await older[1].stop()
  await Promise.all(newer.map(ready))
  assert.equal((await upgradeBackups()).length, 1)
  assert.equal(newer.flatMap(({ logs }) => logs).filter(({ event }) => event === 'migrated').length, 1)
})

test('a server that serves only the chat holds up an upgrade too, and a waiting one stops at once', async (t) => {
  const fixture = await openServerFixture(t, { flags: ['-chat'] }, createEmptyDatabase(t))
  await fixture.start()
  await until('it shows itself', async () => (await serverSessions(fixture)).count === 1)
  const newer = await startNewer(fixture, '-chat')
  assert.equal(await newer.stop(), 0)
  assert.equal(await isMigrated(fixture), false)
})

test('migrate and init refuse at once beside an older server, and make no backup', async (t) => {
  const fixture = await openServerFixture(t, {}, createEmptyDatabase(t))
  const shelf = await presenceFolder()
  const env = { PLENUM_DBURL: fixture.db.url, PLENUM_BACKUPS: shelf }
  assert.equal((await runPlenum(['init'], { env })).code, 0)
  const older = await fixture.start()
  for (const command of ['migrate', 'init']) {
    const { code, stderr } = await runPlenum([command], { bundle, env })
    assert.equal(code, 1)
    assert.match(stderr, /an older Plenum still runs on this database: stop it first, and its standbys/)
  }
  assert.deepEqual([await isMigrated(fixture), await readdir(shelf)], [false, []])

  await older.stop()
  await until('its locks are gone', async () => (await serverSessions(fixture)).count === 0)
  const runs = await Promise.all([1, 2, 3].map(() => runPlenum(['migrate'], { bundle, env })))
  for (const { code, stderr } of runs) assert.equal(code, 0, stderr)
  assert.equal(runs.filter(({ stdout }) => /steps done: 1/.test(stdout)).length, 1)
  assert.equal((await readdir(shelf)).length, 1)
})

test('an older server that was cut off during the upgrade ends, instead of serving the newer tables', async (t) => {
  const fixture = await openServerFixture(t)
  const older = await fixture.start()
  const newer = await startNewer(fixture)
  older.signal('SIGSTOP')
  for (const { pid } of await serverSessions(fixture))
    await fixture.db.sql`select pg_terminate_backend(${pid})`
  await ready(newer)
  older.signal('SIGCONT')
  await until('the older one ends', () => older.hasExited, 20_000)
  assert.equal((await older.exited).code, 1)
  assert.match(older.stderr.join('\n'), /at version 9999, newer than/)
})
