import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { freePort } from '../../../demo/port.ts'
import { untilTurn } from '../../../src/association/mail/queue.ts'
import { Association, createEmptyDatabase, openAssociation } from '../../support/association.ts'
import { fetch } from '../../support/fetch.ts'
import { account, openMailServer, trustingMail } from '../../support/mail-server.ts'
import { startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Ruderverein "Süd"', language: 'de', zone: 'Europe/Berlin' })
const hostile = 'Cy\r\nBcc: x@example.org, <b>{n}</b>'
const [ada, bo, grete, cy, zoe] = await club.addMembers([
  { name: 'Ada Müller', email: 'ada@example.org' },
  { name: 'Bo Weiß', email: 'weiss@example.org' },
  { name: 'Grete Weiß', email: 'weiss@example.org' },
  { name: hostile, email: 'cy@example.org' },
  { name: 'Zoë Berg' },
])
const many = await club.addMembers(
  Array.from({ length: 30 }, (_, n) => ({ name: `Member ${n}`, email: `m${n}@example.org` })),
)

async function invite(members: number[], plan = {}) {
  const id = await club.schedule(members[0], { members, ...plan })
  const path = `/meetings/${id}/invitations`
  const list = () => club.ok('GET', path)
  return {
    ...{ id, path, list },
    send: async (whom: unknown = 'toInvite') => (await club.ok('POST', `${path}/mails`, { whom })).queued,
    of: async (member) => (await list()).invited.find((one) => one.id === member),
    waits: (count) =>
      until(`${count} mails wait`, async () => (await list()).counts.waiting === count, 30_000),
  }
}

const letTimePass = () => sql`update plenum.invitation set due_at = now() where due_at is not null`

for (const secure of [false, true])
  test(`each member with an address gets their own link, the agenda and a calendar file, by ${secure ? 'TLS' : 'STARTTLS'}`, async (t) => {
    const smtp = await openMailServer(t, { secure })
    await club.ok('PUT', '/mail', smtp.settings)
    const place = `Bootshaus; Saal 1, \\ ${'ö'.repeat(80)}`
    const meeting = await invite([ada, bo, grete, cy, zoe], { title: 'Versammlung', place })
    await sql`
      insert into plenum.item (meeting_id, id, position, label, kind, title, state) values
        (${meeting.id}, 1, 1, '1', 'report', ${'Kasse\nEND:VEVENT'}, 'planned'),
        (${meeting.id}, 2, 2, '2', 'motion', 'Entfällt', 'withdrawn')`
    assert.deepEqual(
      (await Promise.all([meeting.send(), meeting.send()])).sort((a, b) => a - b),
      [0, 4],
    )
    await meeting.waits(0)
    const keys = await club.keys(meeting.id)
    assert.deepEqual(
      smtp.received.map(({ to, link, isEncrypted }) => [to, link, isEncrypted]),
      [
        ['ada', ada],
        ['weiss', bo],
        ['weiss', grete],
        ['cy', cy],
      ].map(([box, id]) => [
        [`${box}@example.org`],
        `${club.origin}/join/${meeting.id}/${keys.get(id as number)}`,
        true,
      ]),
    )
    const [first, , third, last] = smtp.received
    assert.equal(third.subject, 'Einladung für Grete Weiß: Versammlung')
    assert.match(first.text, /Samstag, 14\. März 2099 um 19:00 Uhr\n.*Tagesordnung\n1\. Kasse/s)
    assert.doesNotMatch(first.text, /Entfällt/)
    // Only the button that joins is called so, and that is on the link's page.
    assert.ok(first.text.includes(`Ihre Einladung öffnen\n${first.link}`))
    assert.doesNotMatch(first.text, /Teilnehmen/)
    assert.deepEqual(last.headers, first.headers)
    assert.ok(last.text.includes('<b>{n}</b>'))
    assert.ok(first.calendar.split('\r\n').every((line) => Buffer.byteLength(line) <= 75))
    const event = first.calendar.replaceAll('\r\n ', '').split('\r\n')
    assert.ok(event.includes('DTSTART:20990314T180000Z'))
    assert.ok(event.includes(`LOCATION:Bootshaus\\; Saal 1\\, \\\\ ${'ö'.repeat(80)}`))
    assert.equal(event.filter((line) => line === 'END:VEVENT').length, 1)
    assert.ok(!event.join().includes(keys.get(ada) ?? ''))
    assert.equal(smtp.logins, 1)
    const { sent, unmailed, toInvite } = (await meeting.list()).counts
    assert.deepEqual([sent, unmailed, toInvite], [4, 1, 0])

    await fetch(first.link, { method: 'POST', redirect: 'manual' })
    assert.equal(await meeting.send('toRemind'), 3)
    await meeting.waits(0)
    assert.deepEqual(
      smtp.received.slice(4).map(({ link }) => link),
      smtp.received.slice(1, 4).map(({ link }) => link),
    )
    assert.equal(smtp.received[4].subject, 'Erinnerung für Bo Weiß: Versammlung')
  })

test('a refusal with 4xx is tried again later, and one with 5xx is shown until the address is mended', async (t) => {
  const smtp = await openMailServer(t)
  smtp.refusals.set('m0@example.org', 450).set('m1@example.org', 550)
  await club.ok('PUT', '/mail', smtp.settings)
  const meeting = await invite(many.slice(0, 3))
  await meeting.send()
  await meeting.waits(1)
  const states = async () =>
    (await meeting.list()).invited.map(({ progress, refusal }) => [progress, refusal])
  assert.deepEqual(await states(), [
    ['refused', '550 No such <b>user</b>'],
    ['waiting', '450 Try later'],
    ['sent', null],
  ])
  assert.equal(
    (await sql`select from plenum.invitation where due_at > now() + interval '30 s' and tries = 1`).length,
    1,
  )
  smtp.refusals.clear()
  await letTimePass()
  await meeting.waits(0)
  assert.equal((await meeting.of(many[1])).progress, 'refused')
  await sql`update plenum.member set email = 'mended@example.org' where member_id = ${many[1]}`
  assert.equal(await meeting.send(), 1)
  await meeting.waits(0)
  assert.deepEqual(
    smtp.received.map(({ to }) => String(to)),
    ['m2@example.org', 'm0@example.org', 'mended@example.org'],
  )
})

test('a wrong password holds all mails back after one try, and they go once it is mended', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', { ...smtp.settings, password: 'wrong-staple' })
  const meeting = await invite(many.slice(0, 3))
  await meeting.send()
  await until('the trouble is shown', async () => (await meeting.list()).server.trouble !== null)
  const { server, counts } = await meeting.list()
  assert.deepEqual(
    [server.trouble, counts.waiting, smtp.logins],
    [{ kind: 'password', answer: '535 5.7.8' }, 3, 1],
  )
  await club.ok('PUT', '/mail', smtp.settings)
  await meeting.waits(0)
  assert.equal(smtp.received.length, 3)
})

const endPause = () => sql`update plenum.mail_server set next_at = now()`

async function troubleIn(meeting, kind) {
  await until(`the trouble is ${kind}`, async () => (await meeting.list()).server.trouble?.kind === kind)
  return await meeting.list()
}

test('a daily limit, or a refusal to relay, holds all mails back and blames no member', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  const meeting = await invite(many.slice(10, 13))
  smtp.answer = '550 5.4.5 Daily user sending limit exceeded'
  await meeting.send()
  const { counts, server } = await troubleIn(meeting, 'limit')
  assert.deepEqual([counts.waiting, counts.refused, server.trouble.answer], [3, 0, smtp.answer])
  for (const n of [10, 11, 12]) smtp.refusals.set(`m${n}@example.org`, '554 5.7.1 Relay access denied')
  await endPause()
  assert.equal((await troubleIn(meeting, 'relay')).counts.waiting, 3)
  smtp.refusals.clear()
  smtp.answer = null
  await endPause()
  await meeting.waits(0)
  assert.equal(smtp.received.length, 3)
  await until(
    'each connection has said QUIT',
    () => smtp.commands.filter((line) => line === 'QUIT').length === 3,
  )
})

test('a refusal that names no cause is that of one member if the other mails are taken', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  smtp.refusals.set('m10@example.org', '554 5.7.1 Access denied')
  const meeting = await invite(many.slice(10, 13))
  await meeting.send()
  assert.equal((await troubleIn(meeting, 'blocked')).counts.waiting, 3)
  await endPause()
  await meeting.waits(0)
  const { counts, server } = await meeting.list()
  assert.deepEqual([counts.sent, counts.refused, server.trouble], [2, 1, null])
})

test('a mail that is never confirmed goes twice, and one that is always put off is given up', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  const meeting = await invite([ada])
  smtp.stallsAt = 1
  await meeting.send()
  await smtp.has(1)
  smtp.stallsAt = 2
  smtp.hangUp()
  await troubleIn(meeting, 'unconfirmed')
  await endPause()
  await smtp.has(2)
  smtp.hangUp()
  await meeting.waits(0)
  assert.equal((await meeting.of(ada)).progress, 'unconfirmed')

  smtp.refusals.set('ada@example.org', 450)
  await meeting.send()
  await sql`update plenum.invitation set tries = 99 where meeting_id = ${meeting.id}`
  await endPause()
  await meeting.waits(0)
  assert.deepEqual([(await meeting.of(ada)).progress, smtp.received.length], ['refused', 2])
})

test('a domain with an umlaut goes as punycode', async (t) => {
  const smtp = await openMailServer(t, { hideSMTPUTF8: true })
  await club.ok('PUT', '/mail', smtp.settings)
  assert.deepEqual(await club.ok('POST', '/mail/test', { to: 'bo@bücher.example.org' }), { trouble: null })
  assert.ok(smtp.commands.includes('RCPT TO:<bo@xn--bcher-kva.example.org>'), smtp.commands.join())
})

test('the test names what is wrong with the settings', async (t) => {
  const [starttls, tls, stranger, plain] = await Promise.all(
    [
      {},
      { secure: true },
      { isTrusted: false },
      { disabledCommands: ['STARTTLS'], allowInsecureAuth: true },
    ].map((one) => openMailServer(t, one)),
  )
  for (const [settings, kind] of [
    [{ ...starttls.settings, security: 'tls' }, 'wantsStarttls'],
    [{ ...tls.settings, security: 'starttls' }, 'wantsTls'],
    [stranger.settings, 'certificate'],
    [plain.settings, 'noTls'],
    [{ ...tls.settings, password: 'wrong-staple' }, 'password'],
    [{ ...tls.settings, password: '' }, 'login'],
    [{ ...tls.settings, sender: 'other@example.org', username: account.sender }, 'sender'],
    [{ ...tls.settings, port: await freePort() }, 'connection'],
    [tls.settings, undefined],
  ] as const) {
    await club.ok('PUT', '/mail', settings)
    assert.equal((await club.ok('POST', '/mail/test', { to: 'me@example.org' })).trouble?.kind, kind)
  }
  assert.deepEqual(
    [tls.received.map(({ to }) => to), stranger.logins, plain.logins],
    [[['me@example.org']], 0, 0],
  )
})

test('the password is not sent back, logged, sent in clear, or given to another server', async (t) => {
  const { settings } = await openMailServer(t)
  await club.ok('PUT', '/mail', settings)
  const kept = { ...settings, password: null }
  for (const [change, error] of [
    [{ host: 'localhost' }, 'passwordAgain'],
    [{ security: 'none' }, 'passwordInClear'],
    [{ sender: 'a@example.org, b@example.org' }, 'invalid'],
    [{ perHour: 0 }, 'invalid'],
    [{ perHour: 100 }, undefined],
  ] as const)
    assert.equal((await club.call('PUT', '/mail', { ...kept, ...change })).json.error, error)
  assert.deepEqual(await club.ok('POST', '/mail/test', { to: account.sender }), { trouble: null })
  const seen = JSON.stringify([await club.ok('GET', '/mail'), club.plenum.stderr, club.plenum.stdout])
  assert.match(seen, /"hasPassword":true.*mailServerFailed/)
  assert.doesNotMatch(seen, /correct-horse|wrong-staple|@example\.org.*@example\.org/)
})

test('mails that wait can be stopped, and none goes with a link that was replaced', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', { ...smtp.settings, perHour: 1 })
  const meeting = await invite(many.slice(3, 7))
  await meeting.send()
  await meeting.waits(3)
  await club.ok('POST', `${meeting.path}/replace`, { member: many[4] })
  await meeting.waits(2)
  await club.ok('DELETE', `${meeting.path}/mails`)
  await club.ok('PUT', '/mail', smtp.settings)
  await meeting.send({ member: many[4] })
  await meeting.waits(0)
  const keys = await club.keys(meeting.id)
  assert.deepEqual(
    smtp.received.map(({ link }) => link.slice(-54)),
    [keys.get(many[3]), keys.get(many[4])],
  )
})

test('a mail that was stopped while a node died with it can be sent again', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  const meeting = await invite([ada])
  await sql`
    insert into plenum.invitation (key_id, meeting_id, member_id, claim, due_at)
    select id, meeting_id, member_id, gen_random_uuid(), 'infinity' from membership_membermeetingkey
    where meeting_id = ${meeting.id}`
  await club.ok('DELETE', `${meeting.path}/mails`)
  assert.equal(await meeting.send(), 1)
  await meeting.waits(0)
  assert.equal(smtp.received.length, 1)
})

test('two nodes share the queue and its rate', async (t) => {
  const smtp = await openMailServer(t)
  const other = await startPlenum({
    database: club.db.url,
    origin: club.origin,
    poll: 0.2,
    env: trustingMail,
    ready: false,
  })
  t.after(() => other.kill())
  await other.logged(({ event }) => event === 'organiseServing', 30_000)
  await club.ok('PUT', '/mail', { ...smtp.settings, perHour: 36_000 })
  // Whichever node takes the first mail is stuck with it, so the other has to send the rest.
  smtp.stallsAt = 1
  const meeting = await invite(many)
  const before = Date.now()
  await meeting.send()
  await meeting.waits(1)
  assert.equal(new Set(smtp.received.map(({ link }) => link)).size, 30)
  assert.equal(smtp.received.length, 30)
  assert.ok(smtp.received[29].at - before >= 29 * 100 - 5)
  await club.ok('DELETE', `${meeting.path}/mails`)
})

test('a kill in the middle loses no mail, and repeats only the one in flight', async (t) => {
  const smtp = await openMailServer(t)
  smtp.stallsAt = 10
  await club.ok('PUT', '/mail', smtp.settings)
  const meeting = await invite(many)
  await meeting.send()
  await smtp.has(10)
  await club.plenum.kill()
  await club.start()
  await smtp.has(30)
  await letTimePass()
  await meeting.waits(0)
  const keys = [...(await club.keys(meeting.id)).values()]
  assert.deepEqual(
    smtp.received.map(({ link }) => link.slice(-54)).sort(),
    [...keys, smtp.received[9].link.slice(-54)].sort(),
  )
})

test('a downloaded backup has no password, and after its restore mails wait until it is typed again', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  const meeting = await invite([ada])
  const headers = { origin: club.origin, cookie: club.cookie }
  const answer = await fetch(`${club.origin}/organise/api/backup`, { method: 'POST', headers })
  const bytes = Buffer.from(await answer.arrayBuffer())
  const text = gunzipSync(bytes).toString()
  const [{ secret }] = await sql`select encode(secret, 'hex') secret from plenum.cluster`
  assert.deepEqual(
    [account.sender, account.password, secret].map((part) => text.includes(part)),
    [true, false, false],
  )

  const folder = await mkdtemp(join(tmpdir(), 'plenum-download-'))
  const restored = new Association(await createEmptyDatabase(), `http://127.0.0.1:${await freePort()}`, '')
  t.after(async () => {
    await restored.plenum?.kill()
    await Promise.all([restored.db.drop(), rm(folder, { recursive: true })])
  })
  await writeFile(join(folder, 'backup'), bytes)
  assert.equal((await restored.run('restore', join(folder, 'backup'), '-real')).code, 0)
  await restored.db.sql`update plenum.invitation set due_at = null`
  Object.assign(restored, { env: trustingMail, cookie: club.cookie })
  await restored.start()
  const { server } = await restored.ok('GET', '/mail')
  assert.deepEqual([server.hasPassword, server.trouble.kind], [false, 'restored'])
  await restored.ok('POST', `${meeting.path}/mails`, { whom: 'toInvite' })
  assert.ok((await untilTurn(restored.db.sql))!.ms > 365 * 86_400_000)
  for (const refused of [
    await restored.call('PUT', '/mail', { ...smtp.settings, password: null }),
    await restored.call('POST', '/mail/test', { to: account.sender }),
  ])
    assert.equal(refused.json.error, 'passwordRestored')
  await restored.ok('PUT', '/mail', smtp.settings)
  await until(
    'the mail has gone',
    async () => (await restored.ok('GET', meeting.path)).counts.sent === 1,
    30_000,
  )
})
