// What a backup holds is read from its rows here, whereas the server goes by its time.
import assert from 'node:assert/strict'
import { mkdir, readFile, rename, rm, rmdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { after, test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { openBackup } from '../../src/db/backup/file.ts'
import { listShelved } from '../../src/server/backup-shelf.ts'
import { decrypted } from '../../src/server/offsite/age.ts'
import { Association, openAssociation } from '../support/association.ts'
import { makeElection } from '../support/election.ts'
import { makeLongVote } from '../support/long-vote.ts'
import { openMockPlace, s3Error } from '../support/mock-place.ts'
import { login, password } from '../support/offsite.ts'
import { enterPost, totals } from '../support/postal.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { backUp, confirmReal, restore } from '../support/restore.ts'
import { runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'
import { verifyBoth } from '../support/verifiers.ts'

const scratch = await presenceFolder()
const folder = join(scratch, 'backups')
const flags = ['-rate', '0', '-backups', folder]
const club = await openAssociation({ after }, flags)
const [ada, bo, cy] = await club.addMembers(['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name) => ({ name })))
const place = await openMockPlace({ after })
await writeFile(join(scratch, 'typed'), `${password}\n`)
const { stdout: key } = await runPlenum(
  ['offsite', place.url, '-user', login, '-s3', 'eu-1', '-dburl', club.db.url],
  { redirect: `< '${join(scratch, 'typed')}'` },
)
const reason = 'It was a slip'
const refusal = s3Error(403, 'AccessDenied', 'Locked')
const onlyTotals = () => makeLongVote(club, { chair: ada, terms: { names: 'totals' } })

const secretColumns = { election: 'server_key', written_vote: 'choice', postal_count: 'counts' }

/** The votes of which a backup has the key, an answer or the postal totals. */
async function secretsIn(file: Buffer): Promise<number[]> {
  const { entries } = await openBackup(decrypted(Readable.from([file]), async () => key))
  const votes = new Set<number>()
  let [meetingAt, secretAt] = [-1, -1]
  for await (const entry of entries)
    if ('table' in entry) {
      meetingAt = entry.table.columns.indexOf('meeting_id')
      secretAt = entry.table.columns.indexOf(secretColumns[entry.table.name])
    } else if ('rows' in entry && secretAt >= 0)
      for (const row of JSON.parse(entry.rows)) if (row[secretAt] !== null) votes.add(Number(row[meetingAt]))
  return [...votes]
}

const localNames = async (where = folder) => (await listShelved(where)).map(({ path }) => path)

async function holding(vote: { id: number }, where = folder): Promise<string[]> {
  const files = new Map(place.files)
  // The server may delete one meanwhile.
  for (const path of await localNames(where))
    await readFile(path).then(
      (bytes) => files.set(path, bytes),
      () => null,
    )
  const names: string[] = []
  for (const [name, bytes] of files) if ((await secretsIn(bytes)).includes(vote.id)) names.push(name)
  return names
}

/** Skips the pause after the last attempt, unless one is under way. */
const skipPause = (minutes = 1) => club.db.sql`
  update plenum.offsite set next_at = now() - make_interval(mins => ${minutes})
  where next_at < now() + interval '20 minutes'`

const eventually = (what: string, isDone: () => Promise<boolean>, minutes?: number) =>
  until(what, async () => (await isDone()) || (await skipPause(minutes), false), 60_000)

/** Has a backup sent off-site, which is made in the folder first. Returns its name there. */
async function sendOne(): Promise<string> {
  const [{ now }] = await club.db.sql`select now()`
  const sent = async () =>
    await club.db.sql`select inventory ->> 'checked' as name from plenum.offsite where copied_at > ${now}`
  await eventually('a backup was sent', async () => {
    await club.db
      .sql`update plenum.offsite set milestone = 'due' where not coalesce(copied_at > ${now}, false)`
    return (await sent()).length > 0
  })
  return (await sent())[0].name
}

/** An attempt that a stop cuts short would keep the next one waiting for 40 minutes. */
async function stop(node: Association): Promise<void> {
  await node.plenum.stop()
  await club.db.sql`update plenum.offsite set next_at = now()`
}

/** Waits until the clock has seen the gap. A vote that a test ends within it would count as interrupted. */
async function startAndLetClockLook(given: string[]): Promise<void> {
  const { sql } = club.db
  await sql`update plenum.long_clock set seen_at = now() - interval '10 seconds'`
  const [{ now }] = await sql`select now()`
  await club.start(given)
  await until(
    'the clock has looked',
    async () => (await sql`select from plenum.long_clock where seen_at >= ${now}`).length > 0,
    20_000,
  )
}

const isForgotten = (vote, where?: string) => async () => (await holding(vote, where)).length === 0
const undeletable = async () =>
  (await club.ok('GET', '/needs')).find(({ kind }) => kind === 'undeletable')?.values.place

test('each count deletes the backups with its own secrets, and no others', async () => {
  const beforeAll = await sendOne()
  const [localBeforeAll] = await localNames()
  const people = await makeElection(club, { chair: ada })
  await people.cast(bo, 0)
  const open = await onlyTotals()
  const beforeAnswer = await sendOne()
  await open.cast(bo, 1)
  // Only the newest six would stay off-site, and one in the folder.
  for (let more = 0; more < 7; more++) await sendOne()
  assert.ok(place.files.has(beforeAll) && place.files.has(beforeAnswer))
  assert.ok((await localNames()).includes(localBeforeAll))
  assert.equal((await holding(open)).length, 7)

  await open.end()
  await eventually('the answers are gone', isForgotten(open))
  assert.ok(place.files.has(beforeAnswer))
  assert.ok((await holding(people.vote)).some((name) => name.endsWith('.age') && name > beforeAnswer))

  // This vote's last backup from before has the other's key.
  const later = await onlyTotals()
  await later.cast(cy, 0)
  await people.vote.end()
  await eventually('the key is gone', isForgotten(people.vote))
  assert.ok(place.files.has(beforeAll) && (await localNames()).includes(localBeforeAll))
  const ofRunning = await holding(later)
  assert.ok(['.age', '.plenum'].every((end) => ofRunning.some((name) => name.endsWith(end))))

  await later.desk('calloff', { reason })
  await eventually('the answers of a vote that was called off are gone', isForgotten(later))
  assert.deepEqual([...place.hidden.keys(), await undeletable()], [undefined])
})

test('a server that is stopped right after a count leaves no answers in its folder', async () => {
  const vote = await onlyTotals()
  await vote.cast(bo, 1)
  await stop(club)
  await startAndLetClockLook([...flags, '-poll', '2'])
  const inFolder = async () => (await holding(vote)).filter((name) => name.startsWith(folder))
  assert.notDeepEqual(await inFolder(), [])
  await vote.end()
  await stop(club)
  assert.deepEqual(await inFolder(), [])
  await club.start(flags)
})

test('a vote leaves no backups after an upgrade although a node that recorded no periods had opened or counted it', async () => {
  const unanswered = await onlyTotals()
  const before = await sendOne()
  const [counted, whole, running] = [await onlyTotals(), await onlyTotals(), await onlyTotals()]
  for (const vote of [counted, whole, running]) await vote.cast(bo, 1)
  const { vote: secret } = await makeElection(club, { chair: ada })
  await sendOne()
  const [kept] = await localNames()
  const file = await readFile(kept)
  for (const vote of [counted, whole]) {
    await vote.end()
    await eventually('the answers are gone', isForgotten(vote))
  }
  await stop(club)
  await writeFile(kept, file)
  assert.deepEqual(await holding(counted), [kept])
  const { sql } = club.db
  await sql`update plenum.secret_period set until = null where vote_id = ${counted.id}`
  // The server makes its own key only at the opening.
  await sql`update plenum.long_vote set planned_at = now() - interval '1 week' where meeting_id = ${secret.id}`
  await sql`delete from plenum.secret_period where vote_id in ${sql([whole.id, running.id, secret.id])}`
  await sql`delete from plenum.migration where version = 181`

  await club.start(flags)
  await eventually('what the older node has counted is gone', isForgotten(counted))
  const ids = [counted, whole, running, secret].map(({ id }) => id)
  const periods = await sql`
    select vote_id::int id, until is not null "hasEnded" from plenum.secret_period
    where vote_id >= ${unanswered.id} order by vote_id`
  assert.deepEqual(
    [...periods],
    ids.map((id, n) => ({ id, hasEnded: n < 2 })),
  )
  for (const vote of [running, secret]) {
    await sendOne()
    assert.notDeepEqual(await holding(vote), [])
    await vote.desk('calloff', { reason })
    await eventually('what the older node has opened is gone', isForgotten(vote))
  }
  assert.ok(place.files.has(before))
  await unanswered.desk('calloff', { reason })
})

test('nothing is deleted off-site until a new backup has been read back from there', async () => {
  const vote = await onlyTotals()
  await vote.cast(bo, 1)
  const during = await sendOne()
  place.fault = () => ({ status: 503 })
  await vote.end()
  await eventually('the organisers are told', async () => (await undeletable()) === 'offsite')

  place.fault = ({ method, url }) => method === 'GET' && url.endsWith('.age') && refusal
  const unread = () =>
    club.db.sql`select from plenum.offsite where failure is null and inventory -> 'unchecked' <> 'null'`
  await eventually('one has arrived', async () => (await unread()).length > 0)
  assert.deepEqual([await holding(vote), await undeletable()], [[during], 'offsite'])

  place.fault = () => false
  await eventually('it is read back', isForgotten(vote), 20)
  await eventually('nothing needs the organisers', async () => !(await undeletable()), 20)
})

test('a backup that cannot be deleted is reported and tried again, after a restart and an erasure too', async () => {
  const { vote } = await makeElection(club, { chair: ada })
  const during = await sendOne()
  const [stuck] = await localNames()
  await rm(stuck)
  await mkdir(stuck)
  place.fault = ({ method }) => method === 'DELETE' && refusal
  await vote.desk('calloff', { reason })
  await vote.reaches('over')
  await eventually('the folder is reported', async () => (await undeletable()) === 'local')
  await club.plenum.logged(({ event, file }) => event === 'secretBackupKept' && file === stuck)

  await stop(club)
  assert.equal((await club.run('erase', String(vote.id))).code, 0)
  await rmdir(stuck)
  await writeFile(stuck, place.files.get(during))
  await club.start(flags)
  await eventually('the folder is clean', async () => !(await localNames()).includes(stuck))
  await eventually('the place is reported', async () => (await undeletable()) === 'offsite', 20)

  place.fault = ({ url }) => url.includes('versionId') && refusal
  await eventually('the file is deleted', isForgotten(vote), 20)
  assert.equal(await undeletable(), 'offsite')
  place.fault = () => false
  await eventually('its hidden version is deleted', async () => !(await undeletable()), 20)
  assert.equal(place.hidden.size, 0)
})

test('the warning stays while hidden versions cannot be listed, until an administrator has deleted them', async () => {
  const vote = await onlyTotals()
  await vote.cast(bo, 1)
  const during = await sendOne()
  place.fault = ({ url }) => url.includes('?versions') && refusal
  await vote.end()
  await eventually('the place is reported', async () => (await undeletable()) === 'offsite')
  assert.ok(!club.plenum.logs.some(({ event, file }) => event === 'secretBackupDeleted' && file === during))

  // A retry sends nothing, and so gets no header that names a version.
  let listings = 0
  place.fault = ({ url }) =>
    url.includes('?versions')
      ? (listings++, refusal)
      : { status: 200, body: Array.from(place.files.keys(), (key) => `<Key>${key}</Key>`).join('') }
  await eventually('it is tried again, twice', async () => listings > 1, 20)
  assert.equal(await undeletable(), 'offsite')
  await until(
    'the attempt is over',
    async () =>
      (await club.db.sql`select from plenum.offsite where next_at < now() + interval '20 minutes'`).length >
      0,
  )
  await club.ok('PUT', '/upkeep/deleted', { place: 'offsite' })
  assert.equal(await undeletable(), undefined)

  place.fault = () => false
  place.pageSize = 2
  await sendOne()
  assert.equal(place.hidden.size, 0)
  place.pageSize = 1000
})

test('a bucket that names versions and keeps none raises no alarm', async () => {
  place.fault = ({ url }) => url.includes('?versions') && s3Error(501, 'NotImplemented', 'No versions')
  const vote = await onlyTotals()
  await vote.cast(bo, 1)
  const during = await sendOne()
  await vote.end()
  const isDeleted = async () =>
    club.plenum.logs.some(({ event, file }) => event === 'secretBackupDeleted' && file === during)
  await eventually('it is deleted', isDeleted)
  assert.equal(await undeletable(), undefined)
  place.fault = () => false
})

test('a backup that nothing has replaced is reported, also once its folder is out of use', async () => {
  const vote = await onlyTotals()
  await vote.cast(bo, 1)
  await sendOne()
  await stop(club)
  // The mark of a backup that has just died keeps the next one waiting.
  const [{ owner }] = await listShelved(folder)
  const mark = join(folder, `.${owner}.attempts`)
  await writeFile(mark, `1 ${2 ** 30}`)
  await startAndLetClockLook(flags)
  await vote.end()
  await eventually('the folder is reported', async () => (await undeletable()) === 'local')
  // A stop would make the backup.
  await club.plenum.kill()
  await club.db.sql`update plenum.offsite set next_at = now()`

  await rm(mark, { force: true })
  const { sql } = club.db
  await sql`update plenum.secret_period set since = since - interval '6 minutes', until = until - interval '6 minutes' where vote_id = ${vote.id}`
  await sql`update plenum.secret_backup set made = made - interval '6 minutes'`
  await club.start(['-rate', '0'])
  await club.plenum.logged(({ event, reason }) => event === 'secretBackupKept' && reason.includes(folder))
  assert.equal(await undeletable(), 'local')
  await club.ok('PUT', '/upkeep/deleted', { place: 'local' })
  assert.equal(await undeletable(), 'offsite')
  await sql`update plenum.secret_period set since = since + interval '6 minutes', until = until + interval '6 minutes' where vote_id = ${vote.id}`
  await stop(club)
  await club.start(flags)
  await eventually('both places are clean', isForgotten(vote))
  await eventually('nothing needs the organisers', async () => !(await undeletable()))
})

test('a backup from after the count outlasts a restore from the time of the vote', async () => {
  const vote = await onlyTotals()
  await vote.cast(bo, 1)
  const download = await backUp(club, 'organiser')
  await vote.end()
  const [offsite, [local]] = [await sendOne(), await localNames()]
  assert.match(`${offsite} ${local}`, /-clean\.age .*-clean\.plenum$/)
  const [settings] = await club.db.sql`select url, login, password from plenum.offsite`
  // The next one for the place would take its place in the folder.
  const kept = local.replace('-offsite-', '-upgrade-').replace('-meeting-', '-upgrade-')
  await rename(local, kept)

  await restore(club, download, { flags, args: ['-real'] })
  await club.db.sql`update plenum.offsite set ${club.db.sql(settings)}`
  await vote.desk('calloff', { reason })
  await vote.reaches('over')
  await sendOne()
  assert.deepEqual([place.files.has(offsite), (await localNames()).includes(kept)], [true, true])
})

test('a node that was away at the count cleans its own folder', async (t) => {
  const ownFolder = join(scratch, 'second')
  const second = new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link)
  t.after(() => second.plenum.kill())
  const vote = await onlyTotals()
  await vote.cast(bo, 1)
  await stop(club)
  await second.start(['-backups', ownFolder])
  await second.plenum.logged(({ event }) => event === 'backupMade')
  await stop(second)
  await club.start(flags)
  await vote.desk('calloff', { reason })
  await eventually('the first node is clean', isForgotten(vote))
  assert.notDeepEqual(await holding(vote, ownFolder), [])

  await stop(club)
  await second.start(['-backups', ownFolder])
  await eventually('the second node is clean', isForgotten(vote, ownFolder))
  assert.notDeepEqual(await localNames(ownFolder), [])
  await stop(second)
  await club.start(flags)
})

test('a download has no hidden answers, and after its restore their vote can only be called off', async () => {
  const [running, closed, unanswered] = [await onlyTotals(), await onlyTotals(), await onlyTotals()]
  const byName = await makeLongVote(club, { chair: ada })
  for (const vote of [running, closed, byName]) await vote.cast(bo, 1)
  const { vote: postal } = await makeElection(club, { chair: ada, terms: { byPost: true } })
  const version = await enterPost(postal, [cy], totals([1, 0, 0]))
  const file = await backUp(club, 'organiser')
  assert.deepEqual(await secretsIn(await readFile(file)), [byName.id])

  await restore(club, file, { flags: ['-rate', '0'] })
  // As if the download had been made between the end and the count.
  await club.db
    .sql`update plenum.long_vote set phase = 'counting', ending = 'time' where meeting_id = ${closed.id}`
  await confirmReal(club)
  const codeOf = async (vote, route: string, body: object) =>
    (await vote.at(vote.officers, route, body)).json.code
  assert.equal(
    (await running.as(cy, 'answers', { answers: [{ item: 1, choice: 0 }] })).json.code,
    'answersLost',
  )
  assert.equal((await running.as(cy, 'json')).json.areAnswersLost, true)
  await running.timeUp()
  await running.reaches('interrupted')
  assert.equal(await codeOf(running, 'count', { reason }), 'answersLost')
  assert.equal((await postal.desk()).post, undefined)
  assert.equal(await codeOf(postal, 'postconfirm', { version }), 'keyLost')
  for (const vote of [running, closed]) {
    assert.deepEqual(
      (await vote.desk()).actions.filter((one) => /^(count|extension|paper|calloff)$/.test(one)),
      ['calloff'],
    )
    await vote.desk('calloff', { reason })
    await vote.reaches('over')
    assert.match((await vote.minutes('minutes.txt')).text, /The backup lacks this vote’s answers/)
    assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
  }
  await unanswered.cast(cy, 0)
})
