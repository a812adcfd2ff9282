import assert from 'node:assert/strict'
import { test } from 'node:test'
import { giveKeys } from '../../src/association/roll.ts'
import { parseRules } from '../../src/meeting/assembly/rules.ts'
import { ask, houseRules, toldOf } from '../support/assembly.ts'
import { somePlan } from '../support/association.ts'
import { usualRules } from '../../src/meeting/voting/usual-rules.ts'
import { sharedAssociation } from '../support/shared-association.ts'

const club = await sharedAssociation()
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'Europe/Berlin' })
const [ada, bo, eva, twin, gone, leaving] = await club.addMembers([
  { name: 'Ada Müller', number: '007', email: 'ada@example.org' },
  { name: 'Bo Ek', number: '8' },
  { name: 'Eva Lund', number: '9' },
  { name: 'Eva Lund', number: '10' },
  { name: 'Gus Gone', entitled: false },
  { name: 'Lea Leaving', leftOn: '2098-12-31' },
])
const invitedTo = async (meeting) => [...(await club.keys(meeting)).keys()]
const refusal = async (method, path, body?) => {
  const { json } = await club.call(method, path, body)
  return json.error === 'invalid' ? json.values.field : json.error
}
const pdf = Buffer.from(`%PDF-1.7\n${'0123456789'.repeat(60_000)}%%EOF`)

test('the usual rules are complete and valid', () => assert.deepEqual(parseRules(usualRules), usualRules))

test('a new meeting is an assembly with its details, for those who are entitled on its day', async () => {
  const id = await club.schedule(ada, { place: 'Boathouse', call: 'https://example.org/call' })
  assert.deepEqual(await invitedTo(id), [ada, bo, eva, twin])
  const [{ dateandtime }] = await sql`select dateandtime from membership_meeting where id = ${id}`
  assert.equal(dateandtime.toISOString(), '2099-03-14T18:00:00.000Z')
  const [chair, member] = [await club.join(id, ada), await club.join(id, bo)]
  assert.deepEqual(await toldOf(member, 'details'), {
    association: 'Rowing Club',
    kind: '',
    place: 'Boathouse',
    timezone: 'Europe/Berlin',
    call: 'https://example.org/call',
    begins: dateandtime.getTime(),
  })
  assert.notEqual(await ask(member, { type: 'open' }), 'done')
  assert.equal(await ask(chair, { type: 'rules', rules: houseRules }), 'done')
  assert.ok(!JSON.stringify([chair.frames, member.frames]).includes('ada@example.org'))
  await club.ok('PUT', `/meetings/${id}`, {
    ...somePlan,
    chairs: [bo],
    when: '2098-06-01T10:00',
    place: 'Town hall',
  })
  await toldOf(member, 'details', ({ place }) => place === 'Town hall')
  assert.deepEqual(await invitedTo(id), [ada, bo, eva, twin, leaving])
  const { when, chairs } = await club.ok('GET', `/meetings/${id}`)
  assert.deepEqual([when, chairs], ['2098-06-01T10:00', [{ id: bo, name: 'Bo Ek', number: '8' }]])
})

test('members who come later get a key, those who leave lose it until the opening, and other keys stay', async () => {
  const [all, some, open] = [
    await club.schedule(ada),
    await club.schedule(ada, { members: [bo, gone] }),
    await club.schedule(ada),
  ]
  const before = await club.keys(all)
  const [late] = await club.addMembers([{ name: 'Lars Late' }])
  assert.deepEqual(await invitedTo(all), [ada, bo, eva, twin, late])
  assert.deepEqual(await invitedTo(some), [ada, bo])
  assert.equal(await ask(await club.join(open, ada), { type: 'open' }), 'done')
  await sql.begin(async (tx) => {
    await tx`update plenum.member set entitled = false where member_id = ${late}`
    await giveKeys(tx)
  })
  assert.deepEqual(await club.keys(all), before)
  assert.ok((await invitedTo(open)).includes(late))
  assert.equal(
    await refusal('PUT', `/meetings/${open}`, { ...somePlan, chairs: [ada], title: 'Other' }),
    'opened',
  )
  await club.ok('PUT', `/meetings/${open}`, { ...somePlan, chairs: [ada, bo] })
})

test('a plan that cannot be is refused with its cause, and leaves nothing', async () => {
  const count = async () => (await club.ok('GET', '/meetings')).length
  const before = await count()
  for (const [plan, cause] of [
    [{ title: ' \n' }, 'title'],
    [{ title: 'x'.repeat(101) }, 'title'],
    [{ when: '2099-02-30T19:00' }, 'when'],
    [{ when: '2027-03-28T02:30' }, 'noSuchTime'],
    [{ zone: 'Europe/Nowhere' }, 'zone'],
    [{ call: 'javascript:alert(1)' }, 'call'],
    [{ chairs: [] }, 'chairs'],
    [{ chairs: [gone] }, 'chairWithoutVote'],
    [{ chairs: [99_999] }, 'chairWithoutVote'],
    [{ copyOf: 99_999 }, 'noMeeting'],
  ] as const)
    assert.equal(await refusal('POST', '/meetings', { ...somePlan, chairs: [ada], ...plan }), cause)
  assert.equal(await count(), before)
  assert.equal(await refusal('GET', `/meetings/${'9'.repeat(30)}`), 'noMeeting')
})

test("a copy takes rules and agenda, without what belonged to that meeting's day", async () => {
  const old = await club.schedule(ada)
  const [chair, member] = [await club.join(old, ada), await club.join(old, bo)]
  for (const command of [
    { type: 'rules', rules: { ...houseRules, call: 2 } },
    { type: 'item', title: 'Dropped' },
    { type: 'item', title: 'Fees', kind: 'motion', text: 'The fee is 120.', notes: 'private' },
    { type: 'amend', item: 2, original: 'The fee is 120.', text: 'The fee is 110.' },
    { type: 'item', title: 'Board', kind: 'election' },
    { type: 'item', item: 1, state: 'withdrawn' },
  ])
    assert.equal(await ask(chair, command), 'done', JSON.stringify(command))
  assert.equal(await ask(member, { type: 'propose', title: 'Mine' }), 'done')
  const id = await club.schedule(ada, { copyOf: old })
  const { items } = await toldOf(await club.join(id, ada), 'agenda')
  assert.deepEqual(
    items.map(({ label, kind, title, text, state }) => [label, kind, title, text, state]),
    [
      ['1', 'motion', 'Fees', 'The fee is 120.', 'planned'],
      ['2', 'election', 'Board', '', 'planned'],
    ],
  )
  assert.equal((await sql`select from plenum.item where meeting_id = ${id} and notes <> ''`).length, 0)
  assert.deepEqual(JSON.parse((await club.run('rules', String(id))).stdout), houseRules)
})

test('rules and a copied agenda wait until a chair has looked at them, and rules can be taken alone', async () => {
  const unseen = async (id) => (await club.ok('GET', `/meetings/${id}`)).unseen
  const old = await club.schedule(ada)
  const chair = await club.join(old, ada)
  for (const command of [
    { type: 'rules', rules: houseRules },
    { type: 'item', title: 'Fees' },
  ])
    assert.equal(await ask(chair, command), 'done')
  const [copy, fresh] = [
    await club.schedule(ada, { copyOf: old }),
    await club.schedule(ada, { rulesOf: old }),
  ]
  assert.deepEqual(await Promise.all([old, copy, fresh].map(unseen)), [[], ['rules', 'agenda'], ['rules']])
  assert.deepEqual(JSON.parse((await club.run('rules', String(fresh))).stdout), houseRules)
  assert.equal(await ask(await club.join(copy, ada), { type: 'details', seen: 'agenda' }), 'done')
  assert.deepEqual(await unseen(copy), ['rules'])
  await club.run('rules', String(copy), 'de')
  const { secretVotes, majorities } = JSON.parse((await club.run('rules', String(copy))).stdout)
  assert.deepEqual([await unseen(copy), secretVotes, majorities.statutes.need], [[], true, [3, 4]])
})

test("a paper reaches its meeting's members, whole, and nobody else", async () => {
  const [id, other] = [await club.schedule(ada), await club.schedule(ada)]
  const chair = await club.join(id, ada)
  await ask(chair, { type: 'item', title: 'Accounts' })
  const name = 'Jahresbericht "Ä"\r\nSet-Cookie: x=1/../.exe'
  const { id: paper } = await club.ok(
    'POST',
    `/meetings/${id}/papers?item=1&name=${encodeURIComponent(name)}`,
    pdf,
  )
  const { papers } = await toldOf(chair, 'details', (details) => 'papers' in details)
  assert.deepEqual(papers, [{ id: paper, item: 1, name: 'Jahresbericht "Ä" Set-Cookie: x=1/../.exe' }])
  const [key, foreign] = [(await club.keys(id)).get(bo), (await club.keys(other)).get(bo)]
  const get = (meeting, key) => club.request('GET', `/meeting/${meeting}/${key}/papers/${paper}`, {})
  const { text, headers } = await get(id, key)
  assert.equal(text, pdf.toString())
  assert.equal(headers.get('set-cookie'), null)
  assert.match(headers.get('content-disposition') ?? '', /^attachment; filename=[^/]*\.pdf"?$/)
  assert.deepEqual([(await get(id, foreign)).status, (await get(other, foreign)).status], [404, 404])

  assert.equal(await ask(chair, { type: 'removeitem', item: 1 }), 'done')
  await toldOf(chair, 'details', (details) => details.papers?.[0]?.item === null)
  await club.ok('DELETE', `/meetings/${id}/papers/${paper}`)
  assert.equal((await get(id, key)).status, 404)
})

test('a paper that is no PDF, too large, one too many or for no item is refused', async () => {
  const id = await club.schedule(ada)
  const path = `/meetings/${id}/papers?name=a.pdf`
  assert.equal(await refusal('POST', path, Buffer.from('<script>')), 'notPdf')
  assert.equal(await refusal('POST', path, Buffer.alloc(20 * 1024 * 1024 + 1, '%PDF-')), 'tooLarge')
  assert.equal(await refusal('POST', `${path}&item=4`, pdf), 'noItem')
  await sql`insert into plenum.attachment (meeting_id, name, bytes, sha256) select ${id}, 'a', 0, '' from generate_series(1, 50)`
  assert.equal(await refusal('POST', path, pdf), 'tooManyPapers')
})

test("the way to the desk is a chair's link only, and is logged", async () => {
  const id = await club.schedule(ada)
  const earlier = await club.ok('GET', '/log')
  const { headers } = await club.call('GET', `/meetings/${id}/visit?to=desk`)
  assert.equal(headers.get('location'), `${club.origin}/meeting/${id}/${(await club.keys(id)).get(ada)}`)
  assert.equal(await refusal('GET', `/meetings/${id}/visit?to=desk&chair=${bo}`), 'noChair')
  const [{ action, member, organiser }, ...others] = await club.ok('GET', '/log')
  assert.deepEqual([action, member, organiser, others], ['shown', 'Ada Müller', 'Organiser', earlier])
})

test('schedule takes the chair by number or name, and prints the id last', async () => {
  for (const [given, chair] of [
    [['10'], twin],
    [['ada', 'muller'], ada],
  ] as const) {
    const { stdout, stderr } = await club.run('schedule', 'Spring', '2099-03-14T19:00', ...given)
    assert.match(stdout, /^\d+$/, stderr)
    const { title, when, zone, chairs, invited } = await club.ok('GET', `/meetings/${Number(stdout)}`)
    assert.deepEqual(
      [title, when, zone, chairs[0].id, invited],
      ['Spring', '2099-03-14T19:00', 'Europe/Berlin', chair, 4],
    )
  }
  for (const [when, chair, status, words] of [
    ['2099-03-14T19:00', 'Eva Lund', 1, /several .*number "9".*number "10"/],
    ['2099-03-14T19:00', 'Gus Gone', 1, /who is invited/],
    ['14.3.2099', 'Bo Ek', 2, /no such time/],
  ] as const) {
    const { code, stderr } = await club.run('schedule', 'Spring', when, chair)
    assert.equal(code, status)
    assert.match(stderr, words)
  }
})

test('an organiser adds and removes another, but not themselves', async () => {
  const { link } = await club.ok('POST', '/organisers', { name: 'Kim' })
  const cookie = await club.signIn(link)
  assert.equal(await refusal('POST', '/organisers', { name: 'Kim' }), 'nameTaken')
  const [own, kim] = await club.ok('GET', '/organisers')
  assert.equal(await refusal('DELETE', `/organisers/${own.id}`), 'oneself')
  await club.ok('DELETE', `/organisers/${kim.id}`)
  assert.equal((await club.request('GET', '/organise/api/meetings', { cookie })).status, 401)
})
