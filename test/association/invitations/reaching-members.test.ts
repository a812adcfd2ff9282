import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import { usualRules } from '../../../src/meeting/voting/usual-rules.ts'
import { openAssociation } from '../../support/association.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { fetch } from '../../support/fetch.ts'
import { election, inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { changeMember } from '../../support/organisers.ts'
import { moveTime } from '../../support/move-time.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'
import { once } from 'node:events'
import { WebSocket } from 'ws'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC' })
const [ada, bo, cy, dan, zoe] = await club.addMembers([
  ...['Ada', 'Bo', 'Cy', 'Dan'].map((name) => ({ name, email: `${name.toLowerCase()}@example.org` })),
  { name: 'Zoë' },
])
const make = (options = {}) => makeLongVote(club, { chair: ada, ...options })
const listOf = ({ id }) => club.ok('GET', `/meetings/${id}/invitations`)
const send = ({ id }, whom = 'toInvite') => club.ok('POST', `/meetings/${id}/invitations/mails`, { whom })
const setUp = (more = {}) => club.ok('PUT', '/mail', { ...smtp.settings, ...more })
const hold = () => sql`update plenum.mail_server set next_at = now() + interval '1 hour'`
const endPause = () => sql`update plenum.mail_server set next_at = now()`
const troubleIs = (kind) =>
  until(`the trouble is ${kind}`, async () => (await club.ok('GET', '/mail')).server.trouble?.kind === kind)
const subjects = (mails) =>
  mails.map(({ subject }) => subject.replace(/^Vote by \d+ \w+/, 'Vote').replace(': Circular resolution', ''))
const invitations = (...names) => names.map((name) => `Vote (${name})`)
const counted = ({ incidents }) => incidents.map(({ type, count = '' }) => `${type} ${count}`.trim())

/** Waits until no mail is due or on its way, and takes those that have come. */
async function arrived() {
  const busy = () => sql`
    select from (select due_at, claim from plenum.post union all select due_at, claim from plenum.invitation) mails
    where due_at <= now() or claim is not null`
  await until('no mail is due', async () => (await busy()).length === 0, 20_000)
  return smtp.received.splice(0)
}

beforeEach(async () => {
  await club.ok('DELETE', '/mail')
  await arrived()
  smtp.answer = null
  smtp.refusals.clear()
  await setUp()
})

test('an erased member is not among those whom officers have to tell', async () => {
  await club.ok('DELETE', '/mail')
  const [fay] = await club.addMembers([{ name: 'Fay' }])
  const vote = await make()
  const namesFay = async () => (await vote.desk()).untold.some(({ names }) => names.includes('Fay'))
  await vote.desk('extension', { until: `${inHours(200)}:00Z` })
  await vote.desk('elector', { member: fay, entitled: false, reason: 'Left' })
  await vote.desk('calloff', { reason: 'A mistake' })
  await vote.reaches('over')
  assert.equal(await namesFay(), true)
  await club.ok('PUT', `/members/${fay}`, {
    name: 'Fay',
    number: null,
    email: null,
    weight: '1',
    left: null,
    entitled: false,
  })
  await club.ok('DELETE', `/members/${fay}`)
  assert.equal(await namesFay(), false)
})

test('a limit for the day is kept and foretold, the chair is warned, and invitations go before receipts', async () => {
  for (const perDay of [0, 1.5, '9', 100_001])
    assert.equal((await club.call('PUT', '/mail', { ...smtp.settings, perDay })).status, 400)
  await setUp({ perDay: 1 })
  // A program that does not know the field leaves it alone.
  await setUp()
  const vote = await make({ meeting: { until: inHours(96) } })
  assert.equal((await listOf(vote)).minutesToSend.toInvite, 3 * 24 * 60)
  // Otherwise the first invitation races the check that finds the invitations late.
  await hold()
  await vote.cast(ada, 0)
  await send(vote)
  await until('the warning', async () => (await vote.desk()).incidents.length > 0, 20_000)
  await endPause()
  await smtp.has(1)
  for (let days = 1; days <= 5; days++) {
    assert.equal(smtp.received.length, days)
    await sql`update plenum.mail_sent set sent_at = sent_at - interval '24 hours'`
    await smtp.has(days + 1)
  }
  const mails = await arrived()
  assert.deepEqual(subjects(mails), [
    'Invitations were late (Ada)',
    ...invitations('Ada', 'Bo', 'Cy', 'Dan'),
    'Your vote is stored (Ada)',
  ])
  assert.match(mails[0].text, /voters were still without one.*extend the time/s)
})

test("a full mailbox holds up nobody else, but the same words for three addresses are the account's limit", async () => {
  smtp.refusals
    .set('ada@example.org', '550 Mailbox quota exceeded')
    .set('bo@example.org', '550 Quota exceeded')
  const vote = await make()
  await send(vote)
  assert.deepEqual(subjects(await arrived()), invitations('Cy', 'Dan'))
  for (const _ of [1, 2, 3]) {
    await sql`update plenum.invitation set due_at = now() where due_at is not null`
    await arrived()
  }
  const { counts, server, invited } = await listOf(vote)
  assert.deepEqual(
    [counts.refused, counts.waiting, server.trouble, invited[1].refusal],
    [1, 1, null, '550 Quota exceeded'],
  )
  smtp.answer = '550 Quota exceeded'
  for (const member of [cy, dan]) await vote.cast(member, 0)
  await troubleIs('limit')
})

for (const [answer, kind, next] of [
  ['550 5.4.5 Daily limit', 'limit', 'Vote (Dan)'],
  ['421 Closing', 'busy', 'Your vote is stored (Bo)'],
])
  test(`a lost link keeps its place after "${answer}"`, async () => {
    const vote = await make()
    await hold()
    for (const member of [bo, cy]) await vote.cast(member, 0)
    await fetch(`${club.origin}${(await vote.pathOf(dan)).replace('meeting', 'join')}/list`, {
      method: 'POST',
    })
    smtp.answer = answer
    await endPause()
    await troubleIs(kind)
    if (kind === 'limit') await send(vote)
    smtp.answer = null
    await endPause()
    const got = subjects(await arrived())
    assert.deepEqual([got[0], got.at(kind === 'limit' ? -3 : 1)], ['Your links (Dan)', next])
  })

test('invitations in the queue hold the count, an extension lets them go, and the minutes give the number', async () => {
  const [extended, anyway] = [await make(), await make()]
  await hold()
  for (const vote of [extended, anyway]) {
    await send(vote)
    await vote.cast(ada, 0)
    await vote.timeUp()
    await vote.reaches('interrupted')
  }
  await endPause()
  assert.match((await smtp.has(4))[0].text, /3 invitations were still waiting/)
  assert.equal((await listOf(extended)).counts.waiting, 4)
  await anyway.desk('count', { reason: 'All were phoned' })
  await anyway.reaches('over')
  assert.deepEqual(counted(await anyway.desk()), ['unsent 3', 'held', 'uninvited 4', 'countedAnyway'])
  await extended.desk('extension', { until: `${inHours(48)}:00Z` })
  assert.deepEqual(
    subjects(await arrived()).filter((one) => /^Vote |extended/.test(one)),
    invitations('Ada', 'Bo', 'Cy', 'Dan'),
  )
  assert.deepEqual(counted(await extended.end()), ['unsent 3', 'held', 'extended', 'uninvited 1'])
  assert.match((await extended.minutes('minutes')).text, /no invitation had gone out to 1 voter\./)
  assert.equal((await verifyBoth((await extended.minutes()).json)).status, 0)
})

test('a decided vote ends early only when its last invitation is out', async () => {
  const terms = { isFinal: true, endsWhenDecided: true }
  const [vote, unmailed] = [await make({ terms }), await make({ terms })]
  await hold()
  await send(vote)
  for (const one of [vote, unmailed]) for (const member of [ada, bo, zoe]) await one.cast(member, 0)
  await unmailed.reaches('over')
  assert.equal(await vote.phase(), 'open')
  await endPause()
  await vote.reaches('over')
  assert.deepEqual(counted(await vote.desk()), [])
})

test('the chair is warned in the middle of the period of a voter whose letter was never printed', async () => {
  const vote = await make()
  await send(vote)
  await arrived()
  await moveTime(
    sql,
    vote.id,
  )`update plenum.long_vote set opened_at = now() - interval '8 days' where meeting_id = ${vote.id}`
  assert.match((await smtp.has(1))[0].text, /1 voter was still without one/)
})

test('an invitation whose link was replaced is not denied, and the organiser is asked to send the new one', async () => {
  const vote = await make({ meeting: { title: 'Pontoon' } })
  await send(vote)
  await arrived()
  await changeMember(club, bo, { email: 'new@example.org' })
  await vote.cast(ada, 0)
  await moveTime(
    sql,
    vote.id,
  )`update plenum.long_vote set opened_at = now() - interval '8 days' where meeting_id = ${vote.id}`
  await until('the warning', async () => counted(await vote.desk()).length > 0, 30_000)
  const needs = await club.ok('GET', '/needs')
  assert.equal(needs.find(({ kind, meeting }) => kind === 'uninvited' && meeting === vote.id).values.n, 2)
  assert.deepEqual(counted(await vote.end()), ['slowInvitations 1', 'uninvited 1'])
  const result = (await arrived()).findLast(({ subject }) => subject === 'Result: Pontoon (Cy)')
  for (const { text } of [result, await vote.minutes('minutes.txt')]) {
    const flat = text.replace(/\s+/g, ' ')
    assert.match(flat, /The link in the invitation to Bo was replaced, and no second invitation went out\./)
    assert.match(flat, /No invitation with a working link went out to Zoë\./)
  }
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
  await changeMember(club, bo, { email: 'bo@example.org' })
  await arrived()
})

test('calling a vote off names those whom no mail tells of it', async () => {
  for (const phase of ['open', 'waiting']) {
    const vote = await make({ phase })
    smtp.refusals.set('cy@example.org', 550)
    await vote.desk('calloff', { reason: 'Wrong sum' })
    await vote.reaches('over')
    await arrived()
    const { untold } = await vote.desk()
    assert.deepEqual(
      untold.map(({ incident, names }) => [incident.type, ...names]),
      [['calledOff', 'Cy', 'Zoë']],
    )
  }
})

test('officers are given the names of those whom no mail tells of an incident', async () => {
  const vote = await make()
  const untold = async () => (await vote.desk()).untold.map(({ names }) => names.join())
  smtp.refusals.set('cy@example.org', 550)
  await vote.desk('extension', { until: `${inHours(200)}:00Z` })
  await arrived()
  assert.deepEqual(await untold(), ['Cy,Zoë'])
  await club.call('GET', `/meetings/${vote.id}/invitations/print?form=letters&group=unmailed`)
  assert.deepEqual(await untold(), [])
  for (const member of [dan, zoe]) await vote.desk('elector', { member, entitled: false, reason: 'Left' })
  await arrived()
  assert.deepEqual(await untold(), ['Zoë'])
  await club.ok('DELETE', '/mail')
  await vote.desk('extension', { until: `${inHours(300)}:00Z` })
  assert.deepEqual(await untold(), ['Zoë', 'Ada,Bo,Cy'])
})

const offices = ['Chair', 'Treasurer'].map((office) => ({ ...election(office), nominees: [] }))
const nominating = () =>
  make({ questions: offices, plan: { nominationsUntil: `${inHours(20)}:00Z` }, phase: 'waiting' })

test('a mail of the change is offered for each fact of a vote, also for a term of a later release', async () => {
  const vote = await nominating()
  await send(vote)
  await arrived()
  const toUpdate = async () => (await listOf(vote)).counts.toUpdate
  const { plan } = await vote.desk()
  for (const [change, words] of [
    [{ nominationsUntil: `${inHours(10)}:00Z` }, 'the end of the nominations'],
    [{ text: 'Cost 5000' }, 'what it is about'],
    [{ terms: { ...plan.terms, isFinal: true } }, 'the terms of the vote'],
  ] as const) {
    await vote.desk('plan', Object.assign(plan, change))
    assert.equal(await toUpdate(), 4)
    await send(vote, 'toUpdate')
    assert.ok((await arrived())[0].text.includes(`Changed since your invitation: ${words}.`))
  }
  await club.ok('PUT', `/meetings/${vote.id}`, {
    ...(await club.ok('GET', `/meetings/${vote.id}`)),
    chairs: [bo],
  })
  assert.equal(await toUpdate(), 4)
  await send(vote, 'toUpdate')
  assert.match((await arrived())[0].text, /Changed since your invitation: who is in charge \(now Bo\)/)
  for (const isOn of [false, true]) {
    await sql`update plenum.long_vote set terms = terms || jsonb_build_object('later', ${isOn}::boolean) where meeting_id = ${vote.id}`
    assert.equal(await toUpdate(), isOn ? 4 : 0)
  }
})

test("a meeting's calendar file names its organiser, and a new deadline for motions is a change", async () => {
  const meeting = { id: await club.schedule(ada) }
  await send(meeting)
  assert.match(
    (await arrived())[0].calendar,
    /^ORGANIZER;CN="board@example.org":mailto:board@example.org\r$/m,
  )
  await sql`update plenum.assembly set rules = rules || '{"motionDays":9}' where meeting_id = ${meeting.id}`
  assert.equal((await listOf(meeting)).counts.toUpdate, 4)
})

test('each nomination is mailed with its office', async () => {
  const vote = await nominating()
  const nominate = async (...places) => {
    const { plan } = await vote.desk()
    for (const place of places) plan.questions[place].nominees = [{ member: bo, name: 'Bo' }]
    await vote.desk('plan', plan)
    return (await arrived()).map(({ text }) => /^Election: (.*)/m.exec(text)?.[1])
  }
  assert.deepEqual(await nominate(0), ['Chair'])
  await vote.as(bo, 'candidacy', { item: 1, stands: false })
  const told = await arrived()
  assert.equal(told.length, 1)
  assert.match(told[0].text, /Chair.*withdr|withdr.*Chair/s)
  assert.deepEqual(await nominate(0, 1), ['Chair', 'Treasurer'])
  assert.deepEqual(await nominate(0, 1), [])
})

test('only those who have something to answer are reminded, and a casting vote is explained', async () => {
  const ordinary = { ...usualRules.majorities.ordinary, tie: 'chair' }
  const rules = { ...usualRules, castingVoteOnly: true, majorities: { ...usualRules.majorities, ordinary } }
  const questions = [motion('Pay Bo?', { barred: [bo], class: { name: 'Rowers', members: [ada, bo, cy] } })]
  for (const [names, words, reminded] of [
    ['shown', /counts only in a tie/, ['Ada', 'Cy']],
    ['totals', /nothing to answer/, ['Cy']],
  ] as const) {
    const vote = await make({ rules, questions, terms: { names }, phase: 'waiting' })
    await send(vote)
    assert.deepEqual(subjects((await arrived()).filter(({ text }) => words.test(text))), invitations('Ada'))
    await vote.begin()
    await send(vote, 'toRemind')
    assert.deepEqual(
      subjects(await arrived()),
      reminded.map((name) => `Reminder to vote (${name})`),
    )
  }
})

test('a link counts as used by whichever route its holder acts, but not when it is only opened', async (t) => {
  const used = async (vote) =>
    (await listOf(vote)).invited.filter(({ progress }) => progress === 'used').map(({ name }) => name)
  const vote = await make()
  const socket = new WebSocket(`${club.origin.replace('http', 'ws')}/ws${await vote.pathOf(cy)}/0`, {
    origin: club.origin,
  })
  t.after(() => socket.terminate())
  await once(socket, 'message')
  await vote.as(bo, 'json')
  await vote.desk('paper', {
    member: dan,
    receivedOn: inHours(0).slice(0, 10),
    answers: [{ item: 1, choice: 0 }],
  })
  assert.deepEqual(await used(vote), [])
  await vote.cast(bo, 0)
  const page = await fetch(`${club.origin}${(await vote.pathOf(bo)).replace('meeting', 'join')}`)
  assert.match(await page.text(), /This link was first used on/)
  socket.send(JSON.stringify({ type: 'vote', question: 'Buy a boat?', vote: 0 }))
  await until('the socket has voted', async () => (await used(vote)).join() === 'Bo,Cy')

  const later = await nominating()
  await later.as(dan, 'candidacy', { item: 1, stands: true })
  assert.deepEqual(await used(later), ['Dan'])

  const secret = await makeElection(club, { chair: ada, keys: tellersOf([bo, cy], 1) })
  await secret.step(bo, cy, cy, bo, bo, cy)
  await secret.vote.begin()
  await secret.cast(dan, 0)
  assert.deepEqual(await used(secret.vote), ['Bo', 'Cy', 'Dan'])
})

test('mails that wait for a changed password show in /healthz, and the server stays ready', async () => {
  const health = async (path = '/healthz') => (await club.plenum.get(path)).status
  await setUp({ password: 'old' })
  await (await make()).cast(bo, 0)
  await until('it is not healthy', async () => (await health()) === 503)
  assert.equal(await health('/readyz'), 200)
  assert.equal((await club.ok('GET', '/mail/queue')).waiting, 1)
  assert.equal((await fetch(`${club.origin}/organise/api/mail/queue`)).status, 401)
  await setUp()
  await until('it is healthy', async () => (await health()) === 200)
})

const member = (name: string, email: string) => ({
  name,
  email,
  number: null,
  weight: '1',
  left: null,
  entitled: true,
})

test('a corrected address is not called refused, and gets its invitation once', async () => {
  const [gus] = await club.addMembers([{ name: 'Gus', email: 'gsu@example.org' }])
  smtp.refusals.set('gsu@example.org', '550 No such user')
  const vote = await make()
  await send(vote)
  await arrived()
  await club.ok('PUT', `/members/${gus}`, member('Gus Ek', 'gsu@example.org'))
  assert.equal((await listOf(vote)).counts.refused, 1)
  await hold()
  for (const _ of [1, 2]) await club.ok('PUT', `/members/${gus}`, member('Gus Ek', 'gus@example.org'))
  const { progress, refusal } = (await listOf(vote)).invited.find(({ id }) => id === gus)
  assert.deepEqual([progress, refusal], ['waiting', null])
  await endPause()
  assert.deepEqual(
    subjects(await arrived()).filter((one) => one.startsWith('Vote')),
    invitations('Gus Ek'),
  )
  assert.equal((await listOf(vote)).counts.refused, 0)
})

for (const count of [1, 25])
  test(`${count} who are added during a vote are not invited to it, and the organiser is told`, async () => {
    const vote = await make()
    await send(vote)
    await vote.desk('notice', { text: 'The boat is red.' })
    await arrived()
    const standing = async () => {
      const { unsent, toInvite, toPrint, unmailed, sent } = (await listOf(vote)).counts
      const { invited } = await club.ok('GET', `/meetings/${vote.id}`)
      return { unsent, toInvite, toPrint, unmailed, sent, invited, untold: (await vote.desk()).untold }
    }
    const told = async () => [
      (await vote.desk()).latecomers.length,
      (await club.ok('GET', '/needs')).find(
        ({ kind, meeting }) => kind === 'latecomers' && meeting === vote.id,
      )?.values.n ?? 0,
    ]
    const before = await standing()
    const [first] = await club.addMembers(
      Array.from({ length: count }, (_, n) => ({
        name: `Late ${count} ${n}`,
        email: `late${count}.${n}@example.org`,
      })),
    )
    assert.deepEqual(await standing(), before)
    assert.deepEqual(await told(), [count, count])
    await vote.desk('elector', { member: first, reason: 'Was admitted' })
    assert.deepEqual(await told(), [count - 1, count - 1])
    assert.equal((await standing()).invited, before.invited + 1)
    assert.deepEqual(
      (await arrived()).map(({ to }) => to[0]),
      [`late${count}.0@example.org`],
    )
  })
