// Two groups and the whole association have the same kinds of data. Each route is asked for all of it, by the organiser
// of one group, and by an administrator to show that there was something to leak.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { strFromU8, unzipSync } from 'fflate'
import { organiserTable } from '../../../src/association/api/table.ts'
import { prepareMeeting, signedMinutes } from '../../support/advance.ts'
import { ask, houseRules } from '../../support/assembly.ts'
import { type Association, openAssociation, somePlan } from '../../support/association.ts'
import { decide } from '../../support/decisions.ts'
import { makeLongVote, motion } from '../../support/long-vote.ts'
import { addOrganiser, changeMember } from '../../support/organisers.ts'

const club = await openAssociation({ after }, ['-rate', '0'])

/** An answer shows whose data it has by a name, or by the id of a meeting or a group. */
const marks = { own: /Zownz|\b555\d{4}\b/i, others: /Foreign|\b777\d{4}\b/i }

async function countIdsFrom(first: number): Promise<void> {
  for (const table of ['membership_meeting', 'plenum.member_group'])
    await club.db.sql`select setval(pg_get_serial_sequence(${table}, 'id'), ${first})`
}

async function makeGroup(name: string) {
  const [chair, member] = await club.addMembers(
    ['chair', 'member'].map((who) => ({ name: `${name} ${who}`, email: `${name}.${who}@example.org` })),
  )
  const { id: group } = await club.ok('POST', '/groups', { name: `${name} group`, members: [member] })
  await club.ok('PUT', `/groups/${group}/seats`, { seats: [{ member: chair, office: `${name} warden` }] })
  const organiser = await addOrganiser(club, { name: `${name} organiser`, role: 'groupOrganiser', group })
  return { name, chair, member, group, organiser }
}

/** Returns the ids of a meeting and a vote that are over, and of two that are to come. */
async function makeMeetings(by: Association, { name, chair, member, group }) {
  const meeting = { title: `${name} meeting`, group }
  const items = [{ kind: 'report', title: `${name} report` }]
  const held = await prepareMeeting(by, {
    chair,
    meeting,
    items,
    rules: { majorities: houseRules.majorities },
  })
  const task = { type: 'task', title: `${name} task`, user: chair }
  for (const command of [{ type: 'open' }, { type: 'goto', item: 1 }, task, { type: 'finish' }])
    await held.give(command)
  await signedMinutes(held.vote)
  const vote = { chair, questions: [motion(`${name} boat?`)], meeting: { ...meeting, madeAs: 'members' } }
  const decided = await decide(by, vote, [[chair, 0]])
  const running = await makeLongVote(by, vote)
  const planned = await prepareMeeting(by, { chair, meeting, items })
  await by.ok('POST', `/meetings/${planned.id}/papers?name=${name}`, Buffer.from('%PDF-'))
  await by.ok('POST', `/meetings/${planned.id}/guests`, { name: `${name} guest` })
  await by.ok('GET', `/meetings/${planned.id}/invitations/links.csv`)
  await by.ok('PUT', `/meetings/${planned.id}/apologies`, { member: chair, isSent: true })
  await ask(await by.join(planned.id, member), { type: 'propose', title: `${name} proposal` })
  return [held.id, decided.id, running.id, planned.id]
}

await countIdsFrom(5_550_000)
const own = await makeGroup('Zownz')
const ownMeetings = await makeMeetings(own.organiser, own)
await countIdsFrom(7_770_000)
const other = await makeGroup('Foreign')
const otherMeetings = [
  ...(await makeMeetings(other.organiser, other)),
  ...(await makeMeetings(club, { ...other, group: null })),
]
await changeMember(club, other.member, { street: 'Foreign Lane 1' })
await countIdsFrom(5_551_000)
await club.ok('PUT', '/board', { members: [own.chair, other.chair] })

const queries = [
  '',
  'search=foreign',
  `member=${other.member}`,
  `meeting=${otherMeetings[0]}`,
  'actor=organiser:Foreign organiser',
  'entry=2',
  ...[own.group, other.group].map((group) => `kind=members&group=${group}&body=${group}`),
  'kind=members&body=any',
]

async function read({ origin, cookie }: Association, path: string): Promise<string> {
  const response = await fetch(`${origin}/organise/api${path}`, { headers: { cookie }, redirect: 'manual' })
  assert.ok(response.status < 500, path)
  const bytes = new Uint8Array(await response.arrayBuffer())
  // A refusal may repeat the id that it was asked for.
  if (response.status >= 400) return strFromU8(bytes).replaceAll(/\d/g, '')
  if (response.headers.has('location'))
    return new URL(response.headers.get('location'), response.url).pathname
  if (response.headers.get('content-type') !== 'application/zip') return strFromU8(bytes)
  return Object.entries(unzipSync(bytes))
    .map(([name, content]) => `${name} ${name.endsWith('.csv') ? strFromU8(content) : ''}`)
    .join('\n')
}

/** Whose data a caller gets from a route, with any group, meeting and query. */
async function whoseData(caller: Association, path: string): Promise<string> {
  const ids = path.includes(':meeting') ? [...ownMeetings, ...otherMeetings] : [own.group, other.group]
  let text = ''
  for (const filled of new Set(ids.map((id) => path.replace(/:meeting|:group/, String(id)))))
    for (const query of path.includes(':meeting') ? [`member=${other.chair}`, 'to=minutes'] : queries)
      text += `${await read(caller, `${filled}?${query}`)}\n`
  return (
    Object.keys(marks)
      .filter((whose) => marks[whose].test(text))
      .join(' and ') || 'nobody'
  )
}

const routes = organiserTable.filter(({ allows }) => allows.includes('groupOrganiser'))
const nameOf = ({ method, path }): string => `${method} ${path}`

/** What the group's organiser and an administrator get, where that is not the group's data and everybody's. */
const unusual = {
  '/association': ['own', 'own'],
  '/board': ['nobody', 'own and others'],
  '/meetings/:meeting/rules': ['nobody', 'nobody'],
  '/meetings/:meeting/carried': ['nobody', 'nobody'],
  '/club-rules': ['nobody', 'nobody'],
  '/club-rules.pdf': ['nobody', 'nobody'],
}

for (const { path } of routes.filter(({ method }) => method === 'GET'))
  test(`GET ${path} gives a group's organiser nothing of others`, async () => {
    assert.deepEqual(
      [await whoseData(own.organiser, path), await whoseData(club, path)],
      unusual[path] ?? ['own', 'own and others'],
    )
  })

test('the download of minutes has only the meetings of the body that is asked for', async () => {
  const namesFor = async (caller: Association, query: string) => [
    ...new Set((await read(caller, `/minutes.zip?${query}`)).match(/(Zownz|Foreign) meeting/g)),
  ]
  assert.deepEqual(await namesFor(club, 'body=general'), ['Foreign meeting'])
  assert.deepEqual(await namesFor(own.organiser, 'body=general'), [])
  assert.deepEqual(await namesFor(own.organiser, 'body=any'), ['Zownz meeting'])
})

test("the numbers of members are the group's", async () => {
  const { members, invited, entitled } = await own.organiser.ok('GET', '/association')
  assert.deepEqual([members, invited, entitled], [2, 2, 2])
})

test("no route knows another group's meeting, or one of all members", async () => {
  for (const route of routes.filter(({ path }) => path.includes(':meeting')))
    for (const meeting of otherMeetings) {
      const filled = route.path.replace(':meeting', String(meeting)).replace(/:\w+/, '1')
      assert.equal((await own.organiser.call(route.method, filled)).json.error, 'noMeeting', nameOf(route))
    }
})

test('no other change answers with anything of others', async () => {
  const bodies = {
    'PUT /own-address': { email: 'organiser@example.org' },
    'PUT /activity/seen': { entry: 1 },
    'POST /meetings': { ...somePlan, chairs: [own.chair], group: own.group },
  }
  for (const route of routes.filter(({ method, path }) => method !== 'GET' && !path.includes(':meeting'))) {
    const { method, path } = route
    const body = bodies[nameOf(route)] ?? assert.fail(`give ${nameOf(route)} a body here`)
    assert.doesNotMatch(JSON.stringify(await own.organiser.ok(method, path, body)), marks.others)
  }
})
