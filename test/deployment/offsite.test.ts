// runner: deno
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { appendFile, readdir, readFile, rm, utimes, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { gunzipSync } from 'node:zlib'
import { makeKey } from '../../src/server/offsite/age.ts'
import { nameOf } from '../../src/server/offsite/plan.ts'
import { openAssociation } from '../support/association.ts'
import { hasProgram } from '../support/broker.ts'
import { dataFolder } from '../support/data-folder.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import { makeLongVote } from '../support/long-vote.ts'
import { login, password, startS3, startWebdav } from '../support/offsite.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { backUp, confirmReal, restore } from '../support/restore.ts'
import { currentRuntime, runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const lacking = (...names: string[]) =>
  names.filter((name) => !hasProgram(name)).map((name) => `${name} is not installed`)[0]
const scratch = await presenceFolder()
const [shelf, typed, keyFile] = ['backups', 'typed', 'key'].map((name) => join(scratch, name))
const flags = ['-backups', shelf]
const club = await openAssociation({ after }, flags)
const [ada, ben] = await club.addMembers([{ name: 'Ada' }, { name: 'Ben' }])
const vote = await makeLongVote(club, { chair: ada })
// The backup has many of age's chunks.
await club.db.sql`insert into plenum.acme values ('filler', ${randomBytes(500_000).toString('hex')})`
const [{ owner }] = await club.db.sql`select left(id::text, 8) "owner" from plenum.cluster`
const oldNames = Array.from({ length: 8 }, (_, hour) => nameOf(owner, new Date(Date.UTC(2020, 0, 1, hour))))

async function offsite(args: string[], secret = password) {
  await writeFile(typed, `${secret}\n`)
  return await runPlenum(['offsite', ...args, '-dburl', club.db.url], {
    redirect: `< '${typed}'`,
    env: club.env,
  })
}

const entries = (name: string) => club.plenum.logs.filter(({ event }) => event === name)
/** The next entry of the log, after `cause`. */
async function next(event: string, cause: () => Promise<unknown>) {
  const before = entries(event).length
  await cause()
  await until(event, () => entries(event).length > before, 20_000).catch(() =>
    assert.fail(JSON.stringify(club.plenum.logs.slice(-5))),
  )
  return entries(event).at(-1)
}
const anHourPasses = () =>
  club.db
    .sql`update plenum.offsite set copied_at = copied_at - interval '1 hour', next_at = next_at - interval '1 hour'`
const setUp = (...args: string[]) =>
  next('offsiteSent', async () => {
    const { code, stdout, stderr } = await offsite([...args, '-user', login, '-newkey'])
    assert.equal(code, 0, stderr)
    await writeFile(keyFile, /AGE-SECRET-KEY-\w+/.exec(stdout)[0])
  })
const openedByAge = (input: Buffer) =>
  gunzipSync(execFileSync('age', ['-d', '-i', keyFile], { input })).toString()
const healthSays = (words: RegExp) =>
  until(
    `health says ${words}`,
    async () => words.test((await club.request('GET', '/healthz', {})).text),
    20_000,
  )

test('a place that is full, changes the file or leads elsewhere is refused, as is a bad address', async (t) => {
  const server = createServer((request, response) =>
    request.resume().on('end', () => response.writeHead(Number(request.url.split('/')[1])).end('other')),
  ).listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.after(() => server.close())
  const host = `127.0.0.1:${server.address().port}`
  for (const [url, status, said] of [
    [`http://${host}/507`, 1, /is full/],
    [`http://${host}/200`, 1, /not what was sent/],
    [`http://${host}/302`, 1, /leads on/],
    [`ftp://${host}/`, 2, /https address/],
    [`http://club:hunter2@${host}/`, 2, /^(?!.*hunter2).*without a name/],
  ] as const) {
    const { code, stderr } = await offsite([url, '-user', login])
    assert.match(stderr, said)
    assert.equal(code, status)
  }
  assert.equal((await club.ok('GET', '/association')).hasOffsite, false)
})

test('an upload that never ends leaves nothing under the name of a backup', async (t) => {
  const stored: string[] = []
  const server = createServer((request, response) => {
    if (request.method === 'PUT') stored.push(request.url)
    else response.end()
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.after(() => server.close().closeAllConnections())
  const { sql } = club.db
  const place = {
    url: `http://127.0.0.1:${server.address().port}/`,
    login,
    password,
    recipient: (await makeKey()).recipient,
  }
  await sql`insert into plenum.offsite ${sql(place)}`
  await until('the upload has begun', () => stored.length > 0, 20_000)
  await sql`delete from plenum.offsite`
  assert.deepEqual(stored, [`/plenum-${owner}-unfinished`])
})

test(
  'backups go to S3, where old ones are removed with their versions',
  { skip: lacking('weed', 'age') },
  async (t) => {
    const s3 = await startS3()
    t.after(() => s3.stop())
    await s3.ask(
      'PUT',
      '?versioning',
      '<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>',
    )
    for (const name of oldNames) await s3.ask('PUT', `/our club/${name}`, 'old')
    const args = [`${s3.url}/our club`, '-s3', 'eu-1']
    assert.match((await offsite([...args, '-user', login], 'wrong')).stderr, /password is refused/)
    const { file } = await setUp(...args)
    assert.match(openedByAge(await s3.ask('GET', `/our club/${file}`)), /Buy a boat/)
    assert.deepEqual(String(await s3.ask('GET', '?versions')).match(/plenum-[^<]+/g), [
      ...oldNames.slice(3),
      file,
    ])
  },
)

test('backups go to WebDAV', { skip: lacking('rclone', 'age') }, async (t) => {
  const dav = await startWebdav()
  t.after(() => dav.stop())
  club.env = dav.env
  await club.plenum.stop()
  await club.start(flags)
  let newest = ''

  await t.test('age opens them, old ones go, and no secret is kept where it should not be', async () => {
    for (const name of [...oldNames, 'notes.txt', `plenum-${owner}-unfinished`])
      await writeFile(join(dav.files, name), 'old')
    const { file } = await setUp(dav.url)
    assert.deepEqual((await readdir(dav.files)).toSorted(), ['notes.txt', ...oldNames.slice(3), file])
    const text = openedByAge(await readFile(join(dav.files, file)))
    assert.ok(text.includes('Buy a boat') && !text.includes('AGE-SECRET'))
    assert.ok(!gunzipSync(await readFile(await backUp(club, 'organiser'))).includes(password))
    await next('offsiteSent', async () =>
      assert.match((await offsite([dav.url, '-user', login])).stdout, /stays the same/),
    )
  })

  await t.test("an answer has one sent within the hour, and the clock's signs do not", async () => {
    const before = entries('offsiteSent').length
    await club.db.sql`update plenum.long_clock set seen_at = now()`
    await anHourPasses()
    await wait(3000)
    assert.equal(entries('offsiteSent').length, before)
    await next('offsiteSent', () => vote.cast(ben, 0))
  })

  await t.test('they go on after the clock was set back', async () => {
    await next(
      'offsiteSent',
      () =>
        club.db
          .sql`update plenum.offsite set copied_at = now() + interval '5 days', next_at = now() + interval '5 days'`,
    )
  })

  await t.test('a place that is down is reported, stops nothing, and is tried again', async () => {
    await dav.restart(async () => {
      await vote.cast(ben, 1)
      await next('offsiteFailed', anHourPasses)
      await healthSays(/off-site backups fail/)
      assert.equal((await club.request('GET', '/readyz', {})).status, 200)
      assert.equal((await club.ok('GET', '/upkeep')).offsite.isFailing, true)
      await vote.cast(ada, 1)
    })
    newest = join(dav.files, (await next('offsiteSent', anHourPasses)).file)
    await healthSays(/^ok\n/)
    assert.ok(!JSON.stringify(club.plenum.logs).includes(password))
  })

  await t.test(
    'an empty folder is restored with the right key only, and a trial leaves the domain alone',
    async (t) => {
      const folder = await dataFolder(t)
      const key = await readFile(keyFile, 'utf8')
      const cut = join(scratch, 'cut.age')
      await writeFile(cut, (await readFile(newest)).subarray(0, -70_000))
      for (const [file, given, said] of [
        [newest, '', /is encrypted: give -key/],
        [newest, key.slice(0, -1), /mistyped/],
        [
          newest,
          /AGE-SECRET.*/.exec(String(execFileSync('age-keygen', { stdio: 'pipe' })))[0],
          /another key/,
        ],
        [cut, key, /damaged or incomplete.*nothing is restored/],
        [newest, key, /a vote that was open[^]*restored copy/],
      ] as const) {
        await writeFile(typed, given)
        const { stdout, stderr } = await folder.run(['restore', file], { redirect: `< '${typed}'` })
        assert.match(stdout + stderr, said)
        assert.ok(!stderr.includes(key.slice(20, 40)))
      }
      const settings = `PLENUM_DOMAIN=vote.test\nPLENUM_ACME=https://127.0.0.1:${dav.port}/\n`
      await appendFile(join(folder.path, 'settings'), settings)
      const again = join(scratch, 'again.plenum')
      assert.equal((await folder.run(['backup', again])).code, 0)
      const trial = await dataFolder(t)
      assert.match((await trial.run(['restore', again])).stdout, /does not take the domain/)
      assert.equal(await trial.read('settings'), `#real: ${settings}`)
      assert.match((await (await trial.start()).get('/healthz')).body, /restored copy/)
    },
  )

  await t.test('a restored copy has the answers, and sends or removes nothing until it is real', async () => {
    await restore(club, newest, { flags, args: ['-copy', '-key', keyFile] })
    const listings = () => Promise.all([readdir(dav.files), readdir(shelf)])
    const before = await listings()
    assert.equal((await vote.as(ben, 'json')).json.answers[0].choice, 1)
    await anHourPasses()
    await wait(3000)
    assert.deepEqual(await listings(), before)
    await next('offsiteSent', () => confirmReal(club))
  })
})

test('a backup in which the server was killed is not repeated at once', async () => {
  assert.equal((await offsite(['none'])).code, 0)
  // Sequences are read last, so this holds a backup just before its end.
  const held = await holdTransaction(club.db.url, async (tx) => {
    await tx`alter sequence plenum.organiser_id_seq rename to held`
  })
  await rm(shelf, { recursive: true, force: true })
  const names = () => readdir(shelf).catch(() => [])
  await until(
    'it is being written',
    async () => (await names()).some((name) => name.startsWith(`.${owner}.half`)),
    20_000,
  )
  await club.plenum.kill()
  await held.rollback()
  await club.start(flags)
  await healthSays(/backups fail/)
  assert.match((await club.plenum.logged(({ event }) => event === 'backupFailed')).reason, /broke off/)
  const earlier = new Date(Date.now() - 16 * 60_000)
  await next('backupMade', () => utimes(join(shelf, `.${owner}.attempts`), earlier, earlier))
  // A sandboxed Deno cannot tell that the writer of the half file has ended, and leaves it.
  const left = (await names()).filter((name) => currentRuntime() !== 'deno' || !name.includes('.half-'))
  assert.match(left.join(), /^[^,]+-daily-[^,]+$/)
})
