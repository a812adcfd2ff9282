import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, beforeEach, test } from 'node:test'
import { nameOf } from '../../../src/server/offsite/plan.ts'
import { openAssociation } from '../../support/association.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { openMockPlace, s3Error } from '../../support/mock-place.ts'
import { login, password } from '../../support/offsite.ts'
import { presenceFolder } from '../../support/presence-client.ts'
import { runPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const scratch = await presenceFolder()
const typed = join(scratch, 'typed')
await writeFile(typed, `${password}\n`)
const club = await openAssociation({ after }, ['-backups', join(scratch, 'backups')], trustingMail)
const { sql } = club.db
const place = await openMockPlace({ after })
const smtp = await openMailServer({ after })
await club.ok('PUT', '/mail', smtp.settings)
const [ada] = await club.addMembers([{ name: 'Ada', email: 'ada@example.org' }])
const [{ owner }] = await sql`select left(id::text, 8) "owner" from plenum.cluster`
const oldNames = Array.from({ length: 8 }, (_, hour) => nameOf(owner, new Date(Date.UTC(2020, 0, 1, hour))))
const s3 = ['-s3', 'eu-1']

const namePlace = (args: string[] = []) =>
  runPlenum(['offsite', place.url, '-user', login, ...args, '-dburl', club.db.url], {
    redirect: `< '${typed}'`,
  })
const passes = (time: string) =>
  sql`update plenum.offsite set copied_at = copied_at - ${time}::interval, next_at = next_at - ${time}::interval`
const names = () => [...place.files.keys()]
const attempts = () => club.plenum.logs.filter(({ event }) => /^offsite(Sent|Failed)$/.test(event))

async function attemptAfter(cause: () => Promise<unknown> = () => passes('24 hours')) {
  const before = attempts().length
  await cause()
  await until('a backup was tried', () => attempts().length > before, 30_000)
  return attempts()[before]
}

beforeEach(async () => {
  await sql`delete from plenum.offsite`
  place.fault = () => false
  place.files.clear()
  place.hidden.clear()
  for (const name of oldNames) place.files.set(name, Buffer.from('old'))
})

for (const [kind, args, full] of [
  ['WebDAV', [], { status: 507 }],
  ['S3', s3, s3Error(403, 'AccessDenied', 'Bucket size quota is reached')],
] as const)
  test(`${kind}: deleted backups are gone, and a full place loses its oldest but keeps two`, async () => {
    place.hidden.set('other', { tag: 'Version', name: `${oldNames[0]}.kept` })
    const first = await attemptAfter(() => namePlace([...args]))
    assert.deepEqual([...place.hidden.keys()], ['other'])
    place.fault = ({ method }) => method === 'PUT' && place.files.size >= 4 && full
    const second = await attemptAfter()
    assert.deepEqual(names(), [...oldNames.slice(-2), first.file, second.file])
    place.fault = ({ method }) => method === 'PUT' && full
    assert.match((await attemptAfter()).reason, /is full/)
    assert.deepEqual(names(), [first.file, second.file])
  })

test('the operator is told of versions that cannot be deleted', async () => {
  place.fault = ({ url }) => url.includes('versionId') && s3Error(403, 'AccessDenied', 'Locked')
  await attemptAfter(async () => assert.match((await namePlace(s3)).stderr, /hidden versions.*Locked/))
  assert.match((await club.run('offsite')).stdout, /hidden versions/)
})

test('a backup that cannot be read back stays and is read later, and one that differs goes', async () => {
  await attemptAfter(namePlace)
  place.fault = ({ method }) => method === 'GET' && s3Error(403, 'AccessDenied', 'Download cap exceeded')
  const { file } = await attemptAfter()
  const kept = names()
  assert.ok(kept.includes(file))
  assert.match(
    (await club.run('offsite')).stdout,
    /not be read back: the account has reached a limit.*Download cap/,
  )
  place.fault = () => false
  await passes('20 minutes')
  const read = () =>
    sql`select from plenum.offsite where inventory ->> 'checked' = ${file} and next_at < now() + interval '2 minutes'`
  await until('it is read', async () => (await read()).length > 0, 30_000)
  place.fault = ({ method }) => method === 'GET' && { status: 200, body: 'other' }
  assert.match((await attemptAfter()).reason, /not what was sent/)
  assert.deepEqual(names(), kept)
})

test('invitations cause a backup at once', async () => {
  await attemptAfter(namePlace)
  await club.ok('POST', `/meetings/${await club.schedule(ada)}/invitations/mails`, { whom: 'toInvite' })
  assert.equal((await attemptAfter(() => passes('1 minute'))).event, 'offsiteSent')
})

test("a second server's backup is noticed, and the association's mailbox is told", async () => {
  await attemptAfter(namePlace)
  await attemptAfter()
  assert.equal((await club.run('offsite')).code, 0)
  await sql`update plenum.mail_server set offsite_warn_at = null`
  const foreign = nameOf(owner, new Date())
  place.files.set(foreign, Buffer.from('other'))
  await attemptAfter()
  assert.match((await club.run('offsite')).stderr, /another server/)
  const warning = () => smtp.received.find(({ text }) => text.includes(foreign))
  await until('the warning has arrived', () => warning() !== undefined, 30_000)
  assert.deepEqual(warning().to, [smtp.settings.sender])
})

test("the trial shows the place's own reason, without the password", async () => {
  for (const [answer, said] of [
    [
      s3Error(400, 'Malformed', `Region &apos;eu-2&apos;\nexpected for ${password}`),
      /Malformed: Region 'eu-2' expected for …/,
    ],
    [{ status: 401, headers: { 'www-authenticate': 'Digest realm="files"' } }, /Digest/],
  ] as const) {
    place.fault = ({ headers }) => (headers['user-agent'] ? answer : { status: 403 })
    assert.match((await namePlace()).stderr, said)
  }
})

test("the trial warns of a limit below the backup's size, and of one that a paper would reach", async () => {
  for (const [limit, warning] of [
    [1000, /no backup will arrive there/],
    [1_000_000, /grows with each paper/],
  ] as const) {
    place.fault = ({ headers }) => Number(headers['content-length']) > limit && { status: 413 }
    const { code, stderr } = await namePlace()
    assert.match(stderr, /a backup has .*takes no file of this size \(status 413/)
    assert.match(stderr, warning)
    assert.equal(code, 0)
    assert.ok(!names().some((name) => name.includes('trial')))
  }
})
