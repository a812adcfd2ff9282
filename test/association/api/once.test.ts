// A form's request acts once, however often it arrives.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { somePlan } from '../../support/association.ts'
import { inHours, makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { addOrganiser } from '../../support/organisers.ts'
import { pauseAt } from '../../support/paused-write.ts'
import { contents, tablesWithMeeting } from '../../support/table-contents.ts'
import { until } from '../../support/until.ts'

const { club, members, mails } = await openMailingClub(['-rate', '0'])
const [ada, bo] = members
const { sql } = club.db

const post = (id: string, path: string, body?: unknown, cookie = club.cookie) =>
  club.request('POST', `/organise/api${path}`, { origin: club.origin, cookie, 'idempotency-key': id }, body)

const count = async (table: string) => (await sql`select from ${sql(table)}`).length
const person = (name: string) => ({
  name,
  number: null,
  email: null,
  left: null,
  weight: '1',
  entitled: true,
})
const plan = { ...somePlan, chairs: [ada] }
const pdf = (text: string) => Buffer.from(`%PDF-${text}`)

const meeting = await club.schedule(ada)
const vote = await makeLongVote(club, { chair: ada })

const makers: Record<string, [table: string, path: string, body: unknown]> = {
  'a member': ['plenum.member', '/members', person('Flo')],
  'a guest': ['plenum.invited_guest', `/meetings/${meeting}/guests`, { name: 'Gus' }],
  'a group': ['plenum.member_group', '/groups', { name: 'Crew' }],
  'a meeting': ['membership_meeting', '/meetings', plan],
  'a vote': [
    'plenum.long_vote',
    '/meetings',
    { ...plan, zone: 'UTC', when: inHours(1), until: inHours(200) },
  ],
  'a copy': ['plenum.long_vote', `/meetings/${vote.id}/copy`, undefined],
  'a paper': ['plenum.attachment', `/meetings/${meeting}/papers?name=Budget.pdf`, pdf('budget')],
}

for (const [made, [table, path, body]] of Object.entries(makers))
  test(`${made} is made and logged once, and each copy of the request gets its id`, async () => {
    const [id, rows, entries] = [randomUUID(), await count(table), await count('plenum.activity')]
    const pause = await pauseAt(club.db, `insert on ${table}`)
    const first = post(id, path, body)
    await pause.reached()
    const replies = [await pause.resumeBeside(post(id, path, body)), await first, await post(id, path, body)]
    assert.deepEqual([await count(table), await count('plenum.activity')], [rows + 1, entries + 1])
    assert.equal(typeof replies[0].json.id, 'number')
    for (const { status, json } of replies) assert.deepEqual([status, json], [200, replies[0].json])
  })

test("one member's invitation and the reminder go once, also if the first mails have left", async () => {
  const path = `/meetings/${vote.id}/invitations/mails`
  await club.ok('POST', path, { whom: 'toInvite' })
  await mails()
  await sql`update plenum.invitation set sent_at = sent_at - interval '2 days'`
  for (const whom of ['toRemind', { member: bo }]) {
    const id = randomUUID()
    await post(id, path, { whom })
    assert.match(await mails(), /^bo@example.org/m)
    const { status, json } = await post(id, path, { whom })
    assert.deepEqual([status, json, await mails()], [200, { queued: 0 }, ''])
  }
})

test('a link is replaced once', async () => {
  const [id, path] = [randomUUID(), `/meetings/${meeting}/invitations/replace`]
  await post(id, path, { member: bo })
  const keys = await club.keys(meeting)
  assert.equal((await post(id, path, { member: bo })).status, 200)
  assert.deepEqual(await club.keys(meeting), keys)
})

test('a request without an id, with another, by another organiser or with other content acts again', async () => {
  const [id, before, other] = [
    randomUUID(),
    await count('membership_meeting'),
    await addOrganiser(club, { name: 'Pat' }),
  ]
  await club.ok('POST', '/meetings', plan)
  await club.ok('POST', '/meetings', plan)
  await post(id, '/meetings', plan)
  await post(randomUUID(), '/meetings', plan)
  await post(id, '/meetings', plan, other.cookie)
  await post(id, '/meetings', { ...plan, place: 'Boathouse' })
  assert.equal(await count('membership_meeting'), before + 6)
  const path = `/meetings/${meeting}/papers?name=Plan.pdf`
  assert.notEqual((await post(id, path, pdf('old'))).json.id, (await post(id, path, pdf('new'))).json.id)
})

test('a request that was refused acts when it is tried again', async () => {
  const { id: group } = await club.ok('POST', '/groups', { name: 'Eight' })
  const id = randomUUID()
  assert.equal((await post(id, '/groups', { name: 'Eight' })).status, 409)
  await club.ok('DELETE', `/groups/${group}`)
  const { json } = await post(id, '/groups', { name: 'Eight' })
  assert.equal((await club.ok('GET', '/groups')).find(({ name }) => name === 'Eight').id, json.id)
})

test('a correction is added once for its form, and again once the form is edited or saved', async () => {
  const over = await makeLongVote(club, { chair: ada })
  await over.end()
  const path = await over.pathOf(ada)
  async function openForm() {
    const { text: page } = await club.request('GET', `${path}/minutes?form=short`, {})
    const [, action] = /action="([^"]*)#corrections">(?:(?!<\/form>)[^])*<label for="text">/.exec(page)
    const headers = { origin: club.origin, 'content-type': 'application/x-www-form-urlencoded' }
    return async (text: string) => {
      const body = Buffer.from(`kind=correction&text=${text}`)
      const reply = await club.request('POST', `${path}/${action.replace(/&#?\w+;/, '&')}`, headers, body)
      assert.deepEqual([reply.status, reply.headers.get('location')], [303, 'minutes?form=short'])
    }
  }
  const corrections = async () => (await over.minutes()).json.notes.map(({ text }) => text)
  const send = await openForm()
  await Promise.all([send('One'), send('One')])
  await send('Two')
  await send('One')
  assert.deepEqual(await corrections(), ['One', 'Two'])
  const sendAnew = await openForm()
  await sendAnew('One')
  assert.deepEqual(await corrections(), ['One', 'Two', 'One'])
  await mails()
  await club.ok('DELETE', `/meetings/${over.id}`)
  assert.deepEqual(await tablesWithMeeting(sql, over.id), [])
})

test('nothing that was sent is stored with an id, and erasure leaves none', async () => {
  await sql`delete from plenum.form_request`
  const id = randomUUID()
  const member = (await post(id, '/members', { ...person('Hal'), entitled: false })).json.id
  const made = (await post(id, '/meetings', plan)).json.id
  await post(id, `/meetings/${made}/papers?name=Secret.pdf`, pdf(''))
  assert.equal(await count('plenum.form_request'), 3)
  assert.doesNotMatch((await contents(sql, 'plenum'))['plenum.form_request'], /Hal|Annual|Secret/)
  await club.ok('DELETE', `/meetings/${made}`)
  await club.ok('DELETE', `/members/${member}`)
  assert.equal(await count('plenum.form_request'), 0)
})

test('an id outlasts a restart, but not a day', async () => {
  const [old, recent] = [randomUUID(), randomUUID()]
  await sql`delete from plenum.form_request`
  await post(old, '/meetings', plan)
  await sql`update plenum.form_request set done_at = done_at - interval '2 hours'`
  const { json } = await post(recent, '/meetings', plan)
  await sql`update plenum.form_request set done_at = done_at - interval '23 hours'`
  await club.plenum.kill()
  await club.start()
  await until('the old id is gone', async () => (await count('plenum.form_request')) === 1)
  assert.deepEqual((await post(recent, '/meetings', plan)).json, json)
})
