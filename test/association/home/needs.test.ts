import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { Electorate, tellersOf } from '../../support/election.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { moveTime } from '../../support/move-time.ts'
import { startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
const members = await club.addMembers(
  ['Ada', 'Ben', 'Cem'].map((name) => ({ name, email: `${name}@example.org` })),
)
const [chair, ben, cem] = members

/** Without a meeting, those of the whole server. */
const needsOf = async (id?: number) =>
  (await club.ok('GET', '/needs')).filter(({ meeting }) => meeting === id)
const kindsOf = async (id?: number) => (await needsOf(id)).map(({ kind }) => kind)
const mailsTo = (name: string, words: RegExp) =>
  smtp.received.filter(({ to, text }) => to[0] === `${name}@example.org` && words.test(text))
const arrives = (name: string, words: RegExp, count = 1) =>
  until(`${name} has ${words}`, () => mailsTo(name, words).length === count, 30_000)
const allSent = () =>
  until(
    'no mail waits',
    async () => (await sql`select from plenum.post where due_at is not null`).length === 0,
    30_000,
  )

test('an address and a backup are asked for until they are there', async () => {
  assert.deepEqual(await kindsOf(), [])
  await club.ok('PUT', '/mail', smtp.settings)
  const vote = await makeLongVote(club, { chair })
  assert.deepEqual(await kindsOf(), ['noCopy', 'noAddress'])
  await club.ok('PUT', '/association', {
    name: 'Club',
    language: 'en',
    zone: 'UTC',
    email: 'sue@example.org',
  })
  await club.ok('POST', '/backup')
  assert.deepEqual(await kindsOf(), [])
  await vote.cast(ben, 0)
  assert.deepEqual(
    (await club.ok('GET', '/under-way')).map(({ id, voted, voters }) => [id, voted, voters]),
    [[vote.id, 1, 3]],
  )
  await vote.end()
  assert.deepEqual([await kindsOf(), await club.ok('GET', '/under-way')], [['noCopy'], []])
})

test('a held count is mailed once, with two nodes and after a restart, and goes with the decision', async (t) => {
  const vote = await makeLongVote(club, { chair, meeting: { title: 'Roof <b>{n}' } })
  await vote.wasDown({ left: 5, down: 3 })
  await arrives('sue', /may need more time\s+Dear .*,\s+The server was down/)
  assert.deepEqual(await kindsOf(vote.id), ['willHold', 'uninvited'])
  await club.ok('GET', `/meetings/${vote.id}/invitations/print`)
  assert.deepEqual(await kindsOf(vote.id), ['willHold'])
  const other = await startPlenum({
    database: club.db.url,
    origin: club.origin,
    poll: 0.2,
    env: trustingMail,
    ready: false,
  })
  t.after(() => other.kill())
  await other.logged(({ event }) => event === 'organiseServing', 30_000)
  await vote.timeUp()
  const held = /“Roof <b>\{n\}” needs your decision/
  await arrives('sue', held)
  // Each node looks once a second.
  await wait(1500)
  await allSent()
  await Promise.all([other.kill(), club.plenum.kill()])
  await club.start()
  await wait(1500)
  await allSent()
  assert.deepEqual(
    mailsTo('sue', held).map(({ text }) => /organise#(\S+)/.exec(text)[1]),
    [`vote/${vote.id}`],
  )
  assert.deepEqual(await kindsOf(vote.id), ['held'])
  await vote.desk('count', { reason: 'All had voted' })
  assert.deepEqual(await kindsOf(vote.id), ['paper'])
  await vote.desk('count', {})
  assert.deepEqual(await kindsOf(vote.id), [])
})

test('a late teller is named, can be reminded once an hour, and goes with their step', async () => {
  const vote = await makeLongVote(club, {
    chair,
    phase: 'waiting',
    terms: { names: 'secret' },
    plan: { keys: tellersOf(members) },
  })
  const [people, { id }] = [new Electorate(vote), vote]
  const remind = async (): Promise<number> =>
    (await club.call('POST', `/meetings/${id}/tellers/reminder`)).status
  await people.step(chair, ben)
  assert.deepEqual([await kindsOf(id), await remind()], [[], 409])
  await moveTime(
    sql,
    id,
  )`update plenum.election set round_due = now(), remind_at = now() where meeting_id = ${id}`
  await arrives('sue', /The teller Cem has not done step 1 of 3/)
  await arrives('Cem', /reminder/i)
  assert.equal(await remind(), 409)
  await allSent()
  await sql`update plenum.post set sent_at = sent_at - interval '2 hours'`
  assert.deepEqual(new Set(await Promise.all([remind(), remind()])), new Set([200, 409]))
  await arrives('Cem', /reminder/i, 2)
  await people.step(cem)
  assert.deepEqual([await kindsOf(id), mailsTo('sue', /The teller/).length], [[], 1])
})

test('paper waits to be entered, and then a held result to be announced', async () => {
  const vote = await makeLongVote(club, {
    chair,
    meeting: { title: 'Pontoon' },
    terms: { paperDays: 2, holdDays: 3 },
  })
  await vote.timeUp()
  await arrives('sue', /Pontoon.*waiting for paper/)
  assert.deepEqual(await kindsOf(vote.id), ['paper'])
  await vote.desk('count', {})
  await arrives('sue', /ready to announce/)
  assert.deepEqual(await kindsOf(vote.id), ['result'])
  await vote.desk('announce', {})
  assert.deepEqual(await kindsOf(vote.id), [])
})

test('a vote that could not open stays until it is sent again', async () => {
  const plan = { nominationsUntil: `${inHours(2)}:00Z` }
  const vote = await makeLongVote(club, {
    chair,
    phase: 'waiting',
    plan,
    questions: [{ ...election('Treasurer'), nominees: [] }],
  })
  await vote.begin('draft')
  await arrives('sue', /could not open\s+Dear .*,\s+Nobody stood/)
  await vote.desk('plan', { ...(await vote.desk()).plan, questions: [election('Treasurer', ['Eve', 'Fay'])] })
  assert.deepEqual(await kindsOf(vote.id), ['unopened'])
  await vote.desk('release', {})
  assert.deepEqual(await kindsOf(vote.id), [])
})

test('motions make one entry for their meeting, until each is answered', async () => {
  const id = await club.schedule(chair)
  const [desk, member] = [await club.join(id, chair), await club.join(id, ben)]
  for (const title of ['A party', 'A trip']) await ask(member, { type: 'propose', title })
  assert.deepEqual(
    (await needsOf(id)).map(({ kind, values }) => [kind, values.n]),
    [['motion', 2]],
  )
  for (const item of [1, 2]) assert.equal(await ask(desk, { type: 'item', item, state: 'planned' }), 'done')
  assert.deepEqual(await kindsOf(id), [])
})

test('stuck mail is shown with its cause, until the account works again', async () => {
  await club.ok('PUT', '/mail', { ...smtp.settings, password: 'wrong' })
  await (await makeLongVote(club, { chair })).cast(ben, 0)
  await until('mail is stuck', async () => (await kindsOf()).includes('mailStuck'), 30_000)
  assert.equal((await needsOf())[0].values.kind, 'password')
  await club.ok('PUT', '/mail', smtp.settings)
  await allSent()
  assert.deepEqual(await kindsOf(), ['noCopy'])
})

test('the routes are only for an organiser on their own page', async () => {
  const routes = [
    'GET /needs',
    'GET /under-way',
    'GET /precedents?kind=board',
    'POST /meetings/1/tellers/reminder',
  ]
  for (const [method, path] of routes.map((one) => one.split(' '))) {
    const status = async (headers) => (await club.request(method, `/organise/api${path}`, headers)).status
    assert.equal(await status({ origin: club.origin }), 401)
    assert.equal(await status({ origin: 'https://other.example', cookie: club.cookie }), 403)
  }
  assert.equal((await club.call('GET', '/precedents?kind=party')).json.values.field, 'kind')
})
