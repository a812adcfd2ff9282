import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFile, writeFile } from 'node:fs/promises'
import { get } from 'node:http'
import { after, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { freePort } from '../../demo/port.ts'
import { pack } from '../../src/db/backup/file.ts'
import { Association, openAssociation } from '../support/association.ts'
import { dataFolder } from '../support/data-folder.ts'
import { answersOf, makeLongVote } from '../support/long-vote.ts'
import { backUp, restore } from '../support/restore.ts'
import { runPlenum } from '../support/server.ts'

const club = await openAssociation({ after })
const [ada, ben, cem] = await club.addMembers([{ name: 'Ada' }, { name: 'Ben' }, { name: 'Cem' }])
const vote = await makeLongVote(club, { chair: ada })
const [path, unknown] = [await vote.pathOf(ben), `/join/${vote.id}/${'x'.repeat(54)}`]
const link = path.replace('meeting', 'join')
await club.ok('GET', `/meetings/${vote.id}/invitations/print?form=letters&member=${ben}`)
const [{ code }] = await club.db.sql`select code from plenum.invitation where member_id = ${ben}`
const local = await backUp(club)
const behindProxy = ['-publicurl', 'https://vote.test', '-behindproxy']
await club.plenum.stop()
await club.start(behindProxy)
const online = await backUp(club)

const isCopy = async () => (await club.db.sql`select from plenum.restore where is_copy`).length > 0
const answer = (node = club) =>
  node.request(
    'POST',
    `${path}/vote.answers`,
    { 'content-type': 'application/json' },
    { answers: answersOf([0]) },
  )

async function statusOf(target: string, headers = {}): Promise<number> {
  const [response] = await once(get(club.origin + target, { headers, agent: false }), 'response')
  return response.resume().statusCode
}

async function withHead(file: string, changes: object): Promise<string> {
  const [head, ...lines] = String(gunzipSync(await readFile(file)))
    .split('\n')
    .slice(0, -2)
  const changed = [JSON.stringify({ ...JSON.parse(head), ...changes }), ...lines]
  await writeFile(`${file}.changed`, pack(changed.map((line) => `${line}\n`)))
  return `${file}.changed`
}

test('the first votes at the old address are taken, and make every node real, with one incident', async (t) => {
  const flags = ['-bus', 'postgres']
  await restore(club, local, { flags, args: [] })
  const second = new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link)
  await second.start(flags)
  t.after(() => second.plenum.kill())
  assert.equal((await answer(second)).json.code, 'restoredCopy')
  assert.equal(await statusOf(unknown), 503)
  await vote.desk()
  const checked = await runPlenum(['check', '-dburl', club.db.url, '-origin', club.origin])
  assert.match(checked.stdout, new RegExp(`restored copy.*reaches it at ${club.origin}`))
  assert.doesNotMatch(checked.stdout, /\bfine\b/)
  assert.equal(checked.code, 0)
  await Promise.all([vote.cast(ada, 0), vote.cast(cem, 1)])
  assert.equal((await answer(second)).status, 200)
  assert.deepEqual(
    (await vote.desk()).holds.map(({ type }) => type),
    ['restored'],
  )
  assert.match((await club.request('GET', unknown, {})).text, /restored from a backup. Links made between \d/)
})

test('a websocket makes it real too, also from a backup that names no machine', async () => {
  await restore(club, await withHead(local, { machine: undefined }), { args: [] })
  await club.join(vote.id, ben)
  assert.equal(await isCopy(), false)
})

test('a printed code makes it real as its link does, and a wrong one does not', async () => {
  const type = (typed: string) => club.request('POST', '/join', {}, Buffer.from(`code=${typed}`))
  await restore(club, local, { args: [] })
  assert.equal(await statusOf('/join'), 200)
  assert.equal(await statusOf('/join?lost'), 503)
  assert.equal((await type('222222222222')).status, 404)
  assert.equal(await isCopy(), true)
  const { headers } = await type(code)
  assert.equal(await statusOf(new URL(headers.get('location'), club.origin).pathname), 200)
  assert.equal(await isCopy(), false)
})

test('no link makes it real after -copy, or at the loopback address of another machine', async () => {
  for (const [file, args] of [
    [local, ['-copy']],
    [await withHead(local, { machine: 'another' }), []],
  ]) {
    await restore(club, file, { args })
    assert.equal((await answer()).json.code, 'restoredCopy')
    assert.equal(await statusOf('/join'), 503)
  }
  assert.equal((await runPlenum(['restore', local, '-copy', '-real', '-dburl', club.db.url])).code, 2)
})

for (const header of ['host', 'x-forwarded-host'])
  test(`another machine with the same settings stays a copy until ${header} has the public name`, async () => {
    await restore(club, await withHead(online, { machine: 'another' }), { flags: behindProxy, args: [] })
    assert.equal(await statusOf(link), 503)
    assert.equal(await statusOf(link, { [header]: 'vote.test:8443' }), 503)
    assert.equal(await statusOf(link, { [header]: 'vote.test' }), 200)
  })

test("the backup of a trial keeps the original's address, and no proxy is believed unasked", async () => {
  await restore(club, online, { args: [] })
  assert.match(await restore(club, await backUp(club), { args: [] }), /reaches it at https:\/\/vote.test/)
  assert.equal(await statusOf(link, { 'x-forwarded-host': 'vote.test' }), 503)
})

test('a folder keeps the domain at which links are to reach it, except with -copy', async (t) => {
  const settings = 'PLENUM_DOMAIN=vote.test\n'
  const file = await withHead(online, { files: { settings } })
  for (const [args, expected] of [
    [[], settings],
    [['-copy'], `#real: ${settings}`],
  ] as const) {
    const folder = await dataFolder(t)
    assert.equal((await folder.run(['restore', file, ...args])).code, 0)
    assert.equal(await folder.read('settings'), expected)
  }
})
