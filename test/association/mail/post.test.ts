import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { askForMail } from '../../../src/secretariat/post.ts'
import { openAssociation } from '../../support/association.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { fetch } from '../../support/fetch.ts'
import { election, inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { moveTime } from '../../support/move-time.ts'
import { startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Ruderverein', language: 'en', zone: 'UTC' })
const [ada, bo, cy, zoe] = await club.addMembers([
  { name: 'Ada', email: 'ada@example.org' },
  { name: 'Bo', email: 'bo@example.org' },
  { name: 'Cy', email: 'cy@example.org' },
  { name: 'Zoë' },
])
const [yes, no] = [0, 1]
const make = (options = {}) => makeLongVote(club, { chair: ada, ...options })
const listOf = ({ id }) => club.ok('GET', `/meetings/${id}/invitations`)
const send = async ({ id }, whom = 'toInvite') =>
  (await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom })).queued
const letGo = () => club.ok('PUT', '/mail', smtp.settings)
const hold = () => sql`update plenum.mail_server set next_at = now() + interval '1 hour'`

/** Waits until nothing is left to send, and takes the mails that have come. */
async function arrived() {
  const waiting = () => sql`
    select from plenum.post where due_at is not null union all select from plenum.invitation where due_at is not null`
  await until('no mail waits', async () => (await waiting()).length === 0, 30_000)
  return smtp.received.splice(0)
}

const subjects = (mails) =>
  mails.map(({ subject }) =>
    subject.replace(/^Vote by \d+ \w+/, 'Vote').replace(/: (\w+, step \d of \d, )?Circular resolution/, ''),
  )
const toAll = (subject, names = ['Ada', 'Bo', 'Cy']) => names.map((name) => `${subject} (${name})`)

test('without a mail server a vote runs to its end, and nothing is kept to be sent later', async () => {
  const vote = await make()
  await vote.cast(bo, yes)
  await vote.end()
  assert.equal((await sql`select from plenum.post`).length, 0)
})

test('members are invited, told what is stored, and sent the result; their link leads to the vote', async () => {
  await letGo()
  const names = ['Ida', 'Jon', '<b>{Kim}</b>']
  const questions = [
    motion('Buy a boat?'),
    election('Chair', names, 'each'),
    election('Order', names, 'schulze'),
  ]
  const vote = await make({ questions, plan: { text: 'Please read the offer.' } })
  assert.equal(await send(vote), 3)
  const invitations = await arrived()
  assert.deepEqual(subjects(invitations), toAll('Vote'))
  const { text, link, calendar } = invitations[1]
  assert.match(
    text,
    /Ada asks you to vote.*Please read the offer\.\n\n1\. Buy a boat\?.*2\. Chair.*Read and vote.*Voting ends: /s,
  )
  assert.doesNotMatch(text, /Agenda|proxy/)
  assert.equal(calendar, '')
  const page = `${club.origin}${await vote.pathOf(bo)}/vote`
  const leadsTo = async (address, body?) =>
    new URL(
      (await fetch(address, { method: 'POST', redirect: 'manual', body })).headers.get('location')!,
      address,
    ).href
  assert.equal(await leadsTo(link), page)
  const letter = (await club.call('GET', `/meetings/${vote.id}/invitations/print?form=letters&member=${bo}`))
    .text
  assert.match(letter, /Invitation to vote: Circular resolution.*Buy a boat\?.*must reach us by /s)
  const code = new URLSearchParams({ code: /class="code">([^<]+)/.exec(letter)![1] })

  for (const _ of [1, 2]) await vote.cast(bo, no, [1, 0, -1], [2, 0, 1])
  const [receipt, ...more] = await arrived()
  assert.deepEqual([receipt.to, more], [['bo@example.org'], []])
  const told =
    '1. Buy a boat?\n    No\n\n2. Chair\n    Ida: yes\n    <b>{Kim}</b>: no\n\n3. Order\n    1. <b>{Kim}</b>\n    2. Ida\n'
  assert.ok(receipt.text.includes(told) && receipt.text.includes(page), receipt.text)
  await vote.desk('paper', {
    member: cy,
    receivedOn: inHours(0).slice(0, 10),
    answers: [{ item: 1, choice: no }],
  })
  assert.match((await arrived())[0].text, /boat\?\n {4}No\n {4}\(entered from your answer on paper\)/)

  await vote.end()
  const results = await arrived()
  assert.deepEqual(subjects(results), toAll('Result'))
  assert.match(
    results[0].text,
    /No invitation.*Zoë.*Cy\..*exported or printed\.\n\nBuy a boat\?\n {4}Rejected\n {4}0 for, 2 against\n\nChair\n {4}Elected: Ida\n/,
  )
  const { toReport, reported } = (await listOf(vote)).counts
  assert.deepEqual([toReport, reported], [0, 3])
  assert.match(await (await fetch(link)).text(), /See the result/)
  assert.deepEqual([await leadsTo(link), await leadsTo(`${club.origin}/join`, code)], [page, page])
  assert.equal((await sql`select from plenum.post where details <> '{}'`).length, 0)
})

test('a nominee is told once, and all are told why a vote is called off', async () => {
  const plan = { nominationsUntil: `${inHours(24)}:00Z` }
  const questions = [{ ...election('Captain'), nominees: [{ member: bo, name: 'Bo' }] }]
  const vote = await make({ questions, plan, phase: 'draft' })
  assert.deepEqual(await arrived(), [])
  const released = await vote.desk('release', {})
  const [{ subject, text }, ...more] = await arrived()
  assert.deepEqual([subject, more], ['You are nominated: Circular resolution (Bo)', []])
  assert.match(text, new RegExp(`only if you accept.*can accept until .*${await vote.pathOf(bo)}/vote`, 's'))
  released.plan.questions[0].nominees.push({ member: cy, name: 'Cy' })
  await vote.desk('plan', released.plan)
  assert.deepEqual(subjects(await arrived()), ['You are nominated (Cy)'])

  await vote.as(bo, 'candidacy', { item: 1, stands: true })
  await vote.begin()
  assert.deepEqual(subjects(await arrived()), ['A nominee is not on the ballot (Cy)'])
  await vote.desk('calloff', { reason: 'Cy was {ill}' })
  await vote.reaches('over')
  const told = await arrived()
  assert.deepEqual(subjects(told), toAll('The vote has been called off'))
  assert.match(told[0].text, /nothing is decided\. The reason: Cy was \{ill\}/)
})

test('the opening is told to those who were invited well before it', async () => {
  const vote = await make({ phase: 'waiting' })
  await send(vote)
  await arrived()
  await sql`
    update plenum.delivery set sent_at = now() - interval '1 day' where meeting_id = ${vote.id} and member_id <> ${cy}`
  await vote.begin()
  assert.deepEqual(subjects(await arrived()), toAll('Voting has opened', ['Ada', 'Bo']))
})

test('in a secret vote tellers are called when it is their turn, and a receipt has only the tracking code', async () => {
  const people = await makeElection(club, { chair: ada, keys: tellersOf([bo, cy], 1) })
  const { vote } = people
  const called = (...names) => toAll('Your turn as a teller', names)
  const calls = await arrived()
  assert.deepEqual(subjects(calls), called('Bo', 'Cy'))
  assert.ok(calls[0].text.includes(`${await vote.pathOf(bo)}/teller`))
  // Whoever ends a round is at their page, and goes on there.
  await people.step(bo, cy, cy)
  assert.deepEqual(subjects(await arrived()), called('Bo'))
  await people.step(bo, bo, cy)
  await vote.begin()
  await send(vote)
  await arrived()
  const { tracker } = await people.cast(ada, no)
  const [receipt] = await arrived()
  assert.ok(receipt.text.includes(tracker))
  assert.doesNotMatch(receipt.text, /boat/)
  assert.equal(await send(vote, 'toRemind'), 2)
  await arrived()
  await vote.timeUp()
  await people.reaches('decrypting')
  assert.deepEqual(subjects(await arrived()), called('Bo', 'Cy'))
  await people.step(cy)
  await vote.reaches('over')
  assert.deepEqual(subjects(await arrived()), toAll('Result'))
})

test('a receipt that goes after the count has its table rewritten again', async () => {
  const people = await makeElection(club, { chair: ada })
  await send(people.vote)
  await arrived()
  await hold()
  const { tracker } = await people.cast(bo, yes)
  await people.vote.end()
  const isSettled = async () => (await sql`select from plenum.owed_rewrite`).length === 0
  async function isInFile(): Promise<boolean> {
    await sql`checkpoint`
    const [{ bytes }] = await sql`select pg_read_binary_file(pg_relation_filepath('plenum.post')) bytes`
    return bytes.includes(tracker)
  }
  await until('nothing is owed', isSettled, 60_000)
  assert.equal(await isInFile(), true)
  await letGo()
  assert.ok((await arrived()).some(({ text }) => text.includes(tracker)))
  await until('nothing is owed', isSettled, 60_000)
  assert.equal(await isInFile(), false)
})

test('receipts and invitations take turns, and what is no longer true does not go', async () => {
  const [vote, other] = [await make(), await make()]
  await send(vote)
  await arrived()
  await hold()
  assert.equal(await send(vote, 'toRemind'), 3)
  for (const choice of [yes, no]) await vote.cast(ada, choice)
  await vote.cast(bo, yes)
  await askForMail(sql, vote.id, [cy], { kind: 'teller', step: 'key', turn: '1', page: 'teller' })
  await send(other)
  await sql`update plenum.mail_server set lane = 0`
  await letGo()
  const mails = await arrived()
  assert.deepEqual(subjects(mails), [
    ...['Your turn as a teller (Cy)', 'Reminder to vote (Cy)'],
    ...['Your vote is stored (Ada)', 'Vote (Ada)'],
    ...['Your vote is stored (Bo)', 'Vote (Bo)', 'Vote (Cy)'],
  ])
  assert.ok(mails[0].text.includes(`${await vote.pathOf(cy)}/teller\n`))
  assert.match(mails[2].text, /boat\?\n {4}No\n/)
})

test('a tracking code is mailed once, and a flood of receipts waits', async () => {
  const vote = await make()
  for (const tracking of ['a', 'a', 'b', 'c', 'd', 'e']) {
    await askForMail(sql, vote.id, [bo], { kind: 'receipt', tracking })
    await until(
      'it has gone',
      async () => (await sql`select from plenum.post where due_at is not null`).length === 0,
    )
  }
  assert.deepEqual(
    (await arrived()).map(({ text }) => /tracking code:\n\n {4}(.*)/.exec(text)?.[1]),
    ['a', 'b', 'c', 'd', 'e'],
  )
  await vote.cast(bo, yes)
  const late = await sql`update plenum.post set due_at = now() where due_at > now() + interval '10 minutes'`
  assert.deepEqual([late.count, (await arrived()).length], [1, 1])
})

test('a link that went out with a receipt ends when the address changes, and a refusal is shown', async () => {
  const [dan] = await club.addMembers([{ name: 'Dan', email: 'dan@example.org' }])
  const vote = await make()
  await vote.cast(dan, yes)
  await arrived()
  smtp.refusals.set('dan@example.org', 550)
  await vote.cast(dan, no)
  await arrived()
  assert.equal((await listOf(vote)).invited[0].progress, 'refused')
  await sql`update plenum.member set email = null where member_id = ${dan}`
  await club.addMembers([])
  assert.equal((await vote.as(dan, 'json')).status, 404)
})

test('a forgotten member is invited, and an extension goes once to all voters', async () => {
  const vote = await make()
  await send(vote)
  await arrived()
  const [eva] = await club.addMembers([{ name: 'Eva', email: 'eva@example.org' }])
  await vote.desk('elector', { member: eva, reason: 'Forgotten' })
  const [added] = await arrived()
  assert.match(added.text, /added to the voting list.*Read and vote/s)
  for (const _ of [1, 2])
    await vote.desk('extension', { until: `${inHours(30 * 24).slice(0, 10)}T12:00:00Z` })
  const mails = await arrived()
  assert.deepEqual(subjects(mails), toAll('The vote has been extended', ['Ada', 'Bo', 'Cy', 'Eva']))
  assert.match(mails[0].text, /Voting ends: .* 12:00 \(UTC\)/)
  const { toInvite, outdated } = (await listOf(vote)).counts
  assert.deepEqual([toInvite, outdated], [0, 0])
  await sql`update plenum.member set email = null where member_id = ${eva}`
})

test('one reminder goes by itself, also with two nodes and a restart; after an outage the chair is told', async (t) => {
  const [vote, missed] = [await make(), await make()]
  await send(vote)
  await vote.cast(ada, yes)
  await vote.cast(zoe, yes)
  await club.call('GET', `/meetings/${vote.id}/invitations/print?form=letters&group=unmailed`)
  await arrived()
  const other = await startPlenum({
    database: club.db.url,
    origin: club.origin,
    poll: 0.2,
    env: trustingMail,
    ready: false,
  })
  t.after(() => other.kill())
  await other.logged(({ event }) => event === 'organiseServing', 30_000)
  await sql`update plenum.invitation set sent_at = now() - interval '6 days' where meeting_id = ${vote.id} and sent_at is not null`
  await moveTime(sql, vote.id)`
    update plenum.long_vote set opened_at = now() - interval '6 days', until = now() + interval '1 day' where meeting_id = ${vote.id}`
  await smtp.has(2)
  assert.deepEqual(subjects(await arrived()).sort(), toAll('Reminder to vote', ['Bo', 'Cy']))

  await hold()
  await vote.cast(bo, no)
  await Promise.all([other.kill(), club.plenum.kill()])
  await sql`update plenum.invitation set sent_at = now() - interval '6 days' where meeting_id = ${vote.id} and sent_at is not null`
  await sql`update plenum.long_vote set opened_at = opened_at - interval '1 minute' where phase = 'open'`
  await sql`update plenum.long_clock set seen_at = seen_at - interval '1 minute'`
  await missed.timeUp()
  await club.start()
  await missed.reaches('interrupted')
  await letGo()
  assert.deepEqual(subjects(await arrived()), ['The vote needs a decision (Ada)', 'Your vote is stored (Bo)'])
  assert.equal(
    (await club.call('POST', `/meetings/${missed.id}/invitations/mails`, { whom: 'toInvite' })).status,
    409,
  )
  assert.equal(await send(vote, 'toRemind'), 1)
  assert.deepEqual(subjects(await arrived()), toAll('Reminder to vote', ['Cy']))
})
