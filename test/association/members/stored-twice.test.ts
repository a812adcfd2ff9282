import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../../support/advance.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { connectProgram } from '../../support/program.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const kim = { name: 'Kim', email: 'kim@example.org' }
const twinNeeds = async (club) => (await club.ok('GET', '/needs')).filter(({ kind }) => kind === 'twins')
const votersOf = async (club) =>
  (await club.db.sql`select member_id id from plenum.member where entitled order by 1`).map(({ id }) => id)

async function importOnPage(club, list): Promise<void> {
  const members = list.map((one, row) => ({ ...one, row, entitled: true }))
  const request = { members, answers: {}, keepsOthers: false }
  const { stamp } = await club.ok('POST', '/members/import', request)
  await club.ok('POST', '/members/import', { ...request, stamp })
}

async function joinEach(club): Promise<void> {
  for (const [one, other] of (await club.ok('GET', '/twins')).first)
    await club.ok('POST', `/twins/${one.id}/${other.id}`)
}

for (const [way, join] of Object.entries({ 'by hand': joinEach, 'by an import on the page': importOnPage }))
  test(`of twins who are joined ${way}, the entry stays on which a vote or a meeting depends`, async () => {
    const club = await sharedAssociation()
    const others = ['Ada', 'Bo', 'Cy'].map((name) => ({ name }))
    const twice = ['Voter', 'Nominee', 'Principal', 'Holder', 'Teller', 'Chosen'].map((name) => ({
      name,
      email: `${name}@example.org`,
    }))
    const [chair, bo, cy, firstOfVoter] = await club.addMembers([...others, ...twice])
    const second = await club.addMembers(twice)
    const [voter, nominee, principal, holder, teller, chosen] = second

    const secret = await makeElection(club, { chair })
    await secret.vote.reaches('open')
    await club.request('POST', (await secret.vote.pathOf(firstOfVoter)).replace('meeting', 'join'), {})
    await secret.cast(voter, 0)
    const nominating = await makeLongVote(club, {
      chair,
      phase: 'waiting',
      questions: [{ ...election('Chair'), nominees: [] }],
      plan: { nominationsUntil: `${inHours(12)}:00Z` },
    })
    await nominating.nominate(nominee, bo)
    await (await prepareMeeting(club, { chair, items: [] })).give({ type: 'mandate', principal, holder })
    await makeElection(club, { chair, keys: tellersOf([bo, cy, teller]) })
    await club.schedule(chair, { members: [chair, chosen] })

    await join(club, [...others, ...twice])
    assert.deepEqual(await votersOf(club), [chair, bo, cy, ...second])
  })

test('a program joins nobody, an organiser does, and the next list undoes nothing', async () => {
  const club = await sharedAssociation()
  const [first, second] = await club.addMembers([kim, { ...kim, email: 'KIM@example.org', number: '7' }])
  await club.ok('PUT', '/board', { members: [second] })
  const program = await connectProgram(club, 'Register', true)
  const list = { members: [{ ...kim, number: '7' }], maxGone: 0 }
  const { gone, voters, warnings } = await program.ok('PUT', '/members', list)
  assert.deepEqual([gone.count, voters], [0, 2])
  assert.match(warnings.join(), /Kim.*stored twice/)
  assert.deepEqual(await twinNeeds(club), [{ kind: 'twins', values: { n: 1, names: 'Kim' } }])

  await joinEach(club)
  const { number, groups } = await club.ok('GET', `/members/${first}`)
  assert.deepEqual([number, groups], ['7', 'Board'])
  assert.equal((await club.call('POST', `/twins/${first}/${second}`)).json.error, 'noTwins')
  await program.ok('PUT', '/members', list)
  assert.deepEqual([await votersOf(club), await twinNeeds(club)], [[first], []])
})

test('two people are not asked about again, cannot be joined, and can be erased', async () => {
  const club = await sharedAssociation()
  const [father, son] = await club.addMembers([kim, kim])
  await club.ok('DELETE', `/twins/${son}/${father}`)
  assert.equal((await club.call('POST', `/twins/${father}/${son}`)).json.error, 'noTwins')
  await importOnPage(club, [{ ...kim, joinedRows: [2, 3].map((row) => ({ row, entitled: true })) }])
  assert.deepEqual([await votersOf(club), await twinNeeds(club)], [[father, son], []])
  await importOnPage(club, [kim])
  await club.ok('DELETE', `/members/${son}`)
  assert.equal((await club.db.sql`select from plenum.namesake`).count, 0)
})

test('of two requests that ask about a twin, one adds the member, and a program is not asked', async () => {
  const club = await sharedAssociation()
  const fields = { ...kim, number: null, left: null, weight: '1', entitled: true }
  const add = (more = {}) => club.call('POST', '/members', { ...fields, ...more })
  const answers = await Promise.all([add({ differsFrom: [] }), add({ differsFrom: [] })])
  assert.deepEqual(new Set(answers.map(({ status }) => status)), new Set([200, 409]))
  assert.equal((await add({ differsFrom: await votersOf(club) })).status, 200)
  assert.deepEqual(await twinNeeds(club), [])
  assert.equal((await add()).status, 200)
  assert.equal((await twinNeeds(club)).length, 1)
})

test('an open vote that has a member twice says so at its result, unless one entry is struck off', async () => {
  const club = await sharedAssociation()
  const [chair, bo, first, second] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }, kim, kim])
  const mended = await makeLongVote(club, { chair })
  const ignored = await makeLongVote(club, { chair })
  const single = await makeLongVote(club, { chair, meeting: { members: [chair, bo, second] } })
  for (const entry of [first, second]) await ignored.cast(entry, 0)
  await mended.cast(second, 0)
  const once = await makeLongVote(club, { chair })
  await once.cast(first, 0)
  await ignored.desk('elector', { member: first, entitled: false, reason: 'For now' })
  await single.cast(second, 0)
  await joinEach(club)

  const { holds, incidents } = await mended.desk()
  assert.deepEqual(holds, [])
  assert.deepEqual(
    incidents.flatMap(({ type, member }) => (type === 'listedTwice' ? member : [])),
    [second],
  )
  assert.ok((await single.desk()).incidents.every(({ type }) => type !== 'listedTwice'))
  await ignored.desk('elector', { member: first, entitled: true, reason: 'Back' })
  await ignored.end()
  const short = await ignored.minutes('minutes.txt?form=short')
  assert.match(short.text, /One person has voted under two entries.*Kim is on the voting list more than once/)
  await mended.desk('elector', { member: first, entitled: false, reason: 'Twice' })
  await mended.end()
  const { text } = await mended.minutes('minutes.txt')
  assert.match(text, /Kim is on the voting list more than once[^]*Their other entry keeps its vote/)
  assert.doesNotMatch(text, /under two entries|taken away/)
  assert.deepEqual(
    (await once.desk()).departed.filter(({ id }) => id === first),
    [],
  )
  await once.end()
  assert.doesNotMatch((await once.minutes('minutes.txt')).text, /under two entries/)
})
