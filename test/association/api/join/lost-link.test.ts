import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import { requestLimits, requestLinks } from '../../../../src/association/invitations/own-links.ts'
import { openAssociation } from '../../../support/association.ts'
import { makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { until } from '../../../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
const [ada, bo, grete, cy, zoe] = await club.addMembers([
  { name: 'Ada', email: 'ada@example.org' },
  { name: 'Bo', email: 'weiss@example.org' },
  { name: 'Grete', email: 'Weiss@example.org' },
  { name: 'Cy', email: 'cy@example.org' },
  { name: 'Zoë' },
])
const vote = await makeLongVote(club, {
  chair: ada,
  meeting: { title: 'A <b>boat</b>', members: [bo, grete, zoe] },
})
const draft = await makeLongVote(club, { chair: ada, phase: 'draft', meeting: { title: 'A draft' } })
const unannounced = await club.schedule(ada, { title: 'Unannounced' })
const meeting = await club.schedule(ada)
await club.call('GET', `/meetings/${meeting}/invitations/print`)

async function post(path, fields = {}, headers = {}) {
  return await club.request('POST', path, headers, Buffer.from(new URLSearchParams(fields).toString()))
}
const ask = (address, headers = {}) => post('/join?lost', { address }, headers)
const get = (path) => club.request('GET', path, {})
const listIn = ({ text }) => /\/join\?list=\S+/.exec(text)![0]

async function arrived() {
  const waiting = () => sql`
    select from plenum.post where due_at is not null union all select from plenum.link_request where not is_answered`
  await until('no mail waits', async () => (await waiting()).length === 0, 30_000)
  return smtp.received.splice(0)
}

beforeEach(() => sql`delete from plenum.link_request`.then(() => undefined))

test('without a mail server nothing is offered or kept', async () => {
  assert.doesNotMatch((await get('/join')).text, /join\?lost/)
  assert.match((await ask('ada@example.org')).text, /No e-mail is sent from here/)
  assert.equal((await sql`select from plenum.link_request`).length, 0)
  await club.ok('PUT', '/mail', smtp.settings)
  assert.match((await get('/join')).text, /href="\.\/join\?lost"/)
})

test('each member at an address gets their own links, and a stranger gets the same answer', async () => {
  // The answer does not wait for the list of members, so its time cannot depend on it.
  const [known, unknown] = await sql.begin(async (tx) => {
    await tx`lock table plenum.member`
    return [await ask(' WEISS@example.org '), await ask('nobody@example.org')]
  })
  assert.deepEqual([known.status, known.text], [200, unknown.text])
  const mails = await arrived()
  const keys = [await club.keys(vote.id), await club.keys(meeting)]
  assert.deepEqual(
    mails.map(({ text }) => text.match(/(?<=\/join\/)\d+\/\S+/g)),
    [bo, grete].map((member) => [vote.id, meeting].map((id, n) => `${id}/${keys[n].get(member)}`)),
  )
  assert.doesNotMatch(
    JSON.stringify([await sql`select * from plenum.link_request`, club.plenum.stderr]),
    /example\.org/,
  )
  const malformed = await ask('"><b>')
  assert.deepEqual([malformed.status, malformed.text.includes('"><b>')], [400, false])
  assert.equal((await ask('ada@example.org', { 'sec-fetch-site': 'cross-site' })).status, 403)
})

test('the page of a link shows no question of a draft', async () => {
  const pageOf = async (one) => (await get((await one.pathOf(bo)).replace('meeting', 'join'))).text
  assert.match(await pageOf(vote), /Buy a boat/)
  assert.doesNotMatch(await pageOf(draft), /Buy a boat/)
})

test('a suspended link is not sent', async () => {
  await sql`update plenum.member set entitled = false where member_id = ${cy}`
  await club.addMembers([])
  assert.equal((await ask('cy@example.org')).status, 200)
  assert.deepEqual(await arrived(), [])
})

test('requests are bounded for an address, for a caller and for all, whoever the address belongs to', async () => {
  for (const address of ['ada@example.org', 'nobody@example.org']) {
    for (let n = 0; n < requestLimits.addressHour; n++) assert.equal((await ask(address)).status, 200)
    assert.equal((await ask(address)).status, 429)
  }
  await arrived()
  const taken = async (times, request) => {
    let count = 0
    await sql.begin(async (tx) => {
      for (let n = 0; n < times; n++) count += Number(await requestLinks(tx, request(n)))
    })
    return count
  }
  const { addressHour, addressDay, callerHour, allHour } = requestLimits
  const anHourLater = () => sql`update plenum.link_request set asked_at = asked_at - interval '61 minutes'`
  for (const more of [addressDay - addressHour, 0]) {
    await anHourLater()
    assert.equal(await taken(4, (n) => ({ address: 'nobody@example.org', caller: `c${n}` })), more)
  }
  assert.equal(
    await taken(callerHour + 1, (n) => ({ address: `a${n}@example.org`, caller: 'one' })),
    callerHour,
  )
  await sql`
    insert into plenum.link_request (address, caller) select n, n from generate_series(1, ${allHour - callerHour - 1}::int) n`
  assert.equal(await taken(2, (n) => ({ address: `b${n}@example.org`, caller: `d${n}` })), 1)
})

test('the link of one vote opens no other: the list has its own, which is mailed', async () => {
  const asking = async (member) => `/join/${vote.id}/${(await club.keys(vote.id)).get(member)}/list`
  assert.doesNotMatch((await get(await asking(bo))).text, /Annual meeting|weiss@/)
  assert.match((await post(await asking(zoe))).text, /no e-mail address for you/)
  assert.equal((await post(`/join/${vote.id}/${'x'.repeat(54)}/list`)).status, 404)
  assert.equal((await get(`/join?list=${(await club.keys(vote.id)).get(bo)}`)).status, 404)
  assert.deepEqual(await arrived(), [])
  await post(await asking(bo))
  const [mail, ...more] = await arrived()
  assert.deepEqual([mail.subject, more], ['Your links (Bo)', []])

  const list = listIn(mail)
  const { text } = await get(list)
  assert.match(text, /A &#?\w+;b.*Read and vote.*Annual meeting/s)
  assert.doesNotMatch(text.replaceAll(list.slice(-54), ''), /A draft|Unannounced|[\w-]{54}/)
  const entered = await post(list, { meeting: vote.id })
  assert.equal(entered.headers.get('location'), `.${await vote.pathOf(bo)}/vote`)
  assert.equal((await post(list, { meeting: unannounced })).headers.get('location'), null)
  await vote.cast(bo, 0)
  assert.match((await get(list)).text, /You have voted/)
  await arrived()
})

test('all links of a lost mail are replaced at once, and the new ones are mailed', async () => {
  const keysOf = async (member) =>
    (
      await sql`select key from membership_membermeetingkey where member_id = ${member} order by meeting_id`
    ).map(({ key }) => key)
  const replace = (member) =>
    club.ok('POST', `/meetings/${vote.id}/invitations/replace`, { member, everywhere: true })
  const before = await keysOf(grete)
  assert.deepEqual(await replace(grete), { unsent: [] })
  const renewed = (await keysOf(grete)).filter((key) => !before.includes(key))
  assert.equal(renewed.length, 2)
  await until('both are mailed', () => smtp.received.length === 2)
  const mailed = smtp.received.splice(0).map(({ text }) => text)
  for (const key of renewed) assert.ok(mailed.some((text) => text.includes(key)))
  assert.deepEqual(await replace(zoe), { unsent: ['A <b>boat</b>', 'Annual meeting'] })
})

test('a list ends with its time, its address, and a link that is replaced', async () => {
  for (const end of [
    () => sql`update plenum.list_link set expires_at = now()`,
    () => club.ok('POST', `/meetings/${vote.id}/invitations/replace`, { member: ada }),
    () => sql`update plenum.member set email = 'new@example.org' where member_id = ${ada}`,
  ]) {
    await ask('ada@example.org')
    const list = listIn((await arrived())[0])
    assert.equal((await get(list)).status, 200)
    await end()
    assert.deepEqual([(await get(list)).status, (await post(list, { meeting })).status], [404, 404])
  }
  // The links that went to the former address end too.
  const before = (await club.keys(meeting)).get(ada)
  await club.addMembers([])
  assert.notEqual((await club.keys(meeting)).get(ada), before)
})
