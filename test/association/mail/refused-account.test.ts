import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
const addresses = Array.from({ length: 9 }, (_, n) => `m${n}@example.org`)
const [chair] = await club.addMembers(addresses.map((email, n) => ({ name: `Member ${n}`, email })))

const mails = () =>
  sql`(select due_at, claim from plenum.post union all select due_at, claim from plenum.invitation) mails`
async function queueRests(): Promise<void> {
  const busy = () => sql`
    select from ${mails()}, plenum.mail_server where claim is not null or (due_at <= now() and next_at < now() + interval '1 minute')`
  await until('no mail can go', async () => (await busy()).length === 0, 30_000)
}

async function timePasses(): Promise<void> {
  await sql`update plenum.invitation set due_at = now() where due_at > now()`
  await sql`update plenum.mail_server set next_at = now()`
  await queueRests()
}

function refuse(some: string[], answer: string): void {
  smtp.refusals.clear()
  for (const [n, address] of some.entries()) smtp.refusals.set(address, `${answer} <${address}> id=a${n}`)
}

async function invite() {
  const vote = await makeLongVote(club, { chair })
  const path = `/meetings/${vote.id}/invitations`
  await club.ok('POST', `${path}/mails`, { whom: 'toInvite' })
  await queueRests()
  async function progress() {
    const { sent, waiting, refused } = (await club.ok('GET', path)).counts
    return { sent, waiting, refused }
  }
  return { vote, progress }
}

const reached = () => smtp.received.flatMap(({ to }) => to).toSorted()

beforeEach(async () => {
  await club.ok('DELETE', '/mail')
  smtp.refusals.clear()
  smtp.received.length = 0
  await club.ok('PUT', '/mail', smtp.settings)
})

for (const answer of ['550 Mailbox unavailable. Try again later', '550 Konto gesperrt'])
  test(`no invitation is lost to an account that twice answers "${answer}" for a while`, async () => {
    refuse(addresses.slice(2), answer)
    const { progress } = await invite()
    assert.deepEqual(await progress(), { sent: 2, waiting: 7, refused: 0 })
    assert.match((await club.call('GET', '/needs')).text, /mailStuck/)
    refuse(addresses.slice(2, 5), answer)
    await timePasses()
    assert.deepEqual(await progress(), { sent: 6, waiting: 3, refused: 0 })
    smtp.refusals.clear()
    await timePasses()
    assert.deepEqual(reached(), addresses)
  })

test('three unknown addresses in a row are given up once other mail is taken', async () => {
  refuse(addresses.slice(2, 5), '550 5.1.1 User unknown')
  const { progress } = await invite()
  await timePasses()
  assert.deepEqual(await progress(), { sent: 6, waiting: 0, refused: 3 })
  assert.equal((await club.ok('GET', '/mail')).server.trouble, null)
})

test('dead addresses that are invited again wait only if their refusal is a new one', async () => {
  const dead = [addresses[1], addresses[3], addresses[5]]
  refuse(dead, '550 5.4.1 Recipient address rejected')
  const { vote, progress } = await invite()
  async function inviteAgain() {
    await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
    await queueRests()
    return await progress()
  }
  assert.deepEqual(await inviteAgain(), { sent: 6, waiting: 0, refused: 3 })
  assert.equal((await club.ok('GET', '/mail')).server.trouble, null)
  refuse(dead, '550 Konto gesperrt')
  assert.deepEqual(await inviteAgain(), { sent: 6, waiting: 3, refused: 0 })
})

test('mails about a vote go back into the queue too', async () => {
  const { vote, progress } = await invite()
  smtp.received.length = 0
  refuse(addresses, '550 Konto gesperrt')
  await vote.desk('calloff', { reason: 'A wrong amount' })
  await vote.reaches('over')
  await queueRests()
  assert.equal((await progress()).refused, 0)
  smtp.refusals.clear()
  await timePasses()
  assert.deepEqual(reached(), addresses)
  assert.equal((await sql`select from plenum.post where details <> '{}'`).length, 0)
})

test('an account that stays blocked holds the count, however often it was tried', async () => {
  refuse(addresses.slice(6), '550 Konto gesperrt')
  const { vote, progress } = await invite()
  await sql`update plenum.invitation set tries = 500 where due_at is not null`
  await timePasses()
  assert.deepEqual(await progress(), { sent: 6, waiting: 3, refused: 0 })
  await vote.timeUp()
  await vote.reaches('interrupted')
})

for (const [refused, unreached] of [
  [addresses, 9],
  [addresses.slice(4, 5), 1],
  [[], undefined],
] as const)
  test(`the minutes count those who were not told, if a notice is refused for ${refused.length} of 9`, async () => {
    const { vote } = await invite()
    refuse([...refused], '550 Konto gesperrt')
    await vote.desk('notice', { text: 'The boat costs twice as much.' })
    await queueRests()
    await vote.end()
    assert.equal((await vote.minutes()).json.facts.circumstances?.unreached, unreached)
    const { text } = await vote.minutes('minutes.txt')
    assert.equal(/could not be e-mailed before the end: (\d+)/.exec(text)?.[1], unreached?.toString())
    await queueRests()
  })
