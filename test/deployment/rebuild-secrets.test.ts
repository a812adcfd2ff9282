import assert from 'node:assert/strict'
import { copyFile, cp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import process from 'node:process'
import { test } from 'node:test'
import { localOptions } from '../../src/db/local/address.ts'
import { newestOwn, programFolders } from '../../src/db/local/binaries.ts'
import { openPool } from '../../src/db/pool.ts'
import { listShelved } from '../../src/server/backup-shelf.ts'
import { ask } from '../support/assembly.ts'
import { Association } from '../support/association.ts'
import { dataFolder } from '../support/data-folder.ts'
import { makeElection } from '../support/election.ts'
import { searchFolder } from '../support/search-folder.ts'
import { startSecretBallot } from '../support/secret-ballot-meeting.ts'
import { builtBundle } from '../support/server.ts'
import { until } from '../support/until.ts'

const newest = async (path: string) => await newestOwn({ folders: await programFolders(path), program: '/' })
const [older, newer] = [await newest(''), await newest(process.env['PATH'] ?? '')]
const lack =
  !(older && newer && older.major < newer.major) && "the PATH has no newer PostgreSQL than the system's"

test("the data that a rebuild sets aside hides no vote's secrets", { skip: lack }, async (t) => {
  const folder = await dataFolder(t)
  // Away from npm's copy.
  const bundle = join(folder.around, 'plenum.mjs')
  await copyFile(builtBundle, bundle)
  const both = { bundle, env: { PATH: dirname(newer!.postgres) } }
  const flags = ['-poll', '0.1', '-rate', '0']
  const server = await folder.start(flags, { bundle, env: { PATH: '/nowhere' } })
  await until('the link', () => server.stdout.some((line) => line.includes('http://')))
  const sql = openPool(localOptions(join(folder.path, 'postgres')), { max: 3, timezone: null })
  t.after(() => sql.end({ timeout: 0 }))
  const link = server.stdout.find((line) => line.includes('http://')).trim()
  const club = Object.assign(new Association({ sql }, `http://${server.listen}`, link), { plenum: server })
  club.cookie = await club.signIn()
  const members = await club.addMembers(['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name) => ({ name })))
  const [ada, bo] = members

  async function rebuild(...args: string[]) {
    await club.plenum.stop()
    const [last] = await listShelved(join(folder.path, 'backups'))
    const outcome = await folder.run(['rebuild', ...args.map((one) => one.replace('LAST', last.path))], both)
    club.plenum = await folder.start(flags, both)
    club.origin = `http://${club.plenum.listen}`
    return outcome
  }
  const isReported = async (): Promise<boolean> =>
    (await club.ok('GET', '/needs')).some(({ kind }) => kind === 'oldData')
  const oldFolderIn = (text: string): string => /\S+postgres\.old-\w+/.exec(text)[0]
  const settled = () =>
    until('nothing is owed', async () => (await sql`select from plenum.owed_rewrite`).length === 0, 60_000)

  await t.test("during a meeting's ballot, no command is offered that would abort it", async () => {
    const { id } = await startSecretBallot(club, members)
    const { code, stderr } = await rebuild()
    assert.equal(await ask(await club.join(id, ada), { type: 'abortpoll' }), 'done')
    assert.equal(code, 1)
    assert.match(stderr, /secret ballot is under way/)
    assert.doesNotMatch(stderr, /\.plenum/)
  })

  await t.test('during a secret written vote, its key is gone after the count', async () => {
    const people = await makeElection(club, { chair: ada })
    await people.cast(bo, 1)
    const [{ key }] = await sql`select server_key key from plenum.election`
    assert.match((await rebuild()).stdout, /has moved/)
    assert.deepEqual((await people.vote.end()).results[0].outcome.tally, [0, 1, 0])
    await settled()
    await club.plenum.logged(({ event }) => event === 'secretBackupDeleted', 60_000)
    await club.plenum.stop()
    assert.deepEqual(await searchFolder(folder.path, { key: [key] }), { key: [] })
  })

  await t.test('a start removes the copies that killed rebuilds have left', async () => {
    // A process that lives has the number of the second.
    const copies = ['ready-0123abcd', `half-${process.pid}`].map((name) =>
      join(folder.path, `postgres.${name}`),
    )
    for (const copy of copies)
      await cp(join(folder.path, 'postgres', 'data'), join(copy, 'data'), { recursive: true })
    club.plenum = await folder.start(flags, both)
    for (const copy of copies) await assert.rejects(readdir(copy), { code: 'ENOENT' })
  })

  await t.test('a server removes the copy of a rebuild that is killed beside it', async () => {
    const [made, copy] = [join(folder.around, 'copy'), join(folder.path, `postgres.half-${process.pid}`)]
    // It was killed while it removed the copy, so only some files are left.
    await cp(join(folder.path, 'postgres', 'data', 'base', '1'), join(made, 'data', 'base', '1'), {
      recursive: true,
    })
    await rename(made, copy)
    await until('it is gone', async () => !(await readdir(folder.path)).includes(basename(copy)))
  })

  await t.test('a backup with secrets in a former place is still remembered', async () => {
    await sql`insert into plenum.secret_backup values ('lost.plenum', 'local', '/media/stick', '2020-01-01')`
    await rebuild('LAST')
    const kept = await sql`delete from plenum.secret_backup where name = 'lost.plenum' returning location`
    assert.deepEqual([...kept], [{ location: '/media/stick' }])
  })

  await t.test("old data stays if 0.10.0 stopped it, which did not look for others' databases", async () => {
    await club.plenum.stop()
    const file = join(folder.path, 'postgres', 'backup.json')
    const { isClean: _, ...seal } = JSON.parse(await readFile(file, 'utf8'))
    await writeFile(file, JSON.stringify(seal))
    const { stdout } = await rebuild('LAST')
    assert.match(stdout, /The old files are in/)
    assert.equal(await isReported(), true)
    await rm(oldFolderIn(stdout), { recursive: true })
  })

  await t.test('old data without secrets stays, and is not reported', async () => {
    const { stdout } = await rebuild('LAST')
    assert.ok((await readdir(oldFolderIn(stdout))).includes('data'))
    assert.equal(await isReported(), false)
  })

  await t.test(
    'old data with ballots that no backup has stays, and is reported until it is gone',
    async () => {
      const { key } = await startSecretBallot(club, members)
      const { stdout } = await rebuild('LAST', '-real')
      const old = oldFolderIn(stdout)
      assert.notDeepEqual(await searchFolder(old, { key: [key.subarray(-64)] }), { key: [] })
      assert.equal(await isReported(), true)
      await club.plenum.logged(({ event, folder }) => event === 'oldDataKept' && folder === old)
      assert.match(stdout, /the secret ballot on "Discharge the board\?" is aborted/)
      await rm(old, { recursive: true })
      assert.equal(await isReported(), false)
    },
  )

  await t.test('old data with a database that Plenum did not make stays, and is reported', async () => {
    await sql`create database accounts`
    await makeElection(club, { chair: ada })
    const { stdout } = await rebuild('LAST', '-real')
    assert.ok((await readdir(oldFolderIn(stdout))).includes('data'))
    assert.equal(await isReported(), true)
  })
})
