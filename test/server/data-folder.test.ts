// runner: deno
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { readdir, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { dataFolder } from '../support/data-folder.ts'
import { currentRuntime, denoPermissions, runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const keyPath = '/.well-known/plenum-signing-key'

test('a folder with a long and odd path, in a closed home, runs through starts, commands and kills', async (t) => {
  const folder = await dataFolder(t, `Ruder-Club "Möwe", 100% ${'long '.repeat(20)}path`)
  const organisers = () =>
    folder.query(async (sql) =>
      (await sql`select name from plenum.organiser order by name`).map(({ name }) => name),
    )
  let server = await folder.start([], { env: { PGHOST: '/nowhere', PGOPTIONS: '-c nonsense=1' } })
  const key = (await server.get(keyPath)).body

  await t.test("the first start prints the organiser's link, and logs none of it", async () => {
    await until('the link', () => server.stdout.some((line) => line.includes('http://')))
    const link = server.stdout.find((line) => line.includes('http://'))!.trim()
    assert.ok(link.startsWith(`http://${server.listen}/organise`), link)
    const logs = `${server.stderr.join('\n')}${await folder.read('postgres/log')}`
    assert.ok(!logs.includes(link.slice(-20)))
    assert.match(key, /BEGIN PUBLIC KEY/)
    for (const file of ['.', 'signing.pem', 'settings', 'postgres/socket', 'postgres/log'])
      assert.equal((await stat(join(folder.path, file))).mode & 0o077, 0, file)
    const [settings] = await folder.query(
      (sql) => sql`select current_setting('fsync') fsync, current_setting('listen_addresses') tcp`,
    )
    assert.deepEqual({ ...settings }, { fsync: 'on', tcp: '' })
  })

  await t.test('a second server is refused, and a command runs beside the first', async () => {
    const before = await folder.postgres()
    const second = await folder.run(['-listen', '127.0.0.1:0'])
    assert.equal(second.code, 1)
    assert.match(second.stderr, new RegExp(`in use by another Plenum \\(process ${server.pid}\\)`))
    const { code, stdout } = await folder.run(['organiser', 'Ada'])
    assert.equal(code, 0)
    assert.ok(stdout.startsWith(`http://${server.listen}/`), stdout)
    assert.equal(await folder.postgres(), before)
  })

  await t.test('a killed PostgreSQL is started again, and the folder is still taken', async () => {
    const before = await folder.postgres()
    process.kill(before!, 'SIGKILL')
    await server.logged(({ event }) => event === 'postgresLost', 30_000)
    await until(
      'a new one',
      () => server.logs.filter(({ event }) => event === 'postgresStarted').length === 2,
      60_000,
    )
    await until('it is ready', async () => (await server.get('/readyz')).status === 200, 30_000)
    assert.ok((await organisers()).includes('Ada'))
    assert.equal((await folder.run(['-listen', '127.0.0.1:0'])).code, 1)
  })

  await t.test(
    'after a kill of both, and with their pid given to another process, the next start recovers',
    async () => {
      const before = await folder.postgres()
      server.signal('SIGSTOP')
      process.kill(before!, 'SIGKILL')
      await server.kill()
      await until('PostgreSQL has ended', async () => (await folder.postgres()) === null)
      const lock = 'postgres/data/postmaster.pid'
      await writeFile(join(folder.path, lock), (await folder.read(lock)).replace(/^\d+/, String(process.pid)))
      server = await folder.start()
      assert.ok((await organisers()).includes('Ada'))
      assert.equal((await server.get(keyPath)).body, key)
      assert.deepEqual(server.stdout, [])
    },
  )

  await t.test(
    'PostgreSQL ends with a killed server, and the last of several commands stops it',
    async () => {
      await server.kill()
      await until('PostgreSQL has ended', async () => (await folder.postgres()) === null, 30_000)
      const ran = await Promise.all(['Ben', 'Cem'].map((name) => folder.run(['organiser', name])))
      assert.deepEqual(
        ran.map(({ code }) => code),
        [0, 0],
        JSON.stringify(ran),
      )
      assert.equal(await folder.postgres(), null)
    },
  )

  await t.test('the settings are read from the folder, and a stop ends PostgreSQL too', async () => {
    await writeFile(join(folder.path, 'settings'), 'PLENUM_ORIGIN=https://meetings.example.org\n')
    server = await folder.start()
    assert.deepEqual((await organisers()).slice(0, 3), ['Ada', 'Ben', 'Cem'])
    assert.match((await folder.run(['organiser'])).stdout, /^https:\/\/meetings\.example\.org\/organise/)
    assert.equal(await server.stop(), 0)
    assert.equal(await folder.postgres(), null)
    assert.ok(!(await readdir(join(folder.path, 'postgres/data'))).includes('postmaster.pid'))
  })
})

test('a mistyped folder, a file in its place and a second database are refused', async (t) => {
  const folder = await dataFolder(t)
  const missing = await folder.run(['meetings'])
  assert.equal(missing.code, 1)
  assert.match(missing.stderr, /is not a folder of Plenum's/)
  assert.ok(!existsSync(folder.path))
  const both = await folder.run(['-dburl', 'postgres:///other'])
  assert.equal(both.code, 2)
  assert.match(both.stderr, /leave out -dburl/)
  await writeFile(folder.path, '')
  assert.match((await folder.run(['init'])).stderr, /cannot be used: a file is in the way/)
  if (currentRuntime() === 'deno') {
    const bound = await runPlenum(['-data', folder.path], { runtimeFlags: denoPermissions })
    assert.match(bound.stderr, /needs "deno run --allow-all"/)
  }
})

test("a first start that was killed is made up for, and the journal does not get the organiser's link", async (t) => {
  const folder = await dataFolder(t)
  const first = await folder.launch()
  const isHalfMade = async () =>
    (await readdir(join(folder.path, 'postgres')).catch(() => [])).some((name) => name.startsWith('data'))
  await until('PostgreSQL makes its data', isHalfMade, 30_000)
  await first.kill()
  const server = await folder.start([], { stderrTo: 'journald', redirect: '>&2' })
  await until('it names the command', () =>
    server.stderr.some((line) => line.includes('plenum organiser -data')),
  )
  assert.ok(!server.stderr.some((line) => line.includes('/organise#')))
})
