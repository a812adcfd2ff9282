import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation, somePlan } from '../../support/association.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, ['-rate', '0', '-timezone', 'UTC'], trustingMail)
const { sql } = club.db
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC', organiser: 'Kim' })
await club.ok('PUT', '/mail', smtp.settings)
const list = [
  { name: 'Ada Müller', number: '1', email: 'ada@example.org', entitled: true, left: null },
  { name: 'Bo Ek', number: '2', email: 'bo@example.org', entitled: true, left: null },
  { name: 'Lea Last', number: '3', email: null, entitled: true, left: '2099-03-14' },
]
const [ada, bo, lea] = await club.addMembers(list.map((one) => ({ ...one, leftOn: one.left })))

/** Imports these members, and returns what the preview said of links. */
async function importing(members) {
  const request = {
    members: members.map((one, at) => ({ ...one, row: at + 2 })),
    answers: {},
    keepsOthers: false,
  }
  const { stamp, touched } = await club.ok('POST', '/members/import', request)
  await club.ok('POST', '/members/import', { ...request, stamp })
  return touched
}

const withAddress = (email) => list.with(1, { ...list[1], email })
const opens = (meeting, key) => club.request('GET', `/join/${meeting}/${key}`, {})
const invitations = (meeting) => club.ok('GET', `/meetings/${meeting}/invitations`)

async function mail(meeting) {
  await club.ok('POST', `/meetings/${meeting}/invitations/mails`, { whom: 'toInvite' })
  await until('the mails are sent', async () => (await invitations(meeting)).counts.waiting === 0)
}

async function schedule(t, plan = {}) {
  const id = await club.schedule(ada, plan)
  t.after(async () => {
    await sql`update membership_meeting set state = 3 where id = ${id}`
    await importing(list)
  })
  return id
}

test('a wrong import suspends links and codes, says so beforehand, and the right one brings them back', async (t) => {
  const id = await schedule(t)
  await mail(id)
  const { text } = await club.call('GET', `/meetings/${id}/invitations/print?member=${bo}`)
  const type = () =>
    club.request('POST', '/join', {}, Buffer.from(`code=${/"code">([\w-]+)/.exec(text)?.[1]}`))
  const [keys, before] = [await club.keys(id), await invitations(id)]
  assert.deepEqual(await importing([{ name: 'Nils New', entitled: true, left: null }]), [
    { meeting: somePlan.title, suspended: 2, replaced: 0, chairs: ['Ada Müller'] },
  ])
  const suspended = await opens(id, keys.get(bo))
  assert.deepEqual([suspended.status, (await type()).status], [404, 404])
  assert.match(suspended.text, /keep the link/)
  assert.deepEqual(await importing(list), [])
  assert.deepEqual([await club.keys(id), await invitations(id)], [keys, before])
  assert.equal((await type()).status, 303)
  assert.equal((await club.ok('GET', `/meetings/${id}`)).chairs[0].id, ada)
})

test('a wrong date, or leaving somebody out, is undone by correcting it', async (t) => {
  const id = await schedule(t)
  const keys = await club.keys(id)
  for (const slip of [{ when: '2100-03-14T19:00' }, { members: [bo] }]) {
    await club.ok('PUT', `/meetings/${id}`, { ...somePlan, chairs: [ada], ...slip })
    assert.equal((await opens(id, keys.get(lea))).status, 404)
    await club.ok('PUT', `/meetings/${id}`, { ...somePlan, chairs: [ada] })
    assert.deepEqual(await club.keys(id), keys)
  }
})

test('a corrected address ends the link that went to the old one, for good once the new one has gone out', async (t) => {
  const id = await schedule(t)
  const first = (await club.keys(id)).get(bo)
  assert.deepEqual(await importing(withAddress('stranger@example.org')), [])
  await mail(id)
  assert.deepEqual(await importing(withAddress('Stranger@example.org')), [])
  assert.equal((await opens(id, first)).status, 200)
  const { touched } = await club.ok('PUT', `/members/${bo}`, { ...list[1], weight: '1' })
  assert.equal(touched[0].replaced, 1)
  await mail(id)
  const { to, link } = smtp.received.at(-1)
  const second = link.slice(-54)
  assert.deepEqual(
    [to, (await opens(id, first)).status, (await opens(id, second)).status],
    [['bo@example.org'], 404, 200],
  )
  assert.equal((await importing(withAddress('stranger@example.org')))[0].replaced, 1)
  assert.deepEqual([(await opens(id, first)).status, (await opens(id, second)).status], [404, 404])
  // That import was a slip, and nothing has gone out since.
  await importing(list)
  assert.equal((await club.keys(id)).get(bo), second)
  assert.equal((await invitations(id)).counts.toInvite, 0)
})

test('a suspended link does not come back to a member whose address was corrected meanwhile', async (t) => {
  const id = await schedule(t)
  const key = (await club.keys(id)).get(bo)
  await club.call('GET', `/meetings/${id}/invitations/links.csv`)
  await importing(list.toSpliced(1, 1))
  await importing(withAddress('new@example.org'))
  assert.equal((await opens(id, key)).status, 404)
  assert.ok((await club.keys(id)).has(bo))
})

test('in an open meeting a corrected address disconnects the old link, and the new one gets in', async (t) => {
  const id = await schedule(t)
  await mail(id)
  const [chair, stranger] = [await club.join(id, ada), await club.join(id, bo)]
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await importing(withAddress('new@example.org'))
  await stranger.closed
  assert.equal(await ask(await club.join(id, bo), { type: 'message', message: 'Here I am' }), 'done')
})

test("a meeting's day is that of its own zone, however the zone is spelt", async (t) => {
  for (const [when, zone, isInvited] of [
    ['2099-03-14T20:00', 'America/New_York', true],
    ['2099-03-15T10:00', 'Australia/Sydney', false],
    ['2099-03-15T01:00', 'Asia/Calcutta', false],
    ['2099-03-15T01:00', 'Europe/Kiev', false],
    ['2099-03-15T01:00', 'Europe/Kyiv', false],
  ]) {
    const id = await schedule(t, { when, zone })
    const shown = await club.ok('GET', `/meetings/${id}`)
    assert.deepEqual([(await club.keys(id)).has(lea), shown.when, shown.zone], [isInvited, when, zone])
  }
})

test('a zone that browsers offer under a former name is found under its present one', async () => {
  const present = new Set((await sql`select name from pg_timezone_names`).map(({ name }) => name))
  const found = await sql`
    select zone, plenum.known_zone(zone) known from unnest(${Intl.supportedValuesOf('timeZone')}::text[]) zone`
  // A zone can be newer than this machine's PostgreSQL.
  assert.ok(found.filter(({ known }) => !present.has(known)).length <= 2)
  for (const former of ['Asia/Calcutta', 'Asia/Saigon', 'America/Buenos_Aires'])
    assert.ok(present.has((await sql`select plenum.known_zone(${former}) known`)[0].known), former)
  assert.equal((await sql`select plenum.known_zone('Europe/Nowhere') known`)[0].known, null)
})

test('links that are only mailed have no other way out, also after the choice is taken back', async (t) => {
  await club.ok('PUT', '/mail/only', { isOn: true })
  const id = await schedule(t)
  await mail(id)
  const path = `/meetings/${id}/invitations`
  const ways = async () => [
    ...[
      await club.call('GET', `${path}/links.csv`),
      await club.call('GET', `${path}/print`),
      await club.call('GET', `${path}/print?form=letters&member=${bo}`),
      await club.call('POST', `${path}/link`, { member: bo }),
      await club.call('GET', `/meetings/${id}/visit?to=desk`),
      await club.call('POST', '/backup'),
    ].map(({ status }) => status),
    (await club.run('links', String(id))).code,
  ]
  const closed = [403, 403, 403, 403, 403, 403, 1]
  assert.deepEqual(await ways(), closed)
  await club.ok('PUT', '/mail/only', { isOn: false })
  assert.deepEqual(await ways(), closed)
  await club.ok('POST', `${path}/link`, { member: lea })
  await club.ok('POST', `${path}/replace`, { member: bo })
  await club.ok('POST', `${path}/link`, { member: bo })
  await club.ok('PUT', '/mail', { ...smtp.settings, host: 'localhost' })

  const chair = await club.join(id, ada)
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await chair.next('message', ({ data }) => data.values?.deed === 'mailServer')
  assert.deepEqual(
    chair.frames.flatMap(({ data }) => data?.values?.deed ?? []),
    ['mailsOnly', 'mailed', 'mailsOnlyEnded', 'shown', 'replaced', 'shown', 'mailServer'],
  )
})
