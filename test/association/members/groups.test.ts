import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { after, test } from 'node:test'
import type { GroupData } from '../../../src/association/data.ts'
import { openAssociation, type Reply, somePlan } from '../../support/association.ts'
import { election, inHours, type LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { presenceFolder } from '../../support/presence-client.ts'
import { ask, toldOf } from '../../support/assembly.ts'
import { verifyBoth } from '../../support/verifiers.ts'
import { until } from '../../support/until.ts'

// The votes of this file are planned for tomorrow.
const opening = inHours(24).slice(0, 10)
const daysBefore = (days: number): string =>
  new Date(Date.parse(opening) - days * 86_400_000).toISOString().slice(0, 10)

const club = await openAssociation({ after })
const [ada, ben, cem, dia] = await club.addMembers([
  { name: 'Ada' },
  { name: 'Ben', joined: daysBefore(400) },
  { name: 'Cem', joined: daysBefore(28) },
  { name: 'Dia', joined: daysBefore(27) },
])

const makeGroup = async (name: string, members: number[]): Promise<number> =>
  (await club.ok('POST', '/groups', { name, members })).id
const votersOf = async (vote: LongVote): Promise<number[]> => (await vote.desk()).voters.map(({ id }) => id)
const refusalOf = async (method: string, path: string, body?: object): Promise<string> =>
  (await club.call(method, path, body)).json.error

test('an unknown member or a malformed change is refused, and nothing of it is stored', async () => {
  const group = await makeGroup('Rowers', [ben])
  const meeting = await club.schedule(ada, { members: [ada, ben] })
  const unknown = [cem, 999_999]
  for (const [method, path, body, error] of [
    ['POST', '/groups', { name: 'Coxes', members: unknown }, 'noMember'],
    ['PUT', '/board', { members: unknown }, 'noMember'],
    ['PUT', `/groups/${group}`, { add: { members: unknown } }, 'noMember'],
    ['PUT', `/meetings/${meeting}`, { add: { members: unknown } }, 'noMember'],
    ['PUT', `/meetings/${meeting}`, { add: { chairs: [999_999] } }, 'chairWithoutVote'],
    ['PUT', `/groups/${group}`, { add: [cem] }, 'invalid'],
    ['PUT', `/groups/${group}`, { remove: { member: [ben] } }, 'invalid'],
    ['PUT', `/meetings/${meeting}`, { add: [cem] }, 'invalid'],
  ] as const)
    assert.equal(await refusalOf(method, path, body), error, `${path} ${JSON.stringify(body)}`)
  const groups: GroupData[] = await club.ok('GET', '/groups')
  assert.deepEqual(
    groups.flatMap(({ members }) => members),
    [ben],
  )
  assert.deepEqual((await club.ok('GET', `/meetings/${meeting}`)).members, [ada, ben])
  await club.ok('DELETE', `/meetings/${meeting}`)
  await club.ok('DELETE', `/groups/${group}`)
})

test('a vote follows its group until the opening, and whoever is in charge from outside has no vote', async () => {
  const group = await makeGroup('Auditors', [ben, cem])
  const vote = await makeLongVote(club, { chair: ada, meeting: { group }, phase: 'waiting' })
  assert.deepEqual(await votersOf(vote), [ben, cem])
  await club.ok('PUT', `/groups/${group}`, { members: [] })
  assert.equal((await vote.desk()).obstacle?.code, 'noElectors')
  assert.equal(await refusalOf('DELETE', `/groups/${group}`), 'groupInUse')
  await club.ok('PUT', `/groups/${group}`, { name: 'Audit <b>', members: [cem, dia] })
  assert.deepEqual([...(await club.keys(vote.id)).keys()], [ada, cem, dia])

  await vote.begin()
  await club.ok('PUT', `/groups/${group}`, { name: 'Later', members: [ada, ben] })
  const copy = await club.ok('POST', `/meetings/${vote.id}/copy`)
  assert.deepEqual((await club.ok('GET', `/meetings/${copy.id}`)).members, [ada, ben])
  await club.ok('DELETE', `/meetings/${copy.id}`)
  await club.ok('DELETE', `/groups/${group}`)
  assert.deepEqual(await votersOf(vote), [cem, dia])
  await vote.cast(cem, 0)
  assert.equal((await vote.as(ada, 'answers', { answers: [{ item: 1, choice: 0 }] })).json.code, 'noVote')
  await vote.end()
  const { body, invited } = await club.ok('GET', `/meetings/${vote.id}`)
  assert.deepEqual([body, invited], ['Audit <b>', 2])
  assert.match((await vote.minutes('minutes')).text, /Audit &#60;b&#62;/)
  const { json: minutes } = await vote.minutes()
  assert.equal((await verifyBoth(minutes)).status, 0)
  assert.equal((await verifyBoth({ ...minutes, facts: { ...minutes.facts, body: 'Board' } })).status, 1)
})

test('the old route sets the board, which can hold a secret vote', async () => {
  await club.ok('PUT', '/board', { members: [ada, ben] })
  const secret = { terms: { names: 'secret' }, plan: { keys: { holders: 'server' } } } as const
  const vote = await makeLongVote(club, { chair: ada, meeting: { group: 1 }, phase: 'waiting', ...secret })
  await club.ok('PUT', '/board', { members: [ben, cem, dia] })
  await vote.begin()
  const held = await club.db.sql`
    select member_id::int id from plenum.election_credential where meeting_id = ${vote.id} and member_id is not null order by 1`
  assert.deepEqual(
    held.map(({ id }) => id),
    [ben, cem, dia],
  )
})

test('a class and a barred group follow their groups, and somebody who is also barred by name stays so', async () => {
  const group = await makeGroup('Staff', [ben, cem])
  const named = { group, name: '?', members: [] }
  const questions = [
    motion('Canteen?', { class: named }),
    motion('Pay rise?', { barred: [ben], barredGroup: named }),
  ]
  const vote = await makeLongVote(club, { chair: ada, questions, phase: 'waiting' })
  const barred = (): Promise<number[][]> =>
    Promise.all([ada, ben, cem, dia].map(async (one) => (await vote.as(one, 'json')).json.you.barred))
  assert.deepEqual(await barred(), [[1], [2], [2], [1]])
  assert.equal(await refusalOf('DELETE', `/groups/${group}`), 'groupInUse')
  await club.ok('PUT', `/groups/${group}`, { name: 'Employees', members: [dia] })
  await vote.begin()
  await club.ok('PUT', `/groups/${group}`, { members: [ada] })
  assert.deepEqual(await barred(), [[1], [1, 2], [1], [2]])
  const [{ census }] = (await vote.end()).results ?? []
  assert.deepEqual([census.class?.name, census.entitled], ['Employees', 1])

  await club.ok('DELETE', `/groups/${group}`)
  const copy = await club.ok('POST', `/meetings/${vote.id}/copy`)
  const { path } = await club.ok('POST', `/meetings/${copy.id}/pass`)
  assert.equal((await vote.at(path, 'release', {})).json.code, 'noGroup')
})

test('a member of 27 days is invited without a vote where 28 are needed', async () => {
  const vote = await makeLongVote(club, {
    chair: ada,
    terms: { memberDays: 28 },
    meeting: { when: `${opening}T23:59` },
    phase: 'waiting',
  })
  assert.deepEqual(await votersOf(vote), [ada, ben, cem])
  assert.equal((await vote.as(dia, 'json')).json.you.hasVote, false)
})

test('a meeting of a group gives no vote to its chair from outside, nor to a new member, and its questions follow groups', async () => {
  const [group, seniors] = [await makeGroup('Rowers', [ben, cem, dia]), await makeGroup('Seniors', [ben])]
  const id = await club.schedule(ada, { group, zone: 'UTC', when: `${opening}T23:59` })
  const chair = await club.join(id, ada)
  const give = async (command: object): Promise<void> => assert.equal(await ask(chair, command), 'done')
  await give({
    type: 'rules',
    rules: { ...(await club.ok('GET', `/meetings/${id}/rules`)), memberDays: 28, quorumBase: 'members' },
  })
  chair.send({ type: 'members', search: '' })
  assert.deepEqual((await toldOf(chair, 'members')).groups.at(-1), {
    id: seniors,
    name: 'Seniors',
    members: [ben],
  })
  const draft = { question: 'Oars?', class: { group: seniors, name: 'Seniors', members: [ben] } }
  await give({ type: 'item', title: 'Oars', kind: 'motion', draft })
  await club.ok('PUT', `/groups/${seniors}`, { members: [cem] })
  await toldOf(chair, 'agenda', (agenda) => JSON.stringify(agenda).includes(`"members":[${cem}]`))
  await give({ type: 'open' })
  const { entitled, voteless, members } = await toldOf(chair, 'assembly', ({ forecast }) => !forecast)
  assert.deepEqual([entitled, voteless, members], [2, 1, 3])
})

test('a meeting whose opening is taken back follows its groups again at once', async () => {
  const group = await makeGroup('Coxes', [ben])
  const id = await club.schedule(ada, { group })
  const chair = await club.join(id, ada)
  const give = async (command: object): Promise<void> => assert.equal(await ask(chair, command), 'done')
  await give({
    type: 'rules',
    rules: { ...(await club.ok('GET', `/meetings/${id}/rules`)), quorumBase: 'members' },
  })
  const draft = { question: 'Caps?', class: { group, name: 'Coxes', members: [ben] } }
  await give({ type: 'item', title: 'Caps', kind: 'motion', draft })
  await give({ type: 'open' })
  await club.ok('PUT', `/groups/${group}`, { members: [cem, dia] })
  await give({ type: 'unopen' })
  await give({ type: 'open' })
  const keys = await club.keys(id)
  assert.deepEqual([...keys.keys()], [ada, cem, dia])
  await toldOf(chair, 'agenda', (agenda) => JSON.stringify(agenda).includes(`"members":[${cem},${dia}]`))
  assert.equal(await ask(await club.join(id, ada), { type: 'finish' }), 'done')
  const { json } = await club.request('GET', `/meeting/${id}/${keys.get(ada)}/minutes.json`, {})
  assert.deepEqual([json.facts.opening.entitled, json.facts.opening.members], [2, 2])
  assert.equal((await verifyBoth(json)).status, 0)
})

test('bad input is refused with its cause, and changes nothing', async () => {
  const crowd = await club.addMembers(Array.from({ length: 101 }, (_, n) => ({ name: `Member ${n}` })))
  const group = await makeGroup('Concerned', [ben])
  const questions = [motion('Pardon?', { barredGroup: { group, name: '?', members: [] } })]
  await makeLongVote(club, { chair: ada, questions, phase: 'draft' })
  const known = await club.ok('GET', '/groups')
  for (const name of ['', ' ', 'a;b', 'x'.repeat(101), undefined])
    assert.equal(await refusalOf('POST', '/groups', { name }), 'invalid')
  assert.equal(await refusalOf('POST', '/groups', { name: 'board' }), 'groupNameTaken')
  assert.equal(await refusalOf('PUT', '/groups/99999999999', { members: [] }), 'noGroup')
  assert.equal(await refusalOf('PUT', '/groups/1', { members: crowd }), 'board')
  assert.equal(await refusalOf('PUT', `/groups/${group}`, { members: crowd }), 'groupTooLarge')
  assert.equal(await refusalOf('DELETE', '/groups/1'), 'boardStays')
  assert.equal(await refusalOf('POST', '/meetings', { ...somePlan, chairs: [ada], group: 999 }), 'noGroup')
  assert.deepEqual(await club.ok('GET', '/groups'), known)
})

test('an import sets groups and days of joining; the right list undoes a wrong one; export and erasing have both', async (t) => {
  const own = await openAssociation(t)
  const file = `${await presenceFolder()}/members.csv`
  const imported = async (text: string): Promise<string> => {
    await writeFile(file, text)
    const { code, stdout, stderr } = await own.run('import', file, '-max-gone', '2', '-votes', 'Youth,Wrong')
    assert.equal(code, 0, stderr)
    return stdout
  }
  const groups = async (): Promise<object> =>
    Object.fromEntries(
      (await own.ok('GET', '/groups')).map(({ name, members }: GroupData) => [name, members]),
    )
  const right =
    'Name,Member since,Groups\nAda Berg,3.4.2019,"Youth, Full"\nBen Cole,2020-01-31,full\nCem Dal,,\n'
  await imported(right)
  await own.ok('PUT', '/board', { members: [2, 3] })
  const full = (await own.ok('GET', '/groups'))[1].id
  await own.ok('PUT', `/groups/${full}`, { name: 'Full members' })
  const expected = { Board: [2, 3], 'Full members': [1, 2], Youth: [1] }
  assert.deepEqual(await groups(), expected)
  const table = (await own.run('members')).stdout
  assert.match(table, /,joined,groups\n.*"2019-04-03","Full members; Youth"\n/)
  for (const same of [right, table, 'Name\nAda Berg\nBen Cole\nCem Dal\n'])
    assert.match(await imported(same), /3 unchanged/)

  assert.match(
    await imported('Name,Joined,Group\nAda Berg,2001-01-01,Wrong\n'),
    /Groups: Full members; Youth → Wrong/,
  )
  assert.deepEqual(await groups(), { Board: [], 'Full members': [], Wrong: [1] })
  await imported(right)
  assert.deepEqual(await groups(), expected)
  assert.equal((await own.run('members')).stdout, table)

  await imported('Name\nAda Berg\nCem Dal\n')
  await own.ok('DELETE', '/members/2')
  assert.equal((await own.db.sql`select from plenum.group_member where member_id = 2`).count, 0)
})

test("a meeting's winners are told to organisers alone once it is over, without those who decline", async () => {
  const id = await club.schedule(ada, { members: [ada] })
  const chair = await club.join(id, ada)
  const give = async (command: object): Promise<void> => assert.equal(await ask(chair, command), 'done')
  const { path } = await club.ok('POST', `/meetings/${id}/pass`)
  const read = (at: string): Promise<Reply> => club.request('GET', `${at}/minutes.winners`, {})
  await give({ type: 'item', title: 'Council', kind: 'election' })
  await give({ type: 'open' })
  await give({ type: 'goto', item: 1 })
  await give({
    type: 'newpoll',
    ...election('Council', ['Ben', 'Cem', 'Otto', 'Dia'], 'limited', 3).draft,
    minutes: 5,
  })
  await give({ type: 'vote', question: 'Council', vote: [1, 1, 1, 0] })
  await chair.next('pollend')
  await give({ type: 'accept', item: 1, name: 'Cem', accepts: false })
  assert.deepEqual((await read(path)).json, [])
  await give({ type: 'finish' })
  await until('the minutes are signed', async () => (await read(path)).json.length > 0)
  assert.deepEqual((await read(path)).json, [
    { name: 'Ben', office: 'Council', member: ben },
    { name: 'Otto', office: 'Council', member: null },
  ])
  assert.equal((await read(`/meeting/${id}/${(await club.keys(id)).get(ada)}`)).status, 403)
  assert.equal((await read(`/meeting/${id}/${'x'.repeat(54)}`)).status, 404)
})

test('only a group may stand, as it is at the opening, and the winner is the member who holds the seat in the end', async () => {
  const [namesake] = await club.addMembers([{ name: 'Ben' }])
  const group = await makeGroup('Fellows', [ben, cem, dia, namesake])
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    terms: { standingGroup: { group, name: '' } },
    questions: [{ ...election('Chair'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  const stand = (member: number): Promise<Reply> => vote.as(member, 'candidacy', { item: 1, stands: true })
  assert.equal((await stand(ada)).json.code, 'mayNotStand')
  for (const member of [cem, dia, namesake]) assert.equal((await stand(member)).status, 200)
  await club.ok('PUT', `/groups/${group}`, { name: 'Life fellows', members: [cem, namesake] })
  await vote.begin()
  const { terms, questions } = await vote.desk()
  assert.deepEqual([terms.standingGroup?.name, questions[0].answers.length], ['Life fellows', 2])
  for (const voter of [ada, ben, cem])
    await vote.cast(
      voter,
      questions[0].answers.map((name) => Number((name === 'Cem') !== (voter === ada))),
    )
  await vote.end()
  const winners = async (): Promise<number[]> =>
    (await vote.minutes('minutes.winners')).json.map(({ member }) => member)
  assert.deepEqual(await winners(), [cem])
  await vote.desk('passover', { item: 1, name: 'Cem', reason: 'No time', cause: 'declined' })
  assert.deepEqual(await winners(), [namesake])
})
