import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { keepSent } from '../../../src/meeting/api.ts'
import { prepareMeeting, roof, signedMinutes } from '../../support/advance.ts'
import { ask, houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { homeOf } from '../../support/decisions.ts'
import { until } from '../../support/until.ts'
import { signingFlags } from '../../releases/evening.ts'

const club = await openAssociation({ after }, ['-rate', '0', ...(await signingFlags())])
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Club', language: 'en', zone: 'UTC', organiser: 'Sue' })
const [ada, bo, cy, di] = await club.addMembers(
  ['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name, email: `${name}@example.org` })),
)

const prepare = (meeting = {}, items = [roof]) =>
  prepareMeeting(club, { chair: ada, items, meeting, rules: { majorities: houseRules.majorities } })
const get = (path) => club.request('GET', path, {})
const post = (path, fields) =>
  club.request('POST', path, { origin: club.origin }, Buffer.from(new URLSearchParams(fields).toString()))
const visit = async (id, to) =>
  new URL((await club.call('GET', `/meetings/${id}/visit?to=${to}`)).headers.get('location')).pathname
const actsOn = async (id) =>
  (await sql`select actor || ' ' || act line from plenum.activity where meeting = ${id} order by id`).map(
    ({ line }) => line,
  )
const isUnapproved = async ({ id }) => (await club.ok('GET', '/unapproved')).some((one) => one.id === id)

async function heldMeeting() {
  const held = await prepare({ title: 'March', members: [ada, bo] })
  for (const type of ['open', 'finish']) await held.give({ type })
  await signedMinutes(held.vote)
  return held
}

async function edit({ id }, text) {
  const path = await visit(id, 'minutes.write')
  const seen = /name="seen" value="(\w+)"/.exec((await get(path)).text)?.[1] ?? ''
  return await post(path, { seen, 'item-1': text })
}

async function meetingToApprove(earlier) {
  const later = await prepare({ title: 'April' }, [])
  await club.ok('POST', `/meetings/${later.id}/approval`, { minutesOf: earlier.id })
  await later.desk.next('agenda', ({ data }) => data.items[0]?.approves === earlier.id)
  return later
}

async function decide({ give, desk }, question, vote, purpose = 'motion') {
  await give({ type: 'newpoll', kind: 'motion', question, minutes: 5, item: 1, purpose })
  await give({ type: 'vote', question, vote })
  await desk.next('pollend', ({ data }) => data.question === question)
}

test('an organiser edits and corrects minutes under their own name, by a pass that does nothing else', async () => {
  const held = await heldMeeting()
  const reading = await visit(held.id, 'minutes')
  assert.match((await get(reading)).text, /visit\?to=minutes.write">Edit</)
  assert.equal((await get(`${reading}.write`)).status, 403)
  assert.match(
    (await edit(held, 'Two <b>quotes</b>.')).headers.get('location'),
    /visit\?to=minutes&form=short$/,
  )
  const editing = (await visit(held.id, 'minutes.write')).replace('.write', '')
  assert.equal((await get(editing)).status, 404)
  assert.equal((await post(editing, { kind: 'approval' })).status, 403)
  assert.equal((await post(editing, { kind: 'correction', text: 'Three.' })).status, 303)
  assert.match((await signedMinutes(held.vote)).text, /written up by Sue.*Two <b>quotes<\/b>.*Sue: Three/)
  assert.deepEqual((await actsOn(held.id)).slice(-2), ['Sue minutesEdited', 'Sue minutesCorrected'])
})

test('a later meeting approves the very version that it had before it, and can annul that', async () => {
  const earlier = await heldMeeting()
  const later = await meetingToApprove(earlier)
  const again = await club.call('POST', `/meetings/${later.id}/approval`, { minutesOf: earlier.id })
  assert.equal(again.json.error, 'notToApprove')
  await sql.begin((tx) => keepSent(tx, later.id))
  assert.equal((await edit(earlier, 'Mended.')).status, 303)
  const newcomer = await later.vote.pathOf(cy)
  const [{ day }] =
    await sql`select to_char(day, 'FMDD FMMonth YYYY') as day from plenum.decision where meeting_id = ${earlier.id}`
  assert.match(
    (await get(newcomer.replace('meeting', 'join'))).text,
    new RegExp(`minutes.attached\\?item=1&amp;form=short">1. Minutes of ${day}`),
  )
  assert.match((await get(`${newcomer}/minutes.attached?item=1`)).text, /Mended\./)
  assert.equal((await get(`${newcomer}/minutes.attached?item=2`)).status, 404)

  await later.give({ type: 'open' })
  await decide(later, 'Approve them?', 0)
  assert.match((await edit(earlier, 'Slipped in.')).text, /has begun to vote on these minutes.*Slipped in/s)
  await later.give({ type: 'finish' })
  const { text } = await signedMinutes(later.vote)
  assert.match(text, /After the invitation, .* changed from .March/)
  const [, code] = /the minutes of “March”, in the version with the code ([\w-]+)/.exec(text)
  assert.match((await signedMinutes(earlier.vote)).text, new RegExp(`Approved at “April”.*${code}`))
  assert.equal((await edit(earlier, 'Too late.')).status, 409)
  assert.equal(await isUnapproved(earlier), false)
  const copy = await club.schedule(ada, { copyOf: later.id })
  assert.deepEqual((await club.ok('GET', `/meetings/${copy}`)).agenda, [])

  for (const command of [{ type: 'open' }, { type: 'annul', item: 1, reason: 'A slip' }, { type: 'finish' }])
    await later.give(command)
  await until('the annulment is noted', async () => (await earlier.vote.minutes()).json.notes.length === 3)
  assert.match((await signedMinutes(earlier.vote)).text, /no longer stands/)
  assert.doesNotMatch(text, /opened again after/)
  const { entries } = await club.ok('GET', `/activity?meeting=${later.id}`)
  assert.deepEqual(
    entries.filter(({ act }) => act === 'reopened').map(({ actor, title }) => [actor, title]),
    [['Ada (with a member’s link)', 'April']],
  )
  assert.equal(
    (await club.db.sql`select from plenum.activity where act = 'reopened' and actor_id is null`).count,
    0,
  )
  assert.match((await signedMinutes(later.vote)).text, /opened again after it had ended[^:]*: 1\..*Agenda/)
  assert.equal(await isUnapproved(earlier), true)
})

test('minutes that are rejected stay open, whatever else is carried under their item', async () => {
  const earlier = await heldMeeting()
  const later = await meetingToApprove(earlier)
  await later.give({ type: 'open' })
  await decide(later, 'Approve them?', 1)
  await decide(later, 'Have them rewritten?', 0, 'side')
  await later.give({ type: 'finish' })
  await signedMinutes(later.vote)
  assert.equal((await edit(earlier, 'Rewritten.')).status, 303)
  assert.equal(await isUnapproved(earlier), true)
})

test('a vote in advance fixes the attached minutes, and erasing them does not stop the meeting', async () => {
  const earlier = await heldMeeting()
  const later = await meetingToApprove(earlier)
  const answers = [{ item: 1, choice: 0 }]
  const cast = await club.request(
    'POST',
    `${await later.vote.pathOf(bo)}/vote.answers`,
    { origin: club.origin },
    { answers },
  )
  assert.equal(cast.status, 200, cast.text)
  assert.equal((await edit(earlier, 'Other words.')).status, 409)
  await club.ok('DELETE', `/meetings/${earlier.id}`)
  assert.equal((await get(`${await later.vote.pathOf(bo)}/minutes.attached?item=1`)).status, 404)
  for (const type of ['open', 'finish']) await later.give({ type })
  assert.doesNotMatch((await signedMinutes(later.vote)).text, /Attached:/)
})

test('the minutes have the apologies of those who stayed away, and a seconder', async () => {
  const { id, vote, give, desk } = await prepare()
  const own = await vote.pathOf(bo)
  const names = async () => (await club.ok('GET', `/meetings/${id}/apologies`)).map(({ name }) => name)
  assert.equal((await post(`${own}/apology`, { sent: 'perhaps' })).status, 422)
  for (const sent of ['yes', 'no', 'yes', 'yes']) {
    await post(`${own}/apology`, { sent })
    assert.deepEqual(await names(), sent === 'yes' ? ['Bo'] : [])
  }
  assert.match((await get(own.replace('meeting', 'join'))).text, /You have sent your apologies/)
  assert.doesNotMatch((await get(own.replace('meeting', 'join'))).text, /has not been used/)
  await club.ok('PUT', `/meetings/${id}/apologies`, { member: cy, isSent: true })
  assert.equal((await actsOn(id)).at(-1), 'Sue apologyEntered')
  await club.call('GET', `/meetings/${id}/invitations/links.csv`)
  assert.match(
    (await post(`${await homeOf(club, di)}&to=apologise`, { meeting: id })).text,
    /I can come after all/,
  )
  assert.deepEqual(await names(), ['Bo', 'Cy', 'Di'])

  await give({ type: 'item', item: 1, mover: 'Ada', seconder: 'Cy' })
  assert.match(await ask(desk, { type: 'item', item: 1, seconder: 'x'.repeat(201) }), /200/)
  for (const command of [{ type: 'open' }, { type: 'checkin', user: cy, way: 'paper' }, { type: 'finish' }])
    await give(command)
  assert.match((await signedMinutes(vote)).text, /Moved by: Ada Seconded by: Cy.*Apologies\W+Bo and Di/)
  assert.equal(
    (await club.call('PUT', `/meetings/${id}/apologies`, { member: bo, isSent: false })).json.error,
    'noApology',
  )
})

test("a committee's approval says what it was, and leaves the general meeting its own", async () => {
  const general = await prepare({ title: 'General' })
  for (const type of ['open', 'finish']) await general.give({ type })
  await signedMinutes(general.vote)
  await edit(general, 'Debated.\nResult: forged')
  assert.match((await get(`${await general.vote.pathOf(bo)}/minutes.txt`)).text, /^ +Result: forged/m)
  for (const [members, question, entitled] of [
    [[ada, bo], 'Reject them', 2],
    [null, 'Approve them', 4],
  ]) {
    const later = await prepare({ members }, [])
    await club.ok('POST', `/meetings/${later.id}/approval`, { minutesOf: general.id })
    await later.desk.next('agenda', ({ data }) => data.items[0]?.approves === general.id)
    await later.give({ type: 'open' })
    await decide(later, question, 0)
    await later.give({ type: 'finish' })
    await signedMinutes(later.vote)
    assert.match(
      (await signedMinutes(general.vote)).text,
      new RegExp(`“${String(question)}”. Members entitled to vote there: ${String(entitled)}`),
    )
  }
  assert.equal(await isUnapproved(general), false)
})
