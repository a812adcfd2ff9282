import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask, houseRules, toldOf } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { finishedMinutes, give, openAsClerk, putInHall } from '../../support/officers.ts'

const club = await openAssociation({ after }, ['-rate', '0'])
await club.ok('PUT', '/association', {
  name: 'Club',
  language: 'en',
  zone: 'UTC',
  organiser: 'Sue',
  email: 'susan@example.org',
})
const [ada, bo, cy, susan] = await club.addMembers(
  ['Ada', 'Bo', 'Cy', 'Susan'].map((name) => ({ name, email: `${name}@example.org` })),
)

async function openMeeting(inHall: number[], rules = {}) {
  const id = await club.schedule(ada)
  const { desk, path } = await openAsClerk(club, id)
  await give(desk, { type: 'rules', rules: { ...houseRules, ...rules } })
  await toldOf(desk, 'assembly')
  await give(desk, ...inHall.map((user) => ({ type: 'checkin', user, way: 'paper' })), { type: 'open' })
  await desk.line('Members on the roll: 4')
  return { id, desk, path }
}

const tiedHands = (poll: number) => ({
  type: 'papercount',
  poll,
  totals: { papers: 2, tally: [1, 1, 0], blank: 0 },
})
const confirmation = (poll: number) => ({ type: 'confirmcount', poll, version: 1 })
const castingVote = (poll: number) => ({ type: 'tiebreak', poll, answer: 0, by: 'chair' })

async function newOrganiser(name: string, role = {}) {
  const { link } = await club.ok('POST', '/organisers', { name, ...role })
  const [{ id }] = await club.db.sql`select id from plenum.organiser where name = ${name}`
  return { id, cookie: await club.signIn(link) }
}

test('an organiser runs a meeting under her own name, for a chair without a device', async () => {
  const { id, desk, path } = await openMeeting([ada, bo, cy], { castingVoteOnly: true })
  await toldOf(desk, 'presiding', ({ chair }) => chair?.name === 'Ada')
  await openAsClerk(club, id, (await newOrganiser('Watcher')).cookie)
  const poll = await putInHall(desk, 'Roof?')
  await give(desk, tiedHands(poll), confirmation(poll))
  await desk.next('pollend')
  await give(desk, castingVote(poll), { type: 'mandate', principal: susan, holder: 'chair' })
  const statusOf = async (page: string) => (await club.request('GET', `${path}/${page}`, {})).status
  assert.deepEqual([await statusOf('apologies'), await statusOf('convening.json')], [200, 200])
  const { file, text } = await finishedMinutes(club, id, desk)
  const { chairs, clerks, attendance, mandates, polls, opening } = file.facts
  assert.deepEqual([chairs, clerks, opening.present], [['Ada'], ['Sue'], 3])
  assert.deepEqual(
    attendance.map(({ name }) => name),
    ['Ada', 'Bo', 'Cy'],
  )
  assert.deepEqual([mandates[0].holder, polls[0].decision.census.presiding.name], ['Ada', 'Ada'])
  for (const words of [
    /Chair: Ada Secretary: Sue/,
    /entered by Sue/,
    /Ada decided the tie as the chair. Sue entered that/,
    /Chair, Ada.*Secretary, Sue/,
  ])
    assert.match(text, words)
  assert.doesNotMatch(text, /Watcher|had the link/)
  assert.equal(await statusOf('minutes.write'), 403)
  assert.equal((await club.call('GET', `/meetings/${id}/visit?to=run`)).json.error, 'over')
})

test('she has no casting vote, and a chair who did not come is not named', async () => {
  const { id, desk } = await openMeeting([bo, cy])
  await give(desk, { type: 'appoint', user: bo, role: 'secretary' })
  const poll = await putInHall(desk, 'Roof?')
  await give(desk, tiedHands(poll), confirmation(poll))
  await desk.next('pollend')
  assert.match(await ask(desk, castingVote(poll)), /No chair is present/)
  const { file, text } = await finishedMinutes(club, id, desk)
  assert.deepEqual(file.facts.chairs, [])
  assert.match(text, /Secretary: Bo .*Entries made by: Sue .*Secretary, Bo/)
})

test('her own phone stays connected and votes, but is no second person for a count', async () => {
  const { id, desk } = await openMeeting([ada, bo], { countedByTwo: true })
  const phone = await club.join(id, susan)
  await give(desk, { type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 5 })
  const vote = { type: 'vote', question: 'Tea?', vote: 0 }
  assert.equal(await ask(desk, vote), 'Permission denied')
  await give(phone, vote)
  await desk.next('pollend')
  await give(
    desk,
    { type: 'appoint', user: susan, role: 'teller' },
    { type: 'checkin', user: susan, way: 'paper' },
  )
  const poll = await putInHall(desk, 'Roof?')
  await give(desk, tiedHands(poll))
  assert.match(await ask(phone, confirmation(poll)), /A second teller/)
  await give(phone, tiedHands(poll))
  assert.match(await ask(desk, { ...confirmation(poll), version: 2 }), /somebody else/)
  await give(await club.join(id, ada), { ...confirmation(poll), version: 2 })
})

test('an organiser who is removed loses the desk, and the one who goes on signs', async () => {
  const { id, path } = await openMeeting([ada, bo])
  const olga = await newOrganiser('Olga')
  const second = await openAsClerk(club, id, olga.cookie)
  await give(second.desk, { type: 'checkin', user: cy, way: 'paper' })
  await club.ok('DELETE', `/organisers/${olga.id}`)
  await second.desk.next('disconnect')
  assert.equal((await club.request('GET', `${second.path}/apologies`, {})).status, 404)
  const again = await openAsClerk(club, id)
  assert.equal(again.path, path)
  assert.match((await finishedMinutes(club, id, again.desk)).text, /Secretary: Olga, Sue .*Secretary, Sue/)
})

test("a group's organiser runs only the meetings of that group", async () => {
  const { id: group } = await club.ok('POST', '/groups', { name: 'Youth' })
  await club.db.sql`insert into plenum.group_member (group_id, member_id) values (${group}, ${ada})`
  const { cookie } = await newOrganiser('Gro', { role: 'groupOrganiser', group })
  const { desk } = await openAsClerk(club, await club.schedule(ada, { group }), cookie)
  await give(desk, { type: 'open' })
  const other = await club.schedule(ada)
  const { status } = await club.request('GET', `/organise/api/meetings/${other}/visit?to=run`, { cookie })
  assert.equal(status, 404)
})

test('what she says and does outlasts a restart, and her desk ends when she signs out', async () => {
  const { id, desk } = await openMeeting([ada, bo])
  await give(desk, { type: 'message', message: 'Welcome' })
  const poll = await putInHall(desk, 'Roof?')
  await give(desk, tiedHands(poll))
  await club.plenum.kill()
  await club.start()
  const cookie = await club.signIn()
  const { desk: again } = await openAsClerk(club, id, cookie)
  await give(again, confirmation(poll))
  await again.next('pollend')
  await give(again, castingVote(poll))
  const { file } = await finishedMinutes(club, id, again)
  assert.deepEqual([file.facts.clerks, JSON.stringify(file).includes('Welcome')], [['Sue'], true])
  await club.request('DELETE', '/organise/session', { origin: club.origin, cookie })
  await again.next('disconnect')
})

test('a declared election bears her name, and gives its role', async () => {
  const { id, desk } = await openMeeting([ada, bo])
  await give(desk, { type: 'item', title: 'Chair', kind: 'election' })
  const item = (await toldOf(desk, 'agenda', ({ items }) => items.at(-1)?.title === 'Chair')).items.at(-1).id
  const terms = {
    kind: 'election',
    answers: ['Ada', 'Bo'],
    election: { method: 'single', seats: 1 },
    office: 'chair',
  }
  await give(desk, {
    type: 'newpoll',
    question: 'Who?',
    item,
    ...terms,
    declared: { result: 'elected', winners: [1] },
  })
  await desk.next('pollend')
  await give(desk, { type: 'accept', item, name: 'Bo', accepts: true })
  await toldOf(desk, 'presiding', ({ chair }) => chair?.name === 'Bo')
  assert.match((await finishedMinutes(club, id, desk)).text, /Chair: Bo .*Entered by Sue.*Chair, Bo/)
})
