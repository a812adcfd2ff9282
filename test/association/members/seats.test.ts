import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { newListLink } from '../../../src/association/invitations/own-links.ts'
import { officesColumn } from '../../../src/association/members/schema.ts'
import { prepareMeeting, signedMinutes } from '../../support/advance.ts'
import { houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { election, LongVote, makeLongVote } from '../../support/long-vote.ts'
import { addOrganiser, changeMember } from '../../support/organisers.ts'
import { RealMeeting } from '../../support/real-meeting.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, ['-rate', '0'])
await club.ok('PUT', '/association', { name: 'Rowing club', language: 'en', zone: 'UTC', organiser: 'Olga' })
const [ada, bo, cy, di] = await club.addMembers(['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name })))

const makeGroup = async (name: string): Promise<number> => (await club.ok('POST', '/groups', { name })).id
const seat = (group: number, ...seats: object[]) => club.ok('PUT', `/groups/${group}/seats`, { seats })
const seatsOf = async (group: number): Promise<string[]> =>
  (await club.ok('GET', `/groups/${group}/seats`)).map(({ name, office, since, due }) =>
    [name, office, since, due].filter(Boolean).join(' '),
  )
const asked = async (meeting: number): Promise<boolean> =>
  (await club.ok('GET', '/needs')).some((need) => need.kind === 'newBoard' && need.meeting === meeting)

test('co-opting, correcting and resigning are in the activity log', async () => {
  const group = await makeGroup('Stewards')
  const told = async () => (await club.ok('GET', '/activity')).entries[0].details
  await seat(group, { member: bo, office: 'Warden', since: '2021-06-02', due: 2028 })
  assert.deepEqual(await told(), [
    'Bo was added to the group “Stewards”.',
    'Bo, group Stewards: “Office” was set to “Warden”.',
    'Bo, group Stewards: “In office since” was set to 2 June 2021.',
    'Bo, group Stewards: “Up for election” was set to 2028.',
  ])
  await seat(group, { member: bo, office: 'Warden', since: '2021-06-02', due: 2029 }, { member: ada })
  assert.match((await told()).join(), /“Up for election” was changed from 2028 to 2029/)
  assert.deepEqual(await seatsOf(group), ['Bo Warden 2021-06-02 2029', 'Ada'])
  await club.ok('PUT', `/groups/${group}/seats`, { leaving: [bo] })
  assert.deepEqual(await told(), ['Bo was taken out of the group “Stewards”.'])
  await club.ok('PUT', `/groups/${group}`, { members: [bo] })
  assert.deepEqual(await seatsOf(group), ['Bo'])
})

test('a save that is repeated leaves no second entry', async () => {
  const group = await makeGroup('Repeated')
  await seat(group, { member: bo, office: 'Warden' })
  const before = await club.ok('GET', '/activity')
  await seat(group, { member: bo, office: 'Warden' })
  assert.deepEqual(await club.ok('GET', '/activity'), before)
})

test('bad seats are refused, and nothing is stored', async () => {
  const group = await makeGroup('Refused')
  for (const [body, status, cause] of [
    [{ seats: [{ member: ada, since: '2027-02-30' }] }, 400, /since/],
    [{ seats: [{ member: bo }, { member: ada, since: '2999-07-01' }] }, 400, /sinceAhead/],
    [{ seats: [{ member: ada, due: 27 }] }, 400, /due/],
    [{ seats: [{ member: ada, office: 'x'.repeat(201) }] }, 400, /office/],
    [{ seats: [{ member: ada }], leaving: [ada] }, 400, /seats/],
    [{ seats: [{ member: ada }, { member: 9999 }] }, 404, /noMember/],
    [{ seats: [{ member: ada, office: 'Chair', base: {} }] }, 404, /noSeat/],
    [{ seats: [{ member: ada, electedIn: 9999 }] }, 404, /no meeting 9999/],
    [{ seats: [{ member: ada }], after: { meeting: 9999, winners: [] } }, 404, /no meeting 9999/],
  ] as const) {
    const reply = await club.call('PUT', `/groups/${group}/seats`, body)
    assert.equal(reply.status, status, reply.text)
    assert.match(reply.text, cause)
  }
  assert.deepEqual(await seatsOf(group), [])
  assert.equal((await club.call('PUT', '/groups/999/seats', {})).status, 404)
})

test('a leaver comes back with their seat, until a person changes who is in the group or fills their office', async () => {
  const [kai] = await club.addMembers([{ name: 'Kai' }])
  const group = await makeGroup('Wardens')
  const path = `/groups/${group}`
  async function returnsAfter(change: () => Promise<unknown>): Promise<boolean> {
    await seat(group, { member: ada }, { member: kai, office: 'Treasurer', due: 2030 })
    await changeMember(club, kai, { left: '2020-01-01' })
    await change()
    await changeMember(club, kai, { left: null })
    return (await seatsOf(group)).some((one) => one.startsWith('Kai'))
  }
  assert.equal(await returnsAfter(() => club.ok('PUT', path, { name: 'Keepers', members: [ada] })), true)
  assert.equal(await returnsAfter(() => seat(group, { member: ada, due: 2031 })), true)
  assert.deepEqual(await seatsOf(group), ['Kai Treasurer 2030', 'Ada 2031'])
  assert.equal(await returnsAfter(() => seat(group, { member: ada, office: 'Bosun' })), true)
  assert.equal(await returnsAfter(() => seat(group, { member: ada, office: 'Chair, treasurer' })), false)
  assert.equal(await returnsAfter(() => seat(group, { member: bo, office: 'Treasurer' })), false)
  assert.equal(await returnsAfter(() => club.ok('PUT', `${path}/seats`, { leaving: [bo] })), false)
  assert.equal(await returnsAfter(() => club.ok('PUT', path, { members: [ada, cy] })), false)
  await club.ok('PUT', path, { members: [kai] })
  assert.deepEqual(await seatsOf(group), ['Kai'])
})

test('unticking ends a seat, and seats stand in the order in which their offices were first entered', async () => {
  const group = await makeGroup('Officers')
  await seat(group, { member: cy, office: 'President' }, { member: bo, office: 'Treasurer', due: 2030 })
  await seat(group, { member: di, office: 'Archivist' })
  await club.ok('PUT', `/groups/${group}`, { members: [cy, di] })
  await seat(group, { member: ada, office: 'Bosun, treasurer' })
  await club.ok('PUT', `/groups/${group}`, { members: [ada, bo, cy, di] })
  assert.deepEqual(await seatsOf(group), ['Cy President', 'Ada Bosun, treasurer', 'Di Archivist', 'Bo'])
})

test('the upgrade takes the order of offices from the activity log', async () => {
  const group = await makeGroup('Earlier')
  await seat(group, { member: cy, office: 'President' })
  await seat(group, { member: ada, office: 'Archivist, Bosun' })
  await club.db.sql.unsafe(`alter table plenum.member_group drop offices; ${officesColumn}`)
  assert.deepEqual(await seatsOf(group), ['Cy President', 'Ada Archivist, Bosun'])
})

test('editing a seat changes no minutes', async () => {
  await club.ok('PUT', '/board', { members: [ada, bo] })
  const minutesAfter = async (edit: () => Promise<unknown>): Promise<string> => {
    const items = [{ title: 'Discharge of the board', kind: 'motion' }]
    const rules = { majorities: houseRules.majorities }
    const { id, give, vote } = await prepareMeeting(club, { chair: ada, items, rules, meeting: { group: 1 } })
    await club.ok('GET', `/meetings/${id}/invitations/links.csv`)
    await edit()
    for (const type of ['open', 'finish']) await give({ type })
    const { text, file } = await signedMinutes(vote)
    await edit()
    assert.deepEqual((await vote.minutes()).json.facts, file.facts)
    return text.replaceAll(/\b[0-9A-Fa-f]{4,}\b|\d+/g, '')
  }
  let due = 2030
  const untouched = await minutesAfter(async () => {})
  assert.equal(await minutesAfter(() => seat(1, { member: bo, office: 'Treasurer', due: due++ })), untouched)
  assert.notEqual(await minutesAfter(() => club.ok('PUT', '/groups/1/seats', { leaving: [bo] })), untouched)
})

test('undoing an import restores a seat, merging keeps it, and erasing removes it', async () => {
  async function importGroups(groups: string): Promise<void> {
    const list = {
      members: [{ row: 1, name: 'Kim', email: 'kim@example.org', entitled: true, groups }],
      answers: {},
      keepsOthers: true,
    }
    const { stamp } = await club.ok('POST', '/members/import', list)
    await club.ok('POST', '/members/import', { ...list, stamp })
  }
  await importGroups('Coaches')
  const { id: group, members } = (await club.ok('GET', '/groups')).find(({ name }) => name === 'Coaches')
  await seat(group, { member: members[0], office: 'Head coach', due: 2030 })
  await importGroups('Juniors')
  assert.deepEqual(await seatsOf(group), [])
  await importGroups('Coaches')
  assert.deepEqual(await seatsOf(group), ['Kim Head coach 2030'])

  const lee = { name: 'Lee', email: 'lee@example.org' }
  const [kept, twin] = await club.addMembers([lee, lee])
  await seat(group, { member: twin, office: 'Trainer', since: '2024-01-01' })
  await club.ok('POST', `/twins/${kept}/${twin}`)
  const [, merged] = await club.ok('GET', `/groups/${group}/seats`)
  assert.deepEqual([merged.member, merged.office, merged.since], [kept, 'Trainer', '2024-01-01'])

  await changeMember(club, kept, { entitled: false })
  for (const member of [kept, twin]) await club.ok('DELETE', `/members/${member}`)
  assert.equal((await club.db.sql`select from plenum.seat where office = 'Trainer'`).count, 0)
  assert.doesNotMatch((await club.call('GET', '/activity.csv')).text, /Trainer/)
})

test('the printed list has no leavers, and only a full organiser gets birthdays', async () => {
  const group = await makeGroup('Trustees')
  const [gone] = await club.addMembers([{ name: 'Gone' }])
  await seat(group, { member: cy, office: '<Chair>', since: '2021-06-02', due: 2028 }, { member: gone })
  await changeMember(club, gone, { left: '2020-01-01' })
  await changeMember(club, cy, { born: '1970-05-04', street: 'Quay 1', town: 'Bath' })
  const path = `/groups/${group}/seats/print`
  const own = await addOrganiser(club, { name: 'Pat', role: 'groupOrganiser', group })
  const { text } = await own.call('GET', path)
  assert.match(text, /&#60;Chair&#62;.*Cy.*2 June 2021.*2028[^]*Signature/)
  assert.doesNotMatch(text, /Gone|1970|Bath|birthdays/)
  assert.equal((await own.call('GET', `${path}?particulars=yes`)).status, 403)
  for (const other of ['/groups/1/seats', '/groups/1/seats/print'])
    assert.equal((await own.call('GET', other)).status, 404, other)
  assert.deepEqual(
    (await own.ok('GET', '/seats')).map(({ name }) => name),
    ['Cy'],
  )
  assert.match((await club.call('GET', `${path}?particulars=yes`)).text, /4 May 1970.*Quay 1, Bath/)
  assert.match((await club.ok('GET', '/activity')).entries[0].sentence, /birthdays and residences/)
})

test('members see the board’s names, offices and years, and no other group', async () => {
  await seat(1, { member: ada, office: 'Commodore', since: '2019-09-09', due: 2031 })
  await seat(await makeGroup('Arbiters'), { member: bo, office: 'Umpire' })
  const [mo] = await club.addMembers([{ name: 'Mo', email: 'mo@example.org' }])
  const secret = await newListLink(club.db.sql, mo, 'mo@example.org')
  const home = async () => (await club.request('GET', `/join?list=${secret}`, {})).text
  assert.match(await home(), /Board.*Ada.*Commodore · Up for election in 2031/)
  assert.doesNotMatch(await home(), /Umpire|2019/)
  await changeMember(club, mo, { left: '2020-01-01' })
  assert.doesNotMatch(await home(), /Commodore/)
})

test('elections replace others in their place, until the invitation', async () => {
  const items = [
    { title: 'Chair', kind: 'election' },
    { title: 'Fees', kind: 'motion' },
    { title: 'Any other business' },
  ]
  const { id } = await prepareMeeting(club, { chair: ada, items })
  const add = (title: string, ...replaces: number[]) =>
    club.call('POST', `/meetings/${id}/elections`, { elections: [{ title }], replaces })
  assert.equal((await add('Secretary', 2)).json.error, 'noElection')
  await add('Treasurer', 1)
  await add('Auditors')
  await club.ok('GET', `/meetings/${id}/invitations/links.csv`)
  assert.equal((await add('Secretary')).json.error, 'invitedAlready')
  assert.deepEqual(
    (await club.ok('GET', `/meetings/${id}`)).agenda.map(({ label, title }) => `${label} ${title}`),
    ['1 Treasurer', '2 Fees', '3 Auditors', '4 Any other business'],
  )
})

const enter = async (meeting: number) => {
  const { winners } = await club.ok('GET', `/meetings/${meeting}/elections`)
  await club.ok('PUT', '/groups/1/seats', { after: { meeting, winners: winners.map(({ key }) => key) } })
  return winners.map(({ name }) => name)
}

test('Home asks though all were re-elected, and again when a winner drops out', async () => {
  await club.ok('PUT', '/board', { members: [ada, bo] })
  const vote = await makeLongVote(club, {
    chair: ada,
    questions: [election('Board', ['Ada', 'Bo', 'Cy'], 'limited', 2)],
  })
  await vote.cast(ada, [1, 1, 0])
  await vote.cast(bo, [1, 1, 0])
  await vote.cast(cy, [0, 1, 1])
  await vote.end()
  await until('Home asks', () => asked(vote.id))
  assert.deepEqual(await enter(vote.id), ['Bo', 'Ada'])
  assert.equal(await asked(vote.id), false)
  await club.db
    .sql`update plenum.minutes set made_at = made_at - interval '200 days' where meeting_id = ${vote.id}`
  await vote.desk('passover', { item: 1, name: 'Bo', cause: 'declined', reason: 'He moves away' })
  await until('Home asks again', () => asked(vote.id))
  assert.deepEqual(await enter(vote.id), ['Ada', 'Cy'])
  assert.equal(await asked(vote.id), false)
})

test('whoever is elected to chair the evening wins no seat', async () => {
  const meeting = new RealMeeting(club, { Ada: ada, Bo: bo, Cy: cy })
  await meeting.call(['Chair of the meeting', 'Treasurer'].map((title) => ({ kind: 'election', title })))
  await meeting.open('Ada', 'Bo', 'Cy')
  for (const [title, name, terms] of [
    ['Chair of the meeting', 'Bo', { office: 'chair' }],
    ['Treasurer', 'Cy', {}],
  ] as const) {
    await meeting.nominate(title, name)
    await meeting.assent(title, { bloc: [name], ...terms })
  }
  await meeting.finish()
  assert.deepEqual(await enter(meeting.id), ['Cy'])
})

test('winners whom a plain list has put on the board are entered, also after one has left it again', async () => {
  const hold = async (title: string, name: string) => {
    const vote = await makeLongVote(club, {
      chair: ada,
      questions: [election(title, [name, 'Bo'], 'single')],
    })
    await vote.cast(ada, [1, 0])
    await vote.end()
    await until('Home asks', () => asked(vote.id))
    return vote.id
  }
  const [first, second] = [await hold('Board', 'Di'), await hold('Board', 'Cy')]
  const earlier = async () =>
    (await club.ok('GET', `/meetings/${second}/succession`)).earlier.map(({ id }) => id)
  assert.deepEqual(await earlier(), [di])
  await club.ok('PUT', '/board', { members: [ada, bo, di] })
  await club.ok('PUT', '/board', { members: [ada, bo] })
  assert.deepEqual([await asked(first), await earlier()], [false, []])
  // Co-opting a winner on the group's page leaves the other seats to be settled.
  await seat(1, { member: cy })
  assert.equal(await asked(second), true)
  await enter(second)
  await club.ok('PUT', '/board', { members: [ada, bo] })
})

test('Home waits for a run-off, and then asks once for both rounds', async () => {
  await seat(1, { member: bo, due: 2020 })
  const tied = { election: { method: 'limited', seats: 2, openTie: true } }
  const questions = [election('Board', ['Cy', 'Bo', 'Di'], 'limited', 2, tied)]
  const vote = await makeLongVote(club, { chair: ada, questions })
  await vote.cast(ada, [1, 1, 0])
  await vote.cast(cy, [1, 0, 1])
  await vote.end()
  const leaving = async () =>
    (await club.ok('GET', `/meetings/${vote.id}/succession`)).leaving.map(({ id }) => id)
  assert.equal((await club.ok('GET', `/meetings/${vote.id}/elections`)).awaitsRunOff, true)
  assert.deepEqual([await asked(vote.id), await leaving()], [false, []])
  const { id } = await club.ok('POST', `/meetings/${vote.id}/runoff`, {})
  const runOff = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
  if ((await runOff.desk('release', {})).phase !== 'open') await runOff.begin()
  assert.equal(await asked(vote.id), false)
  await runOff.cast(ada, [0, 1])
  await runOff.end()
  const { meeting, winners } = await club.ok('GET', `/meetings/${id}/elections`)
  assert.deepEqual([meeting, winners.map(({ member }) => member)], [vote.id, [cy, di]])
  assert.deepEqual([await asked(vote.id), await asked(id), await leaving()], [true, false, [bo]])
})
