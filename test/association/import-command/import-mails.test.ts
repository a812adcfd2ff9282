import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { runPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const { club, mails } = await openMailingClub()
const folder = await mkdtemp(join(tmpdir(), 'plenum-import-'))
after(() => rm(folder, { recursive: true }))
await writeFile(join(folder, 'list.csv'), 'Name,Email,Town\nAda,ada@example.org,Bonn')

const importFile = async (name: string, ...flags: string[]) =>
  (await runPlenum(['import', join(folder, name), '-max-gone', '100%', '-dburl', club.db.url, ...flags])).code

test('an undone correction is mailed at once, and a failure when it has lasted, each once', async () => {
  let received = ''
  const awaitMail = (text: RegExp) =>
    until(`the mail ${text}`, async () => text.test((received += `\n${await mails()}`)))
  const [ada] = (await club.ok('GET', '/members')).members
  await club.ok('PUT', `/members/${ada.id}`, { ...ada, town: 'Ulm' })
  assert.equal(await importFile('list.csv'), 0)
  await awaitMail(/^olga@example.org: .*undid corrections to 1 member.*Ada/m)

  assert.notEqual(await importFile('missing.csv'), 0)
  const notices = () => club.db.sql`select since from plenum.import_notice where kind = 'importFailed'`
  const [first] = await notices()
  assert.notEqual(await importFile('missing.csv'), 0)
  assert.deepEqual([...(await notices())], [first])
  assert.doesNotMatch(await mails(), /could not be imported/)

  await club.db.sql`
    update plenum.import_notice set since = since - interval '16 minutes' where kind = 'importFailed'`
  await awaitMail(/^olga@example.org: .*could not be imported.*First failure: \d+ \w+ \d{4}/m)
  assert.equal(received.match(/^olga@.*import/gm)?.length, 2)
})

test('organisers are mailed if the stored members speak against the column with the plainest heading', async () => {
  const importText = async (text: string) => {
    await writeFile(join(folder, 'joined.csv'), text)
    assert.equal(await importFile('joined.csv'), 0)
  }
  await importText('Name;Joined\nAda;2001-01-01\nBo;2002-02-02')
  await importText('Name;Member since;Joined\nAda;2011-01-01;2001-01-01\nBo;2012-02-02;2002-02-02')
  await club.ok('PUT', '/import/seen', { kind: 'importChanged' })
  const notice = (await club.ok('GET', '/needs')).find(({ kind }) => kind === 'importAsks')
  assert.deepEqual(notice?.values, { columns: 'Member since' })
  await until('it is mailed', async () =>
    /^olga@example.org: .*had to guess.*Member since/m.test(await mails()),
  )
})

test('a command goes on despite a doubt about names, which organisers see without a mail', async () => {
  async function noticeAfter(list: string, wanted: string, ...flags: string[]) {
    await writeFile(join(folder, 'doubt.txt'), list)
    assert.equal(await importFile('doubt.txt', ...flags), 0)
    return (await club.ok('GET', '/needs')).find(({ kind }) => kind === wanted)?.values
  }
  const accounts = '- @kim\n- @lou\n- @max (emeritus)'
  assert.equal(await noticeAfter(accounts, 'importGuessed', '-no-vote', 'emeritus'), undefined)
  const [kim, lou] = (await club.ok('GET', '/members')).members
  await makeLongVote(club, {
    chair: kim.id,
    phase: 'waiting',
    questions: [{ ...election('Captain'), nominees: [{ member: lou.id, name: lou.name }] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  assert.deepEqual(await noticeAfter('- @kim\n- @louise', 'importDropped'), { n: 1, names: 'lou' })
  assert.equal(await noticeAfter('- @kim\n- @louise', 'importGuessed'), undefined)
  const halves = 'Initials,Surname,Parent email\nA,Ek,ek@example.org\nB,Alm,alm@example.org'
  assert.deepEqual(await noticeAfter(halves, 'importGuessed'), { columns: 'Surname, Parent email' })
  const shares = 'Name,Shares\nIda Roos,1/4\nJan Roos,1/2'
  assert.equal(await noticeAfter(shares, 'importChanged'), undefined)
  assert.equal((await noticeAfter(`${shares}\nKai Roos,1/8`, 'importChanged')).names, 'Ida Roos, Jan Roos')
  assert.doesNotMatch(await mails(), /An import/)
})

const importText = async (text: string, ...flags: string[]) => {
  await writeFile(join(folder, 'other.csv'), text)
  const { code, stdout, stderr } = await club.run('import', join(folder, 'other.csv'), '-add', ...flags)
  return { code, said: stdout + stderr }
}
const storedLike = (name: string) => club.db.sql`select from membership_member where fullname like ${name}`

test('garbled names are not imported, and the command says why', async () => {
  const { code, said } = await importText('Name\nGünter Groß', '-encoding', 'windows-1252')
  assert.match(said, /names are garbled.*row 2.*leave -encoding out/)
  assert.deepEqual([code, (await storedLike('G%nter%')).length], [1, 0])
})

test('a status with a comma can be answered, and a house number keeps its addition', async () => {
  const list =
    'Name;Status;Straße;Hausnummer;Hausnummernzusatz\nKai Kern;Pending (new, unpaid);Lindenweg;12;b\nLea Lux;active;Am See;1;'
  assert.match((await importText(list)).said, /Put a backslash before a comma/)
  assert.equal((await importText(list, '-no-vote', String.raw`Pending (new\, unpaid)`)).code, 0)
  const { members } = await club.ok('GET', '/members')
  const { id } = members.find(({ name }) => name === 'Kai Kern')
  assert.match(JSON.stringify(await club.ok('GET', `/members/${id}`)), /Lindenweg 12 b/)
})
