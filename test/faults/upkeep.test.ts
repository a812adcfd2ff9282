import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { createReadStream, existsSync } from 'node:fs'
import { mkdir, readdir, rename, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { readContents } from '../../src/server/backup-contents.ts'
import { listShelved } from '../../src/server/backup-shelf.ts'
import { isAlive } from '../../src/edge/process/processes.ts'
import { Association } from '../support/association.ts'
import { launchChromium, noChromium, picture } from '../support/browser.ts'
import { dataFolder } from '../support/data-folder.ts'
import { button, press, smallPhone } from '../support/in-sight.ts'
import { until } from '../support/until.ts'

const keyPath = '/.well-known/plenum-signing-key'

test('a folder looks after itself', async (t) => {
  const folder = await dataFolder(t, 'disk/club')
  const disk = join(folder.around, 'disk')
  await mkdir(disk)
  const isMounted =
    spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=400m,mode=755', 'tmpfs', disk]).status === 0
  const shelf = join(folder.path, 'backups')
  const halves = async () => (await readdir(shelf)).filter((name) => name.includes('.half-'))
  const occasions = async () => (await listShelved(shelf)).map(({ occasion }) => occasion)
  let server = await folder.start(['-poll', '0.1'])
  await until('the link', () => server.stdout.some((line) => line.includes('http://')))
  const link = server.stdout.find((line) => line.includes('http://'))!.trim()
  const organiser = () => new Association(null!, `http://${server.listen}`, link)
  const cookie = await organiser().signIn()
  const call = (method: string, path: string, body?: unknown) =>
    Object.assign(organiser(), { cookie }).call(method, path, body)
  const standing = async () => (await call('GET', '/upkeep')).json
  const logged = (event: string) => server.logged((entry) => entry.event === event, 30_000)
  const made = (occasion: string) =>
    server.logged((entry) => entry.event === 'backupMade' && entry['occasion'] === occasion, 30_000)
  const key = (await server.get(keyPath)).body

  try {
    await t.test(
      'it makes a daily backup, and one after a meeting although a secret ballot runs',
      async () => {
        await made('daily')
        assert.equal((await standing()).isCopyDue, false)
        await folder.query((sql) =>
          sql.unsafe(`set session_replication_role = replica;
          insert into plenum.ballot_key (poll_id, public_key, private_key, stamp_public) values (1, '', '', '');
          insert into membership_meeting (name, dateandtime, allmembers, state) values ('AGM', now(), true, 2);
          insert into plenum.minutes (meeting_id, version, line_id, facts) values (1, 1, 1, '{}')`),
        )
        await made('meeting')
        assert.deepEqual(await occasions(), ['meeting', 'daily'])
        await folder.query((sql) => sql`delete from plenum.ballot_key`)
        const [newest] = await listShelved(shelf)
        assert.equal((await readContents(createReadStream(newest.path))).isEmpty, false)
        assert.equal((await stat(newest.path)).mode & 0o077, 0)
        const { backups, lastBackup, isCopyDue } = await standing()
        assert.deepEqual([backups, lastBackup, isCopyDue], ['on', newest.made.toISOString(), true])
        assert.equal((await call('POST', '/backup')).status, 200)
        assert.equal((await standing()).isCopyDue, false)
      },
    )

    await t.test('a reload finds nothing that needs a restart', async () => {
      for (const count of [1, 2]) {
        server.signal('SIGHUP')
        await until(
          'it has reloaded',
          () => server.logs.filter(({ event }) => event === 'reloaded').length === count,
        )
      }
      assert.deepEqual(
        server.logs.filter(({ event }) => event === 'restartNeeded'),
        [],
      )
    })

    await t.test(
      'a full disk is named, and costs no backup',
      { skip: !isMounted && 'only root mounts a disk' },
      async () => {
        const before = await readdir(shelf)
        const filling = join(disk, 'filling')
        const fill = (left: number) => {
          const free = Number(
            execFileSync('df', ['-B1', '--output=avail', disk], { encoding: 'utf8' }).split('\n')[1],
          )
          spawnSync('fallocate', ['-l', String(free - left), `${filling}${left}`])
        }
        fill(20_000_000)
        await folder.query(
          (sql) =>
            sql`insert into plenum.minutes (meeting_id, version, line_id, facts) values (1, 2, 1, '{}')`,
        )
        await logged('backupFailed')
        const { disk: room, backups } = await standing()
        assert.deepEqual([room, backups, await readdir(shelf)], ['low', 'failing', before])
        assert.match((await server.get('/readyz')).body, /^ok, but the disk is nearly full.*backups fail/)
        await folder.query(
          (sql) =>
            sql`insert into plenum.owed_rewrite (table_name, owed_at) values ('plenum.urn', now() - interval '25 hours')`,
        )
        assert.equal((await logged('rewriteOverdue')).reason, 'the disk has no room for a copy of plenum.urn')
        fill(500_000)
        const { status, body } = await server.get('/readyz')
        assert.deepEqual([status, /the disk is full/.test(body)], [503, true])
        const paper = Buffer.concat([Buffer.from('%PDF-1.4\n'), Buffer.alloc(2_000_000)])
        await folder.query((sql) => sql`update membership_meeting set state = 0, meetingtype = 1`)
        assert.equal((await call('POST', '/meetings/1/papers?name=a.pdf', paper)).json.error, 'diskFull')
        for (const left of [20_000_000, 500_000]) await rm(`${filling}${left}`)
        await logged('tablesRewritten')
        await until('all is well', async () => (await server.get('/healthz')).status === 200, 60_000)
      },
    )

    await t.test('a kill during a backup leaves the earlier ones', async () => {
      let before: unknown
      await folder.query(async (sql) => {
        // Sequences are read last, so this holds the backup just before its end.
        await sql.unsafe('begin; alter sequence plenum.link_log_id_seq rename to held')
        before = await listShelved(shelf)
        server.signal('SIGTERM')
        await until('the backup is being written', async () => (await halves()).length > 0, 30_000)
        await server.kill()
      })
      await until('PostgreSQL has ended', async () => (await folder.postgres()) === null, 30_000)
      assert.deepEqual(await listShelved(shelf), before)
      server = await folder.start()
    })

    await t.test('a stop makes a backup, from which a lost key comes back', async () => {
      await rm(join(folder.path, 'signing.pem'))
      assert.equal(await server.stop(), 0)
      assert.deepEqual([(await occasions())[0], await halves()], ['stop', []])
      const before = await readdir(shelf)
      // This command writes nothing, unlike an export of the members, which is logged.
      const { code, stderr } = await folder.run(['meetings'])
      assert.deepEqual([code, await readdir(shelf)], [0, before])
      assert.match(stderr, /signing\.pem was missing, and is back from .*-stop-/)
    })

    await t.test('a folder that has lost its database does not become a new association', async () => {
      const cluster = join(folder.path, 'postgres')
      await rename(cluster, join(disk, 'aside'))
      const { code, stderr } = await folder.run(['-listen', '127.0.0.1:0'])
      assert.equal(code, 1)
      assert.match(stderr, /has backups, but its database is missing[^]*plenum restore \S+-stop-/)
      await rm(cluster, { recursive: true })
      await rename(join(disk, 'aside'), cluster)
    })

    await t.test('a copy without owners, modes and empty folders starts, with the same key', async () => {
      const script = `mv club original && cp -r --no-preserve=all original club && rm -r original
        chmod -R a+rX club && find club -type d -empty -delete`
      execFileSync('sh', ['-ec', script], { cwd: disk })
      server = await folder.start()
      assert.equal((await server.get(keyPath)).body, key)
      for (const own of ['.', 'postgres/socket'])
        assert.equal((await stat(join(folder.path, own))).mode & 0o077, 0)
    })

    await t.test(
      'a folder that is moved while it runs has its PostgreSQL stopped, and leaves nothing behind',
      async () => {
        const pid = (await folder.postgres())!
        await rename(folder.path, join(disk, 'moved'))
        assert.match(String((await logged('postgresLost'))['reason']), /has been moved/)
        assert.equal(await server.stop(), 0)
        await until('PostgreSQL has ended', () => !isAlive(pid))
        assert.ok(!existsSync(folder.path))
        await rename(join(disk, 'moved'), folder.path)
      },
    )

    await t.test(
      'a key that no backup has is said to be lost, until an organiser accepts the new one',
      { skip: noChromium },
      async (t) => {
        await Promise.all([rm(shelf, { recursive: true }), rm(join(folder.path, 'signing.pem'))])
        await writeFile(join(folder.path, 'settings'), 'PLENUM_BACKUPS=none\n')
        assert.match((await folder.run(['members'])).stderr, /signing\.pem was lost/)
        server = await folder.start()
        await logged('keyLost')
        assert.match((await server.get('/readyz')).body, /^ok, but the signing key was lost/)
        assert.equal((await server.get('/healthz')).status, 503)
        const { isKeyLost, backups } = await standing()
        assert.deepEqual([isKeyLost, backups], [true, 'off'])
        const browser = await launchChromium()
        const page = await Object.assign(organiser(), { plenum: server })
          .visit(t, browser, 'meetings', { viewport: smallPhone })
          .finally(() => t.after(() => browser.close()))
        await page.getByText('The key that signs the minutes was lost').waitFor()
        await picture(page, 'organise-key-lost')
        await press(button(page, 'Keep the new key'))
        await page.getByText('The key that signs the minutes was lost').waitFor({ state: 'detached' })
        assert.deepEqual([(await standing()).isKeyLost, (await server.get('/healthz')).body], [false, 'ok\n'])
        assert.equal(await server.stop(), 0)
        assert.ok(!existsSync(shelf))
      },
    )
  } finally {
    if (isMounted) spawnSync('umount', ['--lazy', disk])
  }
})
