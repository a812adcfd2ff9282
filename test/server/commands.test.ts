import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { createCluster, createDatabase } from '../support/database.ts'
import { answerTo, disconnectText, createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { currentRuntime, fetchFrom, runPlenum } from '../support/server.ts'
import { leaveOutRows } from '../support/refused-writes.ts'
import { until } from '../support/until.ts'

const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')) as {
  version: string
}
const isDeno = currentRuntime() === 'deno'

/** Expects exit status 2, and returns the error line. */
async function complaint(args: string[], env: Record<string, string> = {}): Promise<string> {
  const { code, stdout, stderr } = await runPlenum(args, { env })
  assert.equal(code, 2, stderr)
  assert.equal(stdout, '')
  assert.doesNotMatch(stderr, /\n/)
  return stderr
}

/** Returns the effective -listen, which `plenum health` names when nothing answers there. */
async function listenOf(args: string[], env: Record<string, string> = {}): Promise<string | undefined> {
  const { code, stdout, stderr } = await runPlenum(['health', ...args], { env })
  assert.equal(code, 1)
  assert.equal(stdout, '')
  return /no answer: .* (\S+:\d+|\/\S+)$/.exec(stderr)?.[1]
}

async function folder(t: TestContext): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'plenum-socket-'))
  t.after(() => rm(path, { recursive: true, force: true }))
  return path
}

suite('command line', { concurrency: 4 }, () => {
  // The parsing of flags, their values and their environment variables is tested next to
  // src/server/settings/config.ts.
  test('a flag takes precedence over the environment', async () => {
    const wanted = `127.0.0.1:${await freePort()}`
    assert.equal(await listenOf([], { PLENUM_LISTEN: wanted }), wanted)
    assert.equal(await listenOf([`--listen=${wanted}`], { PLENUM_LISTEN: 'nowhere' }), wanted)
  })

  test('an invalid argument aborts startup with status 2 and one line that names it', async () => {
    const twin = await complaint(['check'], { PLENUM_ORIGIN: 'example.org' })
    assert.match(twin, /^plenum: -origin \(from PLENUM_ORIGIN\) takes /)
    assert.match(await complaint(['-origin', '*', '-port', '8199']), /^plenum: -port is not a flag: /)
    assert.match(await complaint(['start', '-origin', '*']), /^plenum: .*command/)
    assert.match(await complaint([]), /^plenum: -origin is required/)
  })

  test('the error for an unreadable file gives the reason', async () => {
    const line = await complaint(['-config', '/nowhere/plenum'])
    assert.match(line, /^plenum: -config takes .*: \/nowhere\/plenum cannot be read: it does not exist/)
    for (const [args, end] of [
      [['-tlscert', '/', '-tlskey', '/nowhere/key'], /^plenum: -tlscert: \/ cannot be read: it is a folder/],
      [
        ['-dburl', 'host=h dbname=d passfile=/nowhere'],
        /passfile: \/nowhere cannot be read: it does not exist/,
      ],
    ] as const)
      assert.match(await complaint(['-origin', '*', ...args]), end)
  })

  test('every command reports in one line which database is unreachable, and what to do', async (t) => {
    const fixture = await openServerFixture(t)
    const port = await freePort()
    const mute = createServer((socket) => socket.on('error', () => undefined).destroy())
    await new Promise<void>((resolve) => mute.listen(0, '127.0.0.1', resolve))
    t.after(() => mute.close())
    const other = (mute.address() as AddressInfo).port
    const wrong = new URL(fixture.db.url)
    wrong.password = 's3cret'
    const members = ['kick', 'admit', 'unban'].map((command) => [command, '1', '2'])
    const commands = [['check', '-origin', '*'], ['migrate'], ['meetings'], ...members]
    for (const [dburl, said] of [
      [`postgres://u:s3cret@127.0.0.1:${port}/d`, `nobody listens at 127.0.0.1:${port} (ECONNREFUSED): is`],
      [`postgres://u:s3cret@localhost:${port}/d`, `nobody listens at localhost:${port} (ECONNREFUSED): is`],
      ['postgres://u:s3cret@no.such.invalid/d', 'the name no.such.invalid is not known here (ENOTFOUND): is'],
      [
        `postgres://u:s3cret@127.0.0.1:${other}/d`,
        `127.0.0.1:${other} ended the connection (ECONNRESET): is`,
      ],
      [
        `postgres://u:s3cret@127.0.0.1:${other}/d?sslmode=disable`,
        `(database d as user u at 127.0.0.1:${other}): is it PostgreSQL that listens there`,
      ],
      [wrong.href, `at ${wrong.host}): give the right password`],
      [
        'host=/nowhere user=u password=s3cret dbname=d',
        'there is no socket /nowhere/.s.PGSQL.5432 (ENOENT): is',
      ],
    ] as const)
      await Promise.all(
        commands.slice(0, dburl === wrong.href ? undefined : 1).map(async (command) => {
          const { code, stderr } = await runPlenum([...command, '-dburl', dburl])
          assert.equal(code, 1)
          assert.match(stderr, /^plenum: [^\n]*$/)
          assert.ok(stderr.includes(said), stderr)
          assert.ok(!stderr.includes('s3cret'), stderr)
        }),
      )
  })

  test('no password is ever printed', async (t) => {
    const fixture = await openServerFixture(t)
    const { password } = new URL(fixture.db.url)
    const refused = await complaint(['check'], { PLENUM_ORIGIN: '*', PLENUM_DBURL: 'host=h s3cret' })
    assert.match(refused, /^plenum: -dburl /)
    assert.equal(refused.includes('s3cret'), false)
    for (const command of ['check', 'migrate'])
      for (const url of [fixture.db.url, fixture.db.url.replace(password, 's3cret')]) {
        const { stdout, stderr } = await runPlenum([command, '-origin', '*', '-dburl', url])
        assert.notEqual(stdout + stderr, '')
        for (const secret of [password, 's3cret']) assert.equal((stdout + stderr).includes(secret), false)
      }
    const plenum = await fixture.start()
    await plenum.stop()
    assert.equal(plenum.stderr.join().includes(password), false)
  })

  test('version and help go to stdout, with status 0', async () => {
    const runtime = isDeno ? 'deno' : 'node'
    const told = await runPlenum(['--version'])
    assert.deepEqual([told.code, told.stderr], [0, ''])
    assert.match(told.stdout, new RegExp(`^plenum ${version} \\(${runtime} \\d+\\.`))
    const head = spawnSync('git', ['--git-dir=.git', 'rev-parse', 'HEAD'], { encoding: 'utf8' })
    if (head.status === 0)
      assert.match(told.stdout, new RegExp(`\\d\\) \\(commit ${head.stdout.slice(0, 12)}(-modified)?\\)$`))
    // `--version` is handled before the program proper starts.
    assert.deepEqual(await runPlenum(['version']), told)
    const { code, stdout, stderr } = await runPlenum(['help'])
    assert.deepEqual([code, stderr], [0, ''])
    assert.match(stdout, /^ {2}-origin\b.*PLENUM_ORIGIN/m)
    assert.match(stdout, /\bmigrate\b/)
  })

  test('migrate creates the schema and reports it; a second run changes nothing', async (t) => {
    const { db } = await openServerFixture(t, {}, createDatabase({ isNew: true }))
    const made = await runPlenum(['migrate', '-dburl', db.url])
    assert.equal(made.code, 0)
    assert.match(made.stdout, /steps done: \d/)
    const [before] = await db.sql`select * from plenum.migration`
    const again = await runPlenum(['migrate', '-dburl', db.url])
    assert.deepEqual(again, { code: 0, stdout: 'schema plenum is up to date', stderr: '' })
    assert.deepEqual({ ...(await db.sql`select * from plenum.migration`)[0] }, { ...before })
  })

  test('check accepts a valid configuration and database, and names any problem', async (t) => {
    const { db } = await openServerFixture(t)
    const { code, stdout, stderr } = await runPlenum(['check', '-origin', '*', '-dburl', db.url])
    assert.deepEqual({ code, stderr }, { code: 0, stderr: '' })
    assert.match(stdout, new RegExp(`fine.*${db.name}`))
    assert.doesNotMatch(stdout, /ballots/)
    await db.sql.unsafe(`alter database "${db.name}" set log_min_duration_statement = 0`)
    await db.sql.unsafe(`alter database "${db.name}" set log_statement = 'mod'`)
    assert.match(
      (await runPlenum(['check', '-origin', '*', '-dburl', db.url])).stdout,
      /^but PostgreSQL would keep when ballots .*: log_min_duration_statement = 0, log_statement = mod$/m,
    )
    await db.sql`alter table membership_meeting rename to elsewhere`
    const bad = await runPlenum(['check', '-origin', '*', '-dburl', db.url])
    assert.deepEqual({ code: bad.code, stdout: bad.stdout }, { code: 1, stdout: '' })
    assert.match(bad.stderr, /^plenum: .*missing membership_meeting$/)
  })

  test('check tries a write, and reports a role that cannot write, a rejecting trigger and a socket without a folder', async (t) => {
    const { db } = await openServerFixture(t)
    const check = (...more: string[]) =>
      runPlenum(['check', '-origin', 'https://*.example.org', '-dburl', db.url, ...more])
    const content = await check()
    assert.equal(content.code, 0, content.stderr)
    assert.match(content.stdout, /^pages may connect from https:\/\/\*\.example\.org: /m)
    assert.deepEqual([...(await db.sql`select id from membership_meetingmessagelog`)], [])
    assert.deepEqual([...(await db.sql`select * from plenum.ban`)], [])

    const missing = join(await folder(t), 'missing')
    const placeless = await check('-adminlisten', join(missing, 'socket'))
    assert.equal(placeless.code, 1)
    assert.ok(
      placeless.stderr.startsWith(`-adminlisten: the folder ${missing} for the socket `),
      placeless.stderr,
    )
    const later = await check('-listen', '/run/plenum-of-no-service/socket')
    assert.equal(later.code, 0)
    assert.match(later.stdout, /^but as things are -listen would fail, unless systemd makes it/m)

    await createMeetingFixture(db.sql, { socketUrl: (path) => path }, 1)
    await db.sql`
      create function refuse() returns trigger language plpgsql as 'begin raise exception ''no lines today''; end'`
    await db.sql`create trigger refuse before insert on membership_meetingmessagelog for each row execute function refuse()`
    const refused = await check()
    assert.equal(refused.code, 1)
    assert.match(refused.stderr, /^plenum: a line of the record .* cannot be written: P0001: no lines today$/)
    await db.sql`drop trigger refuse on membership_meetingmessagelog`
    const keep = await leaveOutRows(db.sql, 'update on membership_meeting')
    const leftOut = await check()
    assert.equal(leftOut.code, 1)
    assert.match(leftOut.stderr, /^plenum: a meeting's state .* cannot be written: .*left out rows, 0 of 1/)
    await keep()
    assert.equal((await check()).code, 0)

    await db.sql.unsafe(`alter database "${db.name}" set default_transaction_read_only = on`)
    const readOnly = await check()
    assert.equal(readOnly.code, 1)
    assert.match(
      readOnly.stderr,
      /^plenum: transactions of the role \S+ are read-only .*RESET default_transaction_read_only;/,
    )
  })

  test('health reports whether the server at -listen is ready', async (t) => {
    const fixture = await openServerFixture(t)
    const path = join(await folder(t), 'socket')
    const port = await freePort()
    const adminListen = `127.0.0.1:${await freePort()}`
    const everywhere = await fixture.start({ listen: `0.0.0.0:${port}` })
    const standby = await fixture.start({ listen: path, ready: false, flags: ['-adminlisten', adminListen] })
    await standby.logged(({ event }) => event === 'waiting', 15_000)

    const healthy = await runPlenum(['health', '-listen', `:${port}`])
    assert.deepEqual(healthy, { code: 0, stdout: 'ok', stderr: '' })
    const waiting = await runPlenum(['health', '-listen', path, '-adminlisten', adminListen])
    assert.equal(waiting.code, 1)
    assert.match(waiting.stderr, /^not ready: another Plenum process/)
    await everywhere.stop()
    await until('the standby serves', async () => (await fetchFrom(adminListen, '/readyz')).status === 200)
    assert.equal((await runPlenum(['health', '-listen', path, '-adminlisten', adminListen])).code, 0)
    const dead = await runPlenum(['health', '-listen', `:${port}`])
    assert.equal(dead.code, 1)
    assert.match(dead.stderr, /^no answer: .*ECONNREFUSED/)
  })

  test('health reaches a Unix socket', async (t) => {
    const fixture = await openServerFixture(t)
    const path = join(await folder(t), 'socket')
    const plenum = await fixture.start({ listen: path })
    assert.deepEqual(await runPlenum(['health', '-listen', path]), { code: 0, stdout: 'ok', stderr: '' })
    await plenum.stop()
    const dead = await runPlenum(['health', '-listen', path])
    assert.equal(dead.code, 1)
    assert.match(dead.stderr, /^no answer: .*ENOENT/)
  })

  test('unban lets a member banned by a kick rejoin, while the server is running', async (t) => {
    const fixture = await openServerFixture(t)
    const plenum = await fixture.start()
    const meeting = await createMeetingFixture(fixture.db.sql, plenum, 2)
    const [chair, member] = await meeting.joinAll(0, 1)
    chair.send({ type: 'kick', user: meeting.user(1), canrejoin: false })
    await disconnectText(member)
    const unban = (...ids: number[]) => runPlenum(['unban', ...ids.map(String), '-dburl', fixture.db.url])
    assert.equal((await unban(meeting.id, meeting.user(0))).code, 1)
    const allow = await leaveOutRows(fixture.db.sql, 'delete on plenum.ban')
    const refused = await unban(meeting.id, meeting.user(1))
    assert.equal(refused.code, 1)
    assert.match(refused.stderr, /plenum\.ban: a trigger or policy has left out rows/)
    await allow()
    const { code, stdout } = await unban(meeting.id, meeting.user(1))
    assert.equal(code, 0)
    assert.match(stdout, new RegExp(`${meeting.user(1)} may enter meeting ${meeting.id} again`))
    await until('they may enter', async () => (await answerTo(await meeting.connect(1))) === 'entered')
    const again = await unban(meeting.id, meeting.user(1))
    assert.equal(again.code, 1)
    assert.match(again.stderr, /is not banned/)
  })
})

suite('commands for members', { concurrency: 4, skip: isDeno && 'it is the same on both runtimes' }, () => {
  test('kick disconnects a member as an admin would, also by name, and admit lets a latecomer join', async (t) => {
    const fixture = await openServerFixture(t)
    const plenum = await fixture.start()
    const meeting = await createMeetingFixture(fixture.db.sql, plenum, 4)
    await fixture.db.sql`
      update membership_member set fullname = case user_id
        when ${meeting.user(1)} then 'Eve van der \u202eMallory' when ${meeting.user(2)} then 'Ann Mallory' else fullname end`
    const [chair, member, other] = await meeting.joinAll(0, 1, 2)
    const ask = (...args: string[]) => runPlenum([...args, '-dburl', fixture.db.url])
    const id = String(meeting.id)
    const several = await ask('kick', id, 'mallory')
    assert.equal(several.code, 1)
    assert.match(several.stderr, /^several members go by the name "mallory", give the id of one: /)
    assert.ok(several.stderr.includes(`${meeting.user(1)} "Eve van der Mallory"`), several.stderr)
    const { code, stderr } = await ask('kick', id, 'EVE', 'van der', 'mallory')
    assert.equal(code, 0, stderr)
    assert.equal(await disconnectText(member), 'You have been forcibly disconnected from this meeting')
    await chair.next('removeuser')
    assert.match((await meeting.texts()).at(-1) ?? '', /^User Eve .* has been disconnected by the operator$/)
    assert.equal(await answerTo(await meeting.connect(1)), 'refused')
    assert.match(
      (await ask('kick', id, String(meeting.user(1)))).stderr,
      /is banned from meeting \d+ already$/,
    )
    const listed = await ask('meetings')
    assert.match(listed.stdout, new RegExp(`^ *${id}  pending .* 2 people$`, 'm'))
    assert.ok(listed.stdout.includes(`${meeting.user(2)} "Ann Mallory"`) && !listed.stdout.includes('\u202e'))
    assert.equal((await ask('unban', id, 'Eve', 'Mallory')).code, 0)
    await until('they may enter', async () => (await answerTo(await meeting.connect(1))) === 'entered')

    assert.match((await ask('admit', id, String(meeting.user(3)))).stderr, /is not open yet$/)
    chair.send({ type: 'open' })
    await chair.next('status')
    assert.equal(await answerTo(await meeting.connect(3)), 'refused')
    assert.equal((await ask('admit', id, String(meeting.user(3)))).code, 0)
    assert.equal(await answerTo(await meeting.connect(3)), 'entered')
    assert.match((await ask('admit', id, 'nobody')).stderr, /^no member with the name "nobody" has a key/)
    assert.match((await ask('admit', '999999', '1')).stderr, /^there is no meeting 999999 on the web/)
    await settle(other)
  })

  test('health reports which address it queried, and that the server may answer at another', async (t) => {
    const fixture = await openServerFixture(t)
    const adminListen = `127.0.0.1:${await freePort()}`
    const plenum = await fixture.start({ flags: ['-adminlisten', adminListen], readyAt: adminListen })
    const asked = await runPlenum(['health', '-listen', plenum.listen])
    assert.equal(asked.code, 1)
    assert.match(
      asked.stderr,
      /^no answer about health at -listen .*: a server with -adminlisten answers there/,
    )
    assert.equal((await runPlenum(['health', '-adminlisten', adminListen])).code, 0)
  })
})

test('check warns that an archive of the write-ahead log keeps when ballots are cast', async (t) => {
  const cluster = await createCluster({ archive_mode: 'on', wal_level: 'replica' })
  t.after(() => cluster.remove())
  const db = await cluster.createDatabase()
  await db.sql.end()
  const { stdout } = await runPlenum(['check', '-origin', '*', '-dburl', db.url])
  assert.match(stdout, /^but PostgreSQL would keep when ballots .*: archive_mode = on$/m)
})
