import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import { requestLimits } from '../../src/association/invitations/own-links.ts'
import { mailOrganisers } from '../../src/secretariat/memos.ts'
import { openAssociation } from '../support/association.ts'
import { openMailServer, trustingMail } from '../support/mail-server.ts'
import { until } from '../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
const { origin } = club
await club.addMembers([{ name: 'Ada', email: 'ada@example.org' }])

const setAddress = (email) =>
  club.call('PUT', '/association', { name: 'Club', language: 'en', zone: 'UTC', email })
const ask = (email) => club.request('POST', '/organise/link', { origin }, { email })
const secretIn = ({ text }) => /organise#(\S+)/.exec(text)![1]
const signIn = async (link) => (await club.request('POST', '/organise/session', { origin }, { link })).status

async function arrived() {
  const waiting = () => sql`
    select from plenum.post where due_at is not null union all select from plenum.link_request where not is_answered`
  await until('no mail waits', async () => (await waiting()).length === 0, 30_000)
  return smtp.received.splice(0)
}

beforeEach(() => sql`delete from plenum.link_request`.then(() => undefined))

test('a link is mailed to an organiser alone, with the same answer for all, and ends no other', async () => {
  assert.equal((await setAddress('a@example.org\nBcc: b@example.org')).json.values.field, 'email')
  await setAddress('sue@example.org')
  assert.equal((await ask('sue@example.org')).json.error, 'noMailServer')
  await club.ok('PUT', '/mail', smtp.settings)
  await sql.begin(async (tx) => {
    // The answer does not wait for the list of organisers, so its time cannot depend on it.
    await tx`lock table plenum.organiser`
    for (const name of ['SUE', 'ada', 'nobody']) assert.equal((await ask(`${name}@example.org`)).text, '{}')
  })
  const mails = await arrived()
  assert.deepEqual(
    mails.map(({ to }) => to),
    [['sue@example.org']],
  )
  await ask('sue@example.org')
  for (const mail of [...mails, ...(await arrived())]) assert.equal(await signIn(secretIn(mail)), 200)
  await club.signIn()
  await club.ok('GET', '/association')
  await club.request('POST', '/join?lost', {}, Buffer.from('address=sue@example.org'))
  assert.deepEqual(await arrived(), [])
})

test('requests are bounded, whoever the address belongs to', async () => {
  for (const email of ['sue@example.org', 'nobody@example.org']) {
    for (let n = 0; n < requestLimits.addressHour; n++) assert.equal((await ask(email)).status, 200)
    assert.equal((await ask(email)).status, 429)
  }
  await arrived()
})

test('each organiser with an address is mailed once for each occurrence', async () => {
  await club.ok('POST', '/organisers', { name: 'Kim', email: 'kim@example.org' })
  await club.ok('POST', '/organisers', { name: 'Lou' })
  assert.match((await arrived())[0].text, /Lou was added/)
  for (const [occurrence, count] of [
    ['a', 2],
    ['a', 0],
    ['b', 2],
  ] as const) {
    await mailOrganisers(sql, null, occurrence, { text: 'signIn' })
    assert.equal((await arrived()).length, count)
  }
})

test('a mailed link ends with its use, its day, its address, a new link and its organiser', async () => {
  const [, kim] = await club.ok('GET', '/organisers')
  for (const [name, end] of [
    ['sue', () => sql`update plenum.organiser_link set expires_at = now()`],
    ['sue', () => setAddress(null)],
    ['kim', () => club.ok('POST', `/organisers/${kim.id}/link`)],
    ['kim', () => club.ok('DELETE', `/organisers/${kim.id}`)],
  ] as const) {
    await ask(`${name}@example.org`)
    const link = secretIn((await arrived())[0])
    await ask(`${name}@example.org`)
    const spent = secretIn((await arrived())[0])
    const presses = await Promise.all([signIn(spent), signIn(spent)])
    assert.deepEqual(
      presses.sort((one, other) => one - other),
      [200, 401],
    )
    await sql`delete from plenum.link_request`
    await end()
    await arrived()
    assert.equal(await signIn(link), 401)
  }
})
