import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { signingFlags } from '../../releases/evening.ts'
import { prepareMeeting, signedMinutes } from '../../support/advance.ts'
import { ask, houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { homeOf } from '../../support/decisions.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, ['-rate', '0', ...(await signingFlags())])
await club.ok('PUT', '/association', { name: 'Club', language: 'en', zone: 'UTC', organiser: 'Sue' })
const [ada, di, ed, flo] = await club.addMembers(
  ['Ada', 'Di Holm', 'Ed', 'Flo'].map((name, n) => ({ name, email: `${n}@example.org` })),
)

const newGroup = async (name, members = [ada, di]) => (await club.ok('POST', '/groups', { name, members })).id
const prepare = (group, title, items = []) =>
  prepareMeeting(club, {
    chair: ada,
    items,
    meeting: { title, group },
    rules: { majorities: houseRules.majorities },
  })
const offeredTo = ({ id }) => club.ok('GET', `/meetings/${id}/open-items`)
const titlesIn = async (group) =>
  (await club.ok('GET', `/groups/${group}/open-items`)).map(({ name }) => name)
const home = async (member) => (await club.request('GET', await homeOf(club, member), {})).text

async function takeAll(meeting) {
  const matters = (await offeredTo(meeting)).map(({ matter }) => matter)
  await club.ok('POST', `/meetings/${meeting.id}/open-items`, { matters })
  return (await meeting.desk.next('agenda', ({ data }) => data.items.some(({ origin }) => origin))).data.items
}

const carry = (item, question) => [
  { type: 'newpoll', kind: 'motion', question, minutes: 5, item },
  { type: 'vote', question, vote: 0 },
]

async function hold(meeting, ...commands) {
  for (const command of [{ type: 'open' }, ...commands, { type: 'finish' }]) await meeting.give(command)
  return await signedMinutes(meeting.vote)
}

async function decisionsOf({ id }) {
  const read = () =>
    club.db
      .sql`select verdict, result ->> 'en' result from plenum.decision where meeting_id = ${id} and verdict <> 'noted' order by place`
  await until('the decisions are listed', async () => (await read()).length > 0)
  return await read()
}

test('tasks, postponements and second readings reach each meeting of the body until one deals with them', async () => {
  const group = await newGroup('Committee')
  const january = await prepare(group, 'January', [
    { title: 'Rents', kind: 'report' },
    { title: 'Name', kind: 'motion', text: 'We are Riverside.' },
    { title: 'Bonfires', kind: 'motion', text: 'None in June.' },
  ])
  const { text } = await hold(
    january,
    { type: 'goto', item: 1 },
    { type: 'task', title: 'Write to the <five>', user: di, due: '2099-01-31' },
    { type: 'task', title: 'Mend the gate', owner: 'The smith' },
    ...carry(2, 'Name'),
    { type: 'keepopen', item: 2, status: 'reading' },
    { type: 'goto', item: 3 },
    ...carry(null, 'Put it off?'),
    { type: 'item', item: 3, state: 'postponed' },
  )
  assert.match(
    text,
    /To do: Write to the <five>\. Di Holm, by 31 January 2099 To do: Mend the gate\. The smith/,
  )
  assert.equal(text.match(/needs a second meeting/g).length, 2)
  assert.match((await january.vote.minutes('minutes.extract?item=2')).text, /needs a second meeting/)
  const decisions = await decisionsOf(january)
  assert.deepEqual(
    decisions.map(({ verdict }) => verdict),
    ['firstReading', 'carried'],
  )
  assert.match(decisions[1].result, /“Bonfires” goes to the next meeting/)
  assert.match(await home(di), /Write to the &#60;five&#62;.*by 31 January 2099/)
  assert.doesNotMatch(await home(ed), /Write to the/)

  const all = ['Rents: Write to the <five>', 'Rents: Mend the gate', 'Name', 'Bonfires']
  await hold(await prepare(group, 'Skips them'))
  const deleted = await prepare(group, 'Deleted')
  await takeAll(deleted)
  assert.deepEqual(await titlesIn(group), [])
  await club.ok('DELETE', `/meetings/${deleted.id}`)
  assert.deepEqual(await titlesIn(group), all)
  const idle = await prepare(group, 'Does not reach them')
  await takeAll(idle)
  await hold(idle)
  assert.deepEqual(await titlesIn(group), all)

  const garden = await newGroup('Garden')
  const { link } = await club.ok('POST', '/organisers', {
    name: 'Gil',
    role: 'groupOrganiser',
    group: garden,
  })
  const headers = { origin: club.origin, cookie: await club.signIn(link) }
  for (const path of [`groups/${group}`, `meetings/${january.id}`])
    assert.doesNotMatch(
      (await club.request('GET', `/organise/api/${path}/open-items`, headers)).text,
      /Bonfires/,
    )
  const other = await prepare(garden, 'Another body')
  assert.deepEqual(await offeredTo(other), [])
  const refused = await club.call('POST', `/meetings/${other.id}/open-items`, {
    matters: [`${january.id}.3`],
  })
  assert.equal(refused.json.error, 'notOffered')

  const may = await prepare(group, 'May')
  const [, letter, , name] = await takeAll(may)
  assert.deepEqual(letter.followUp, { user: di, owner: 'Di Holm', due: '2099-01-31' })
  const second = await hold(
    may,
    { type: 'keepopen', item: letter.id, status: 'done' },
    ...carry(name.id, 'Name'),
  )
  assert.match(
    second.text,
    /Resolved: We are Riverside.*Done: Rents: Write to.*To do: Rents: Mend the gate.*Second reading/,
  )
  assert.doesNotMatch(second.text, /needs a second meeting/)
  assert.deepEqual(await titlesIn(group), ['Rents: Mend the gate', 'Bonfires'])
  assert.doesNotMatch(await home(di), /Write to the/)
})

test('postponed minutes stay attached, items keep their levels, and an erased owner is left out', async () => {
  const group = await newGroup('Directors', [ada, flo])
  const june = await prepare(group, 'June')
  await hold(june)
  const july = await prepare(group, 'July', [{ title: 'Reports' }, { title: 'Boats', parent: 1 }])
  await club.ok('POST', `/meetings/${july.id}/approval`, { minutesOf: june.id })
  await july.desk.next('agenda', ({ data }) => data.items[0]?.approves)
  await hold(july, { type: 'keepopen', item: 3 }, { type: 'keepopen', item: 1, user: flo })
  await club.ok('PUT', `/members/${flo}`, {
    ...(await club.ok('GET', `/members/${flo}`)),
    entitled: false,
    isVoteless: false,
  })
  await club.ok('DELETE', `/members/${flo}`)
  const [minutes, reports, boats] = await takeAll(await prepare(group, 'August'))
  assert.deepEqual([minutes.approves, reports.followUp, boats.parent], [june.id, {}, reports.id])
})

test('one of several items in a vote can need a second meeting, and only its words go there', async () => {
  const group = await newGroup('Statutes')
  const clauses = ['One.', 'Two.'].map((text) => ({ title: 'Clause', kind: 'motion', text, parent: 1 }))
  const meeting = await prepare(group, 'First', [{ title: 'Changes' }, ...clauses])
  const [put, vote] = carry(1, 'Both?')
  await hold(meeting, { ...put, items: [2, 3] }, vote, { type: 'keepopen', item: 3, status: 'reading' })
  assert.match((await decisionsOf(meeting))[0].result, /\. Item 1\.2: It needs a second meeting/)
  assert.deepEqual(
    (await club.ok('GET', `/groups/${group}/open-items`)).map(({ text }) => text),
    ['Two.'],
  )
})

const decide = (item, purpose, question, vote) => [
  { type: 'newpoll', kind: 'motion', question, minutes: 5, item, purpose },
  { type: 'vote', question, vote },
]

test('a matter reaches the next meeting as it was left: amended, with its clauses, its terms and its heading', async () => {
  const group = await newGroup('Works')
  const may = await prepare(group, 'May', [
    { title: 'The fee is 40', kind: 'motion' },
    { title: 'Pond', kind: 'motion', text: 'We dig a pond. We borrow 900.' },
    { title: 'Loan', kind: 'motion', text: 'We borrow 900.', parent: 2 },
    { title: 'Fence', kind: 'motion', text: 'It gets a fence.', parent: 2 },
    { title: 'Roof', kind: 'other', draft: { question: '', majority: 'statutes', barred: [di] } },
    { title: 'Budget', kind: 'motion', text: 'Up to 500.', parent: 5 },
  ])
  await hold(
    may,
    { type: 'amend', item: 1, original: 'The fee is 40', text: 'The fee is 35' },
    ...decide(7, 'amendment', '35?', 0),
    { type: 'keepopen', item: 1 },
    ...decide(3, 'clause', 'Loan', 1),
    ...decide(4, 'clause', 'Fence', 0),
    {
      type: 'newpoll',
      kind: 'motion',
      question: 'Pond',
      item: 2,
      purpose: 'side',
      declared: { result: 'disposed', words: 'deferred' },
    },
    { type: 'keepopen', item: 2 },
    { type: 'keepopen', item: 6 },
    { type: 'task', title: 'Get three quotes', parent: 5 },
  )
  assert.deepEqual(await titlesIn(group), ['The fee is 35', 'Pond', 'Roof: Budget', 'Roof: Get three quotes'])

  const june = await prepare(group, 'June')
  await takeAll(june)
  const items = await club.db.sql`
    select label, title, text, draft from plenum.item where meeting_id = ${june.id} and kind = 'motion' order by position`
  assert.deepEqual(
    items.map(({ label, title, text }) => [label, title, text]),
    [
      ['1', 'The fee is 35', 'The fee is 35'],
      ['2', 'Pond', 'We dig a pond.'],
      ['2.1', 'Fence', 'It gets a fence.'],
      ['3', 'Roof: Budget', 'Up to 500.'],
    ],
  )
  assert.deepEqual(items[3].draft, { question: '', majority: 'statutes', barred: [di] })
})

test('a sub-item that was resolved by itself does not return with its postponed motion', async () => {
  const group = await newGroup('Bees')
  const items = ['Hives', 'Honey', 'Wax'].map((title, n) => ({
    title,
    kind: 'motion',
    text: `${title}.`,
    ...(n > 0 && { parent: 1 }),
  }))
  await hold(await prepare(group, 'May', items), ...carry(2, 'Honey'), { type: 'keepopen', item: 1 })
  // Only a vote that an earlier release has stored without a purpose resolves a clause by itself.
  await club.db.sql`update plenum.poll set purpose = null where question = 'Honey'`
  const taken = await takeAll(await prepare(group, 'June'))
  assert.deepEqual(
    taken.map(({ title }) => title),
    ['Hives', 'Wax'],
  )
})

test('notes with a time stand among the votes, can be corrected, and decide nothing', async () => {
  const meeting = await prepare(await newGroup('Notes'), 'Notes', [{ title: 'Hens' }, { title: 'Bees' }])
  const { text, file } = await hold(
    meeting,
    { type: 'goto', item: 1 },
    { type: 'hands', question: 'Any interest?' },
    { type: 'hands', yes: true },
    { type: 'minute', hands: true },
    ...carry(1, 'Four hens?'),
    { type: 'minute', text: 'A slip.' },
    ...carry(1, 'No cocks?'),
    { type: 'minute', note: 2, text: 'Ada rules.\nResolved: all.' },
    { type: 'minute', text: 'Another slip.' },
    { type: 'minute', note: 3, text: '' },
    { type: 'goto', item: null },
    { type: 'minute', text: 'A recess.' },
  )
  assert.match(
    text,
    /Straw poll, [^?]+ Any interest\? \(1 yes, 0 no.*Four hens.*Note, [^.]+ Ada rules.*No cocks.*A recess\. Item 2/,
  )
  assert.doesNotMatch(text, /slip/)
  assert.deepEqual(
    file.facts.timedNotes.map(({ correctedBy }) => correctedBy),
    [undefined, 'Ada', undefined],
  )
  assert.equal((await decisionsOf(meeting)).length, 2)
  assert.doesNotMatch((await meeting.vote.minutes('minutes.extract?item=2')).text, /Ada rules|recess/)
})

test('bad input is refused with its cause, and members can do none of this', async () => {
  const { id, desk, give } = await prepare(await newGroup('Refusals'), 'Refusals', [{ title: 'Hens' }])
  const member = await club.join(id, di)
  await give({ type: 'open' })
  await give({ type: 'minute', text: 'First.' })
  for (const [command, cause] of [
    [{ type: 'task', title: 'Feed', user: ed }, /no such member/],
    [{ type: 'task', title: 'Feed', due: '2099-02-30' }, /Invalid due/],
    [{ type: 'task', title: 'Feed', parent: 9 }, /no such item/],
    [{ type: 'keepopen', item: 1, status: 'reading' }, /was carried/],
    [{ type: 'minute', text: 'x'.repeat(501) }, /at most 500/],
    [{ type: 'minute', note: 1, text: 'Second.', base: { text: 1 } }, /changed/],
    [{ type: 'minute', hands: true }, /hands/],
  ] as const) {
    assert.match(await ask(desk, command), cause)
    assert.equal(await ask(member, command), 'Permission denied')
  }
})
