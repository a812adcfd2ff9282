import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { fileOf } from '../../support/lists.ts'
import { inHours, makeLongVote } from '../../support/long-vote.ts'
import { runPlenum } from '../../support/server.ts'

const club = await openAssociation({ after })
const folder = await mkdtemp(join(tmpdir(), 'plenum-import-'))
after(() => rm(folder, { recursive: true }))

async function assertImport(
  list: string | Buffer,
  status: number,
  says: RegExp,
  ...flags: string[]
): Promise<void> {
  const file = join(folder, 'list.csv')
  await writeFile(file, list)
  const { code, stdout, stderr } = await runPlenum(['import', file, '-dburl', club.db.url, ...flags])
  assert.match(stdout + stderr, says)
  assert.equal(code, status)
}

const needs = async () => (await club.ok('GET', '/needs')).filter(({ kind }) => kind.startsWith('import'))
const counts = async () => {
  const { invited, entitled } = await club.ok('GET', '/association')
  return [invited, entitled]
}
const listOf = (...categories: string[]): string =>
  [
    'ID,Name,Email,Category',
    ...categories.map(
      (one, at) => `${at + 1},${['Ada', 'Bo', 'Cy', 'Di'][at]} Berg,m${at}@example.org,${one}`,
    ),
  ].join('\n')
const anyLoss = ['-max-gone', '100%']
const everybody = listOf('Full', 'Full', 'Full', 'Junior')

test('the command names its doubts, and a dry run leaves no notice', async () => {
  for (const [name, status, says] of [
    ['type', 0, /^question: .*Membership type.*Resigned \(1\) = has left/m],
    ['start-date', 0, /^question: .*Start date.*-columns name,email,joined;/m],
    ['year-first', 0, /^question: .*Utträde.*2024-06-30 with -dates ymd/m],
    ['level-id', 1, /"membership_id".*-columns email,first,last,skip/],
  ] as const)
    await assertImport(fileOf(`exports/${name}.csv`), status, says, '-dry-run')
  assert.deepEqual(await needs(), [])
})

test('a guess at who votes stores nothing, and the flags that its message names answer it', async () => {
  const two = (heading: string, one: string, other: string): string =>
    `Name;${heading}\nAda Berg;${one}\nBo Berg;${other}`
  for (const [list, flag, answer] of [
    [two('Status', 'Active', 'Suspended pending appeal'), '-no-vote', 'Suspended pending appeal'],
    [two('Status', 'Active', ''), '-no-vote', 'empty'],
    [two('Membership enabled', 'yes', ''), '-left', 'empty'],
    [two('Groups', 'Past', 'Past'), '-votes', 'Past'],
    [two('Groups', 'Members', 'Applicant'), '-no-vote', 'Applicant'],
    [two('Member since', '03/04/2020', '05/06/2021'), '-dates', 'dmy'],
    [two('Udziały', '400', '600'), '-columns', 'name,weight'],
  ]) {
    await assertImport(list, 1, new RegExp(`^nothing is imported: say how .*${flag}.*-remembered`, 'm'))
    await assertImport(list, 0, /^note: The import would be refused: say how/m, '-dry-run')
    await assertImport(list, 0, /^(?![^]*refused)[^]*2 new/, '-dry-run', flag, answer)
  }
  assert.deepEqual(await counts(), [0, 0])
  assert.equal((await needs())[0].kind, 'importFailed')
})

test('a column of few values is named, and a flag for one of them puts it to use', async () => {
  await assertImport(everybody, 0, /^question: .*Category.*Full \(3\) · Junior \(1\)/m)
  await assertImport(everybody, 0, /Di Berg – loses the vote/, '-no-vote', 'Junior')
  assert.deepEqual(await counts(), [4, 3])
})

test('a list that drops many is refused, and organisers see that until an import succeeds', async () => {
  await assertImport(listOf('Full'), 1, /3 of 4 members.* allows 1;.*-max-gone 3/)
  await assertImport(listOf('Full'), 1, /3 of 4 members/, '-max-gone', '50%')
  await assertImport(everybody, 1, /4 of 4 members/, '-max-gone', '2', '-left', 'Full,Junior')
  assert.deepEqual(await counts(), [4, 3])
  assert.match((await needs())[0].values.reason, /-max-gone allows 2/)
  await assertImport(everybody, 0, /4 unchanged/, '-max-gone', '0')
  assert.deepEqual(await needs(), [])
})

test('-remembered reads as the page chose, stops at a new status, and tells organisers of a new column', async () => {
  const values = [
    { key: 'full', meaning: 'votes', group: null },
    { key: 'junior', meaning: 'voteless', group: 'Youth (8, 9)' },
  ]
  const choices = [{ heading: 'category', role: 'status', values, seen: [] }]
  const request = {
    members: [{ row: 2, name: 'Ada Berg', entitled: true }],
    answers: {},
    keepsOthers: true,
    choices,
  }
  const { stamp } = await club.ok('POST', '/members/import', request)
  assert.deepEqual(await club.ok('GET', '/import/choices'), [])
  await club.ok('POST', '/members/import', { ...request, stamp })
  const list = listOf('Full', 'Cadet', 'Junior', 'Junior')
  await assertImport(list, 1, /^question: .*guess: Cadet \(1\) = votes\./m, '-remembered')
  assert.deepEqual(await counts(), [4, 3])
  const wider = list.replace('Category', 'Category,Boat').replace('Full', 'Full,Eight')
  await assertImport(wider, 0, /is imported/, '-remembered', '-votes', 'Cadet')
  assert.deepEqual(await counts(), [4, 2])
  assert.deepEqual(
    (await club.ok('GET', '/groups')).map(({ name }) => name),
    ['Board', 'Youth (8, 9)'],
  )
  assert.deepEqual((await needs())[0].values, { columns: 'Boat' })
  await assertImport(everybody, 0, /Cy Berg .*gets the vote/, '-remembered')
  assert.deepEqual(await needs(), [])
})

test('a remembered group follows its renaming', async () => {
  const [, youth] = await club.ok('GET', '/groups')
  await club.ok('PUT', `/groups/${youth.id}`, { name: 'Cadets' })
  assert.equal((await club.ok('GET', '/import/choices'))[0].values[1].group, 'Cadets')
})

test('an import that undoes a correction is shown until it is noted, and other changes are not', async () => {
  const [ada, bo] = (await club.ok('GET', '/members')).members
  await club.ok('PUT', `/members/${ada.id}`, { ...ada, email: 'right@example.org' })
  await club.ok('PUT', `/members/${bo.id}`, { ...bo, town: 'Ulm' })
  await assertImport(everybody.replace('m1@', 'bo@'), 0, /correction of "Ada Berg" is undone/)
  assert.deepEqual((await needs())[0].values, { n: 1, names: 'Ada Berg' })
  await club.ok('PUT', '/import/seen', { kind: 'importUndid' })
  await assertImport(everybody.replace('m0@', 'ada@'), 0, /2 changed/)
  assert.deepEqual(await needs(), [])
})

test('nobody votes before their day of joining', async () => {
  const list = `Name,Joined\nAda Berg,2010-01-01\nBo Berg,${inHours(72).slice(0, 10)}\nCy Berg,`
  await assertImport(list, 0, /the list is imported/, ...anyLoss)
  const vote = await makeLongVote(club, { chair: 1 })
  assert.deepEqual(
    (await vote.desk()).voters.map(({ name }) => name),
    ['Ada Berg', 'Cy Berg'],
  )
  assert.deepEqual(await counts(), [3, 2])
  assert.equal((await club.ok('GET', '/association')).undated, 1)
})

test('-max-gone counts voters who lose their address or their whole share', async () => {
  const flags = ['-columns', 'name,email,weight', '-same', 'all']
  await assertImport(
    'Name,Email,Shares\nAda Berg,a@example.org,2\nCy Berg,c@example.org,3',
    0,
    /is imported/,
    ...flags,
    ...anyLoss,
  )
  await assertImport(
    'Name,Email,Shares\nAda Berg,a@example.org,0\nCy Berg,,3',
    1,
    /2 of 2 members/,
    ...flags,
    '-max-gone',
    '0',
  )
})

test('a newcomer changes neither the order of dates nor a caption', async () => {
  const year = new Date().getFullYear() - 2000
  const rowOf = (name: string, joined: string): string =>
    `${name} Lind,${name}@example.org,${joined},15-03-${year + 1}`
  const rows = [rowOf('Eva', '01-06-19'), rowOf('Finn', '15-03-21')]
  const top = ['Name,Email,Joined,Expires', 'Seniors']
  await assertImport(
    [...top, ...rows].join('\n'),
    0,
    /2 new/,
    '-dates',
    'dmy',
    '-votes',
    'Seniors',
    ...anyLoss,
  )
  const grown = [...top, 'Hal Lind,,,', ...rows, rowOf('Gus', `01-01-${year + 1}`)].join('\n')
  await assertImport(grown, 1, /"Joined" with -dates; "Expires" with -dates/)
  await assertImport(grown, 0, /2 new, 0 changed, 0 gone/, '-dry-run')
})

test('-header names the row of headings', async () => {
  const list = 'Nimi,Kotipaikka\nAino Koski,Oulu'
  await assertImport(list, 0, /^1 new/m, '-dry-run', '-header', '1')
  await assertImport(list, 0, /^2 new/m, '-dry-run', '-header', 'none')
  await assertImport(list, 1, /-header 9 is not/, '-dry-run', '-header', '9')
})

test('it stops when stored shares overrule the decimal mark or the column', async () => {
  const list = 'Name;Shares\nIda Roos;1.5\nJan Roos;1,250'
  await assertImport(list, 0, /2 new/, ...anyLoss)
  await assertImport(list.replace('1.5', '1,5'), 1, /1,250 in row 3 [^]*"Shares" with -decimal/)
  await assertImport('Name;Votes;Shares\nIda Roos;2;1.5\nJan Roos;3;1250', 1, /"Votes" with -columns/)
})

test('an unchanged list takes no vote from twins, and -max-gone counts each of them', async () => {
  await assertImport('eligible_voters:\n- no\n- null', 0, /^new: no\nnew: null$/m, ...anyLoss)
  const kim = { name: 'Kim Aho', email: 'kim@example.org' }
  await club.addMembers([kim, kim])
  const others = 'Name,Email,GitHub\n,,no\n,,@null'
  const list = `${others}\nKim Aho,kim@example.org,\nKim Aho,kim@example.org,`
  await assertImport(list, 0, /^note: "Kim Aho" may be stored twice[^]* 0 gone/m, '-max-gone', '0')
  assert.deepEqual(await counts(), [4, 4])
  await assertImport(others, 1, /2 of 4 members would lose their vote/, '-max-gone', '1')
})
