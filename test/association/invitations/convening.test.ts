import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { fetch } from '../../support/fetch.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Ruderverein Süd', language: 'de', zone: 'Europe/Berlin' })
const [ada, bo, cy, dan, eve] = await club.addMembers([
  { name: 'Ada Müller', email: 'ada@example.org' },
  { name: 'Bo Weiß', email: 'bo@example.org' },
  { name: 'Cy <b>Holm</b>', street: '<i>Am Anger</i> 1', postcode: '12345', town: 'Au' },
  { name: 'Dan Berg' },
  { name: 'Eve Roth' },
])

async function convene(t, rules = {}) {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  const id = await club.schedule(ada, { place: 'Bootshaus' })
  await sql`update plenum.assembly set rules = rules || ${sql.json(rules)} where meeting_id = ${id}`
  const path = `/meetings/${id}/invitations`
  const list = () => club.ok('GET', path)
  return {
    ...{ id, path, list, smtp },
    send: async (whom: unknown = 'toInvite') => {
      const before = smtp.received.length
      await club.ok('POST', `${path}/mails`, { whom })
      await until('no mail waits', async () => (await list()).counts.waiting === 0, 30_000)
      return smtp.received.slice(before)
    },
    change: async (plan) => {
      await club.ok('PUT', `/meetings/${id}`, {
        ...(await club.ok('GET', `/meetings/${id}`)),
        chairs: [ada],
        ...plan,
      })
    },
  }
}

test('who was invited when and how is kept, and held against the period of notice', async (t) => {
  const { id, path, list, smtp, send, change } = await convene(t, { noticeDays: 14 })
  smtp.refusals.set('bo@example.org', 550)
  await send()
  await club.ok('GET', `${path}/print?form=letters&member=${cy}`)
  await club.ok('POST', `${path}/link`, { member: dan })
  // In Berlin the first is the last day, and the second is the day after.
  await sql`
    update plenum.delivery set sent_at = case way when 'link' then timestamptz '2099-02-28 23:00Z' else '2099-02-28 22:59Z' end
    where meeting_id = ${id}`
  await club.ok('POST', `${path}/replace`, { member: ada })
  await club.ok('POST', `${path}/link`, { member: ada })
  const { convening, invited } = await list()
  const once = (way, day) => ({ way, members: 1, first: day, last: day })
  assert.deepEqual(convening, {
    ...{ day: '2099-03-14', today: convening.today, noticeDays: 14, lastDay: '2099-02-28', members: 5 },
    ways: [once('letter', '2099-02-28'), once('mail', '2099-02-28'), once('link', '2099-03-01')],
    ...{ unreached: 2, unreachedNames: ['Bo Weiß', 'Eve Roth'], late: 1, outdated: 0 },
  })
  const deliveriesOf = (member) =>
    invited
      .find((one) => one.id === member)
      .deliveries.map(({ at, way, address }) => [Date.parse(at), way, address])
  assert.deepEqual([ada, bo, eve].map(deliveriesOf), [
    [[Date.parse('2099-02-28T22:59Z'), 'mail', 'ada@example.org']],
    [],
    [],
  ])

  const standing = async () => list().then(({ convening: { late, outdated } }) => [late, outdated])
  await change({ when: '2099-03-14T20:00' })
  assert.deepEqual(await standing(), [1, 3])
  await change({ when: '2099-04-14T19:00' })
  assert.deepEqual(await standing(), [3, 3])
  await club.ok('GET', `${path}/print?form=letters&member=${cy}`)
  assert.deepEqual(await standing(), [2, 2])
})

const wording = {
  opening: 'Liebe Mitglieder, {name} <script>x</script>\n.\nBcc: x@example.org',
  closing: 'Es gibt Suppe & Brot.',
  signature: 'Ute Lang\nVorsitzende',
}
const motion = {
  title: 'Änderung der Satzung',
  text: '§ 9 lautet:\n„Der Vorstand <hat> fünf Mitglieder.“',
  kind: 'motion',
}
const proxies = { mandates: { allowed: true, perHolder: 3, until: 'opening', presence: 'suspends' } }
const eventOf = ({ calendar }) =>
  Object.fromEntries(
    calendar
      .replaceAll('\r\n ', '')
      .split('\r\n')
      .map((line) => line.split(/:(.*)/)),
  )

const command = async (member, frame) => assert.equal(await ask(member, frame), 'done')

test('the invitation has the convener’s words, the motions, the papers and how to give a proxy, as its preview shows', async (t) => {
  const { id, path, list, send } = await convene(t, { motionDays: 7, ...proxies })
  const chair = await club.join(id, ada)
  await command(chair, { type: 'items', items: [motion], wording })
  const pdf = '%PDF-1.4 Haushalt'
  await club.ok('POST', `/meetings/${id}/papers?name=Haushalt.pdf`, Buffer.from(pdf))
  const preview = await club.ok('GET', `${path}/preview/mail`)
  const sample = await club.call('GET', `${path}/preview/letter`)
  const keys = await club.keys(id)
  assert.ok([...keys.values()].every((key) => !(preview.text + sample.text).includes(key)))
  assert.equal((await list()).convening.unreached, 5)

  const [mail] = await send()
  assert.deepEqual(
    [mail.subject, mail.text, mail.paper],
    [preview.subject, preview.text.replaceAll('XXXXXXXX', keys.get(ada)), pdf],
  )
  assert.ok(mail.text.startsWith(`${wording.opening}\n\n`) && !mail.headers.includes('bcc'))
  assert.ok(mail.text.endsWith(`${wording.closing}\n\n${wording.signature}\n`))
  for (const part of [
    /^ +„Der Vorstand <hat> fünf/m,
    /bis zum 7\. März 2099/,
    /mehr als 3 Vollmachten.*\n.*\nhttp\S+#proxy$/m,
    /ohne Handy/,
    new RegExp(`^Kurzanleitung zur Teilnahme\nhttp\\S+/meeting/${id}/member-guide$`, 'm'),
  ])
    assert.match(mail.text, part)
  const [paper, form] = await Promise.all(
    [/^http\S+\/papers\/\d+$/m, /^http\S+\/proxy$/m].map(async (link) =>
      (await fetch(link.exec(mail.text)?.[0] ?? '')).text(),
    ),
  )
  assert.equal(paper, pdf)
  assert.ok(form.includes('Ada Müller') && !form.includes(keys.get(ada) ?? ''))

  const { text: letter } = await club.call('GET', `${path}/print?form=letters&withForm=true&member=${cy}`)
  assert.doesNotMatch(letter, /<script>x|<b>Holm|<i>|<hat>/)
  const read = letter.replace(/<[^>]*>/g, '').replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))
  for (const part of [
    ...Object.values(wording),
    motion.text,
    'Cy <b>Holm</b><i>Am Anger</i> 112345 Au',
    'Haushalt.pdf',
    'Ich bevollmächtige',
    `/meeting/${id}/member-guide`,
  ])
    assert.ok(read.includes(part), part)

  for (const [field, max] of Object.entries({ opening: 5000, closing: 5000, signature: 500 })) {
    const long = { ...wording, [field]: 'x'.repeat(max + 1) }
    assert.deepEqual((await club.call('PUT', `${path}/wording`, long)).json.values, { field })
    assert.match(await ask(chair, { type: 'items', items: [motion], wording: long }), new RegExp(String(max)))
  }
  assert.deepEqual((await list()).wording, wording)
  const copy = await club.schedule(ada, { copyOf: id })
  assert.deepEqual((await club.ok('GET', `/meetings/${copy}/invitations`)).wording, {
    opening: '',
    closing: '',
    signature: wording.signature,
  })
})

test('who is too young to vote is promised no vote and offered no proxy', async (t) => {
  await sql`update plenum.member set born_on = '2090-01-01' where member_id = ${bo}`
  t.after(() => sql`update plenum.member set born_on = null`)
  const { path, send } = await convene(t, { votingAge: 16, ...proxies })
  const [, { text, link }] = await send()
  const letter = await club.call('GET', `${path}/print?form=letters&withForm=true&member=${bo}`)
  for (const one of [text, letter.text]) {
    assert.match(one, /kein Stimmrecht/)
    assert.doesNotMatch(one, /stimmen|Ihre Stimme|Vollmacht|member-guide/)
  }
  assert.equal((await fetch(`${link}/proxy`)).status, 404)
})

test('links that only this computer can open are not mailed for whoever does not insist', async (t) => {
  const { path, list } = await convene(t)
  const { json } = await club.call('POST', `${path}/mails`, { whom: 'toInvite', insists: false })
  assert.deepEqual([json.error, (await list()).counts.toInvite], ['onlyHere', 2])
})

test('a change is mailed to all who were invited, with a calendar file that replaces the first', async (t) => {
  const { id, path, list, send, change } = await convene(t)
  const [first] = await send()
  await club.ok('GET', `${path}/print?form=letters&member=${cy}`)
  await fetch(first.link, { method: 'POST', redirect: 'manual' })
  const due = async () => list().then(({ counts }) => [counts.outdated, counts.toUpdate])
  await change({ place: 'Anderswo' })
  await change({ place: 'Bootshaus' })
  assert.deepEqual(await due(), [0, 0])

  await change({ when: '2099-03-21T18:00', place: 'Rathaus' })
  await sql`update plenum.details set association = 'RV Süd' where meeting_id = ${id}`
  assert.deepEqual(await due(), [3, 2])
  const moved = await send('toUpdate')
  assert.deepEqual(
    moved.map(({ subject }) => subject),
    ['Änderung für Ada Müller: Annual meeting', 'Änderung für Bo Weiß: Annual meeting'],
  )
  assert.match(moved[0].text, /geändert: der Termin und der Ort\./)
  assert.deepEqual([await due(), await send('toUpdate')], [[1, 0], []])
  const { text } = await club.call('GET', `${path}/print?form=letters&group=outdated`)
  assert.match(text, /Holm.*geändert: der Termin und der Ort\./s)
  assert.deepEqual(await due(), [0, 0])

  await command(await club.join(id, ada), { type: 'items', items: [motion] })
  const [added] = await send('toUpdate')
  assert.match(added.text, /geändert: die Tagesordnung\./)
  const { UID } = eventOf(first)
  assert.deepEqual(
    [first, moved[0], added].map(eventOf).map((event) => [event.UID, event.SEQUENCE, event.DTSTART]),
    [
      [UID, '0', '20990314T180000Z'],
      [UID, '1', '20990321T170000Z'],
      [UID, '2', '20990321T170000Z'],
    ],
  )
})

test('the minutes are mailed to each member once, also across a restart, and to no guest', async (t) => {
  const { id, path, list, smtp, send } = await convene(t)
  await club.ok('POST', `/meetings/${id}/guests`, { name: 'Gus Gast', email: 'gus@example.org' })
  assert.equal((await club.call('POST', `${path}/mails`, { whom: 'toReport' })).json.error, 'noMinutes')
  const chair = await club.join(id, ada)
  await command(chair, { type: 'open' })
  await command(chair, { type: 'finish' })
  await until('there are minutes', async () => (await club.ok('GET', `/meetings/${id}`)).hasMinutes)
  await club.ok('PUT', '/mail', { ...smtp.settings, perHour: 1 })
  await club.ok('POST', `${path}/mails`, { whom: 'toReport' })
  await until('one is sent', async () => (await list()).counts.reported === 1)
  await club.plenum.kill()
  await club.start()
  assert.deepEqual(await club.ok('POST', `${path}/mails`, { whom: 'toReport' }), { queued: 0 })
  await club.ok('PUT', '/mail', smtp.settings)
  await send('toReport')
  assert.deepEqual(await send('toReport'), [])
  assert.deepEqual(
    smtp.received.map(({ subject, calendar }) => [subject, calendar]),
    ['Ada Müller', 'Bo Weiß'].map((name) => [`Protokoll für ${name}: Annual meeting`, '']),
  )
  const { counts, convening } = await list()
  assert.deepEqual([counts.reported, counts.unreported, convening.ways], [2, 3, []])
  const [link = ''] = /^http\S+$/m.exec(smtp.received[1].text) ?? []
  assert.equal(link, `${club.origin}/meeting/${id}/${(await club.keys(id)).get(bo)}/minutes?form=short`)
  assert.match(await (await fetch(link)).text(), /Ada Müller/)

  // A member who has lost that mail gets it again, but no invitation.
  assert.equal((await club.call('POST', `${path}/mails`, { whom: { member: bo } })).json.error, 'over')
  assert.deepEqual(await club.ok('POST', `${path}/mails`, { whom: { member: bo, isMinutes: true } }), {
    queued: 1,
  })
  assert.equal((await smtp.has(3))[2].text, smtp.received[1].text)
})
