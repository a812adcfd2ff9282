import assert from 'node:assert/strict'
import { copyFile, readdir, rename } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { newestOwn, programFolders } from '../../src/db/local/binaries.ts'
import { dataFolder } from '../support/data-folder.ts'
import { builtBundle } from '../support/server.ts'
import { until } from '../support/until.ts'
import { listShelved } from '../../src/server/backup-shelf.ts'

// The system's packages are always found. A newer version on the PATH, such as conda-forge's, can be taken away.
const newest = async (path: string) => await newestOwn({ folders: await programFolders(path), program: '/' })
const [older, newer] = [await newest(''), await newest(process.env['PATH'] ?? '')]
const lack =
  !(older && newer && older.major < newer.major) && "the PATH has no newer PostgreSQL than the system's"

test('a folder outlives its PostgreSQL', { skip: lack }, async (t) => {
  const folder = await dataFolder(t)
  // Away from npm's copy.
  const bundle = join(folder.around, 'plenum.mjs')
  await copyFile(builtBundle, bundle)
  const both = { bundle, env: { PATH: dirname(newer!.postgres) } }
  const onlyOlder = { bundle, env: { PATH: '/nowhere' } }
  const major = async () => Number(await folder.read('postgres/data/PG_VERSION'))
  const clusters = async () => (await readdir(folder.path)).filter((name) => name.startsWith('postgres.'))
  const add = (name: string) =>
    folder.query((sql) => sql`insert into plenum.organiser (name, link_hash) values (${name}, ${name})`)
  const names = () =>
    folder.query(async (sql) =>
      (await sql`select name from plenum.organiser where name = link_hash order by 1`).map(
        ({ name }) => name,
      ),
    )
  assert.equal((await folder.run(['init'], onlyOlder)).code, 0)
  const key = await folder.read('signing.pem')

  await t.test('while both versions are there, a start names the command that moves it', async () => {
    const server = await folder.start([], both)
    const { reason } = await server.logged(({ event }) => event === 'postgresOutdated')
    assert.ok(String(reason).endsWith(`plenum rebuild -data ${folder.path}`))
    await add('Ada')
    assert.match((await folder.run(['rebuild'], both)).stderr, /in use by another Plenum/)
    assert.equal(await server.stop(), 0)
  })

  await t.test('a killed rebuild leaves the old state, and the next one keeps the old files', async () => {
    const killed = await folder.begin(['rebuild'], both)
    await until('it has begun', async () => (await clusters()).length > 0, 60_000)
    await killed.kill()
    assert.equal(await major(), older!.major)
    const { code, stdout, stderr } = await folder.run(['rebuild'], both)
    assert.equal(code, 0, stderr)
    assert.equal(await major(), newer!.major)
    const [old] = (await clusters()).filter((name) => name.startsWith('postgres.old-'))
    assert.ok(stdout.includes(old), stdout)
    assert.equal(Number(await folder.read(`${old}/data/PG_VERSION`)), older!.major)
  })

  await t.test('one that is killed between its last two steps leaves the new state', async () => {
    const old = (await clusters()).find((name) => name.startsWith('postgres.old-'))!
    await rename(join(folder.path, 'postgres'), join(folder.path, old.replace('old', 'ready')))
    const server = await folder.start([], both)
    assert.deepEqual([await names(), await major()], [['Ada'], newer!.major])
    assert.equal(await server.stop(), 0)
  })

  await t.test(
    'without its version and a current backup, it says what would be lost and changes nothing',
    async () => {
      const server = await folder.start([], both)
      await add('Ben')
      await server.kill()
      await until('PostgreSQL has ended', async () => (await folder.postgres()) === null, 30_000)
      const before = await readdir(folder.path)
      const { code, stderr } = await folder.run(['-listen', '127.0.0.1:0'], onlyOlder)
      assert.equal(code, 1)
      assert.match(
        stderr,
        /Nothing has been changed.*newest is of 2\S+, and the database was last written at 2/,
      )
      assert.match(stderr, /plenum rebuild \S+-stop-\S+ -data/)
      assert.deepEqual([await readdir(folder.path), await major()], [before, newer!.major])
    },
  )

  await t.test('with a current backup it moves by itself, with everything', async () => {
    assert.equal((await folder.run(['members'], both)).code, 0)
    const server = await folder.start([], onlyOlder)
    await server.logged(({ event }) => event === 'postgresRebuilt')
    assert.deepEqual([await names(), await major()], [['Ada', 'Ben'], older!.major])
    assert.equal(await folder.read('signing.pem'), key)
    assert.equal((await folder.query((sql) => sql`select from plenum.restore`)).length, 0)
    assert.equal(await server.stop(), 0)
  })

  await t.test('a rebuild from a named backup is a restore, unless that backup is current', async () => {
    const [current, earlier] = await listShelved(join(folder.path, 'backups'))
    assert.match((await folder.run(['rebuild', current.path], onlyOlder)).stdout, /all is well$/)
    assert.match(
      (await folder.run(['rebuild', earlier.path], onlyOlder)).stdout,
      /everything since \S+ is lost/,
    )
  })
})
