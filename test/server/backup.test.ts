// runner: deno
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { createHash, randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdtemp, open, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { after, before, suite, test, type TestContext } from 'node:test'
import { promisify } from 'node:util'
import { gunzipSync, gzipSync } from 'node:zlib'
import type { Sql } from 'postgres'
import { BackupRefused } from '../../src/db/backup/backup.ts'
import { listPapers, readPaper, storePaper } from '../../src/secretariat/papers.ts'
import { openBackup, pack } from '../../src/db/backup/file.ts'
import { streamBackup } from '../../src/server/backup.ts'
import { parseInvocation } from '../../src/server/settings/invocation.ts'
import { dataFolder } from '../support/data-folder.ts'
import type { Database } from '../support/database.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import { readDump } from '../releases/dump-files.ts'
import { emptyDatabase, releasedDatabase } from '../support/released-database.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'
import { testKey } from '../support/verifiers.ts'

const oddText = 'tab\t line\n \\N \\. "quote" \'{a,b}\' 🗳️ \u2028 NULL'

/** All rows, sequences and foreign keys, as PostgreSQL itself writes them. */
async function contents(sql: Sql): Promise<Record<string, unknown>> {
  const all: Record<string, unknown> = {}
  await sql.begin(async (tx) => {
    await tx`set local timezone = 'UTC'`
    for (const { name } of await tx`
      select format('%I.%I', schemaname, tablename) as name from pg_tables where schemaname !~ '^(pg_|information)'`)
      all[name] = (await tx.unsafe(`select to_jsonb(t.*)::text r from ${name} t`))
        .map(({ r }) => String(r))
        .toSorted()
    for (const { name, value } of await tx`
      select schemaname || '.' || sequencename as name, last_value::text as value from pg_sequences`)
      all[name] = value
    all['references'] = (await tx`select conname::text from pg_constraint where contype = 'f'`)
      .map(({ conname }) => String(conname))
      .toSorted()
  })
  // A restore numbers the documents anew, so their rows are compared by id.
  for (const { number, id } of (all['plenum.document'] ?? []).map((row) => JSON.parse(row)))
    for (const table of ['document', 'document_part', 'document_key', 'document_session'])
      all[`plenum.${table}`] = all[`plenum.${table}`]
        .map((row) => row.replace(new RegExp(`(?<="(?:number|document)": )${number}\\b`), id))
        .toSorted()
  delete all['plenum.document_number_seq']
  // A folder's server does this work by itself, and strikes it off.
  delete all['plenum.owed_rewrite']
  return all
}

suite('backup and restore', () => {
  let db: Database
  let folder: string
  let file: string
  let key: string
  let made: Awaited<ReturnType<typeof runPlenum>>
  let expected: Record<string, unknown>
  const backup = (to: string, options = {}) =>
    runPlenum(['backup', to, '-dburl', db.url, '-signkey', key], options)

  async function target(t: TestContext) {
    const empty = await emptyDatabase()
    t.after(() => empty.drop())
    const files = await mkdtemp(join(folder, 'files-'))
    const args = (from: string) => ['restore', from, '-dburl', empty.url, '-files', files]
    return { ...empty, files, args }
  }

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'plenum-backup-'))
    ;[file, key] = [join(folder, 'club.plenum'), join(folder, 'key.pem')]
    await writeFile(key, testKey)
    db = await releasedDatabase()
    assert.equal((await runPlenum(['migrate', '-dburl', db.url])).code, 0)
    await db.sql`insert into plenum.association (name) values (${oddText})`
    await storePaper(db.sql, 1, { item: null, name: '' }, Buffer.alloc(1_120_000, '%PDF-'))
    await db.sql`insert into plenum.link_log (action) select 'export' from generate_series(1, 5001)`
    await db.sql`create table visitors (name text)`
    made = await backup(file)
    // The backup has logged itself.
    expected = await contents(db.sql)
    delete expected['public.visitors']
    // A meeting is under way, so a restore makes a copy.
    const head = JSON.parse(
      gunzipSync(await readFile(file))
        .toString()
        .split('\n', 1)[0],
    )
    const since = head.made.replace(/\.?0*Z$/, '+00:00')
    expected['plenum.restore'] = [
      `{"is_copy": true, "real_at": null, "lost_since": "${since}", "is_reviewed": false, "takeover_url": null}`,
    ]
  })
  after(async () => {
    await db.drop()
    await rm(folder, { recursive: true })
  })

  test('a backup is private, and says what it leaves out and that it holds the keys of a running vote', async () => {
    assert.equal(made.code, 0, made.stderr)
    assert.equal((await stat(file)).mode & 0o777, 0o600)
    assert.match(made.stderr, /left out.*public\.visitors/)
    assert.match(made.stderr, /a secret vote is under way/)
  })

  test('an empty database gets every row, sequence and key back, and only once', async (t) => {
    const { sql, files, args } = await target(t)
    const { code, stdout, stderr } = await runPlenum(args('-'), { redirect: `< '${file}'` })
    assert.equal(code, 0, stderr)
    assert.deepEqual(await contents(sql), expected)
    assert.equal(await readFile(join(files, 'signing.pem'), 'utf8'), testKey)
    assert.match(stdout, /give the server -signkey/)
    assert.match((await runPlenum(args(file))).stderr, /needs an empty database/)
  })

  test('a new folder serves the same signed minutes, and its own backup has its settings', async (t) => {
    // The machine's oldest PostgreSQL, so that the backup changes version twice where there are two.
    const [oldest] = (await readdir('/usr/lib/postgresql').catch(() => [])).filter(
      (name) => Number(name) >= 14,
    )
    const PATH = `/usr/lib/postgresql/${oldest}/bin:${process.env['PATH']}`
    const club = await dataFolder(t, 'club', { env: { PATH } })
    const restored = await club.run(['restore', file])
    assert.equal(restored.code, 0, restored.stderr)
    await writeFile(join(club.path, 'settings'), 'PLENUM_GRACE=77\n')
    const again = join(club.around, 'again.plenum')
    assert.equal((await club.run(['backup', again])).code, 0)
    assert.match(gunzipSync(await readFile(again)).toString(), /"settings":"PLENUM_GRACE=77/)
    const { sql, args } = await target(t)
    assert.equal((await runPlenum(args(again))).code, 0)
    assert.equal((await sql`delete from plenum.link_log where id = 5003 and action = 'backup'`).count, 1)
    assert.equal((await sql`delete from plenum.activity where id = 2 and act = 'backupMade'`).count, 1)
    assert.deepEqual(await contents(sql), {
      ...expected,
      'plenum.link_log_id_seq': '5003',
      'plenum.activity_id_seq': '2',
    })

    const server = await club.start()
    const { downloads } = JSON.parse(readDump('schema-26.json'))
    const path = Object.keys(downloads).find((path) => path.includes('minutes'))!
    const minutes = join(club.around, 'minutes.json')
    await writeFile(minutes, (await server.get(path)).body)
    assert.match((await runPlenum(['verify', minutes])).stdout, /^ok +Signed by key/m)
    assert.equal(await club.read('signing.pem'), testKey)
    assert.deepEqual(server.stdout, [])
    assert.match((await club.run(['restore', file])).stderr, /in use by another Plenum/)
  })

  test('a backup of an older schema is migrated', async (t) => {
    const old = await releasedDatabase()
    t.after(() => old.drop())
    const to = join(folder, 'old.plenum')
    assert.match(
      (await runPlenum(['backup', to, '-dburl', old.url])).stderr,
      /database of pgeu-system.*pg_dump/,
    )
    assert.ok(!existsSync(to))
    await old.sql`drop schema public cascade`
    assert.equal((await runPlenum(['backup', to, '-dburl', old.url])).code, 0)
    const { sql, url, args } = await target(t)
    assert.equal((await runPlenum(args(to))).code, 0)
    assert.equal((await runPlenum(['migrate', '-dburl', url])).stdout, 'schema plenum is up to date')
    assert.deepEqual((await contents(sql))['plenum.ballot'], expected['plenum.ballot'])

    await old.sql`update plenum.ballot_key set private_key = null`
    const shelf = join(folder, 'before-upgrades')
    for (const said of [/steps done/, /up to date$/])
      assert.match((await runPlenum(['migrate', '-dburl', old.url, '-backups', shelf])).stdout, said)
    const [name, ...more] = await readdir(shelf)
    assert.deepEqual([name.includes('-upgrade-'), more], [true, []])
    assert.match(gunzipSync(await readFile(join(shelf, name))).toString(), /^.*"schema":26,/)
  })

  test('papers that were stored whole are saved in the same format, read in pieces, and migrated', async (t) => {
    const old = await releasedDatabase('votes-55.sql')
    t.after(() => old.drop())
    const bodies = [10, 3_000_001, 1_000_000, 0].map((bytes) => randomBytes(bytes))
    const names = ['a', '","\\x', `\\x${'abc'.repeat(300_001)}!`, 'ä"{'.repeat(200_000)]
    for (const [n, body] of bodies.entries())
      await old.sql`insert into plenum.attachment (meeting_id, name, body) values (99, ${names[n]}, ${body})`
    const to = join(folder, 'whole.plenum')
    assert.equal((await runPlenum(['backup', to, '-dburl', old.url])).code, 0)
    const saved = await readFile(to)
    assert.ok(gunzipSync(saved).includes(JSON.stringify(`\\x${bodies[1].toString('hex')}`)))
    for await (const entry of (await openBackup(Readable.from([saved]))).entries)
      assert.ok(JSON.stringify(entry).length < 2_000_000)
    const { sql, args } = await target(t)
    const { code, stderr } = await runPlenum(args(to))
    assert.equal(code, 0, stderr)
    const papers = await listPapers(sql, 99)
    for (const [n, body] of bodies.entries()) {
      assert.ok(papers[n].name === names[n] && body.equals(await buffer(readPaper(sql, papers[n]))))
      assert.equal(papers[n].sha256, createHash('sha256').update(body).digest('hex'))
    }
  })

  test('a damaged, cut, newer or foreign file is named, and nothing is restored', async (t) => {
    const { sql, files, args } = await target(t)
    const whole = await readFile(file)
    const text = gunzipSync(whole).toString()
    const flipped = (at: number) => Buffer.from(whole).fill(whole.at(at)! ^ 0x10, at, at + 1)
    const resealed = (changed: string) =>
      buffer(pack(Readable.from([changed.replace(/\{"sha256".*\n$/, '')])))
    const cases: [Buffer | string, RegExp][] = [
      [whole.subarray(0, whole.length >> 1), /is incomplete/],
      [whole.subarray(0, -3), /is incomplete/],
      ['', /is incomplete/],
      [Buffer.from(whole).fill(7, 9000, 9100), /is damaged|is incomplete/],
      [flipped(whole.length - 6), /is damaged/],
      [gzipSync(text.replace(/\n\[.*/, '')), /is damaged/],
      [gzipSync(text.replace(/"schema":\d+/, '"schema":9999')), /made by a newer Plenum/],
      [gzipSync(text.replace('backup-1', 'backup-2')), /made by a newer Plenum/],
      [gzipSync(text.replace('export', 'exporT')), /is damaged \(its checksum/],
      [await resealed(text.replace('"name":"poll"', '"name":"pg_authid"')), /makes no table "pg_authid"/],
      [gzipSync('name,email\n'), /is not a backup/],
      ['name,email\n', /is not a backup/],
    ]
    const bad = join(folder, 'bad.plenum')
    for (const [bytes, said] of cases) {
      await writeFile(bad, bytes)
      const { code, stderr } = await runPlenum(args(bad))
      assert.match(stderr, said)
      assert.ok(code === 1 && stderr.includes(bad), stderr)
    }
    assert.match((await runPlenum(args(`${bad}.gone`))).stderr, /gone cannot be read: it does not exist/)
    assert.deepEqual([await contents(sql), await readdir(files)], [{ references: [] }, []])
    assert.match((await backup(bad)).stderr, /exists and is not a backup/)
    assert.equal(await readFile(bad, 'utf8'), 'name,email\n')
    assert.match(
      (await backup(join(folder, 'no', 'folder'))).stderr,
      /cannot be written: its folder does not exist/,
    )
  })

  test('a backup is not replaced by that of another association or an empty one, and a cut one is kept aside', async (t) => {
    const former = await readFile(file)
    const refused = async (url: string, said: RegExp) => {
      const { code, stderr } = await runPlenum(['backup', file, '-dburl', url])
      assert.match(stderr, said)
      assert.equal(code, 1)
    }
    const { sql, url, args } = await target(t)
    assert.equal((await runPlenum(args(file))).code, 0)
    const cut = join(folder, 'cut.plenum')
    await writeFile(cut, former.subarray(0, -20))
    const { code, stderr } = await runPlenum(['backup', cut, '-dburl', url])
    assert.equal(code, 0, stderr)
    assert.deepEqual(await readFile(/is kept as (.*)/.exec(stderr)![1]), former.subarray(0, -20))
    assert.match(
      gunzipSync(await readFile(cut))
        .toString()
        .slice(-100),
      /"sha256"/,
    )
    await sql`truncate membership_member, membership_meeting cascade`
    await refused(url, /has members or meetings, while this database has none/)
    await sql`update plenum.cluster set id = gen_random_uuid()`
    await refused(url, /is the backup of another association/)
    assert.deepEqual(await readFile(file), former)
  })

  test('a restore that is killed half way leaves the database empty, for the next one', async (t) => {
    const { sql, url, args } = await target(t)
    const pipe = join(folder, 'pipe')
    await promisify(execFile)('mkfifo', [pipe])
    const restoring = await startPlenum({ database: url, bare: true, ready: false, flags: args(pipe) })
    const writer = await open(pipe, 'w')
    t.after(() => writer.close())
    await writer.writeFile((await readFile(file)).subarray(0, -20))
    const inserts = () => sql`
      select from pg_stat_activity where datname = current_database() and query like 'insert into "%'`
    await until('rows are being stored', async () => (await inserts()).length > 0, 20_000)
    await restoring.kill()
    assert.deepEqual(await contents(sql), { references: [] })
    assert.equal((await runPlenum(args(file))).code, 0)
  })

  test('a backup is of one moment, and one that is killed leaves the former one', async (t) => {
    const former = await readFile(file)
    const waiting = () =>
      db.sql`select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`
    // Sequences are read last, so this holds a backup just before its end.
    const holdLate = () =>
      holdTransaction(db.url, async (tx) => {
        await tx`alter sequence plenum.organiser_id_seq rename to held`
      })
    const start = async (to: string) => {
      const running = await startPlenum({
        database: '',
        bare: true,
        ready: false,
        flags: ['backup', to, '-dburl', db.url],
      })
      await until('it waits', async () => (await waiting()).length > 0, 20_000)
      return running
    }
    let held = await holdLate()
    await (await start(file)).kill()
    await held.rollback()
    assert.deepEqual(await readFile(file), former)
    await until('its session is gone', async () => (await waiting()).length === 0)

    held = await holdTransaction(db.url, async (tx) => {
      await tx`lock table plenum.attachment`
    })
    const running = await start(file)
    await db.sql`update plenum.association set name = 'later'`
    await held.rollback()
    assert.equal((await running.exited).code, 0)
    const { sql, args } = await target(t)
    assert.equal((await runPlenum(args(file))).code, 0)
    assert.deepEqual([...(await sql`select name from plenum.association`)], [{ name: oddText }])
  })

  test('a download waits for the end of a secret vote, and has the signing key', async () => {
    const host = { osUser: '', home: '/', readFile: (path: string) => (path === key ? testKey : null) }
    const { config } = parseInvocation(['migrate', '-dburl', db.url, '-signkey', key], {}, host)
    await assert.rejects(streamBackup(config, '1'), BackupRefused)
    await db.sql`update plenum.ballot_key set private_key = null`
    const text = gunzipSync(await new Response(await streamBackup(config, '1')).arrayBuffer()).toString()
    assert.deepEqual(JSON.parse(text.slice(0, text.indexOf('\n'))).files, { 'signing.pem': testKey })
    await (await streamBackup(config, '1')).cancel()
    const sessions = () =>
      db.sql`select from pg_stat_activity where datname = current_database() and application_name = 'plenum'`
    await until('their connections have ended', async () => (await sessions()).length === 0)
  })
})
