import assert from 'node:assert/strict'
import { after, beforeEach, test } from 'node:test'
import { readWaitingMotions } from '../../../src/meeting/parts/agenda/motions/store.ts'
import { prepareMeeting, roof, signedMinutes } from '../../support/advance.ts'
import { ask, houseRules, toldOf } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { connect } from '../../support/meeting-client.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, ['-rate', '0'], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
await club.ok('PUT', '/mail', smtp.settings)
await club.ok('PUT', '/association', {
  name: 'Club',
  language: 'en',
  zone: 'UTC',
  organiser: 'Sue',
  email: 'Sue@example.org',
})
const named = (names: string[]) =>
  club.addMembers(names.map((name) => ({ name, email: `${name}@example.org` })))
const [ada, ben, cem, dora, outsider] = await named(['Ada', 'Ben', 'Cem', 'Dora', 'Doris'])
const [former] = await club.addMembers([{ name: 'Dorian', leftOn: '2020-01-01' }])
const many = await named(Array.from({ length: 12 }, (_, n) => `Rower${n}`))
const onRoof = { type: 'newpoll', kind: 'motion', question: 'Roof: do you agree?', minutes: 5, item: 1 }

const prepare = (rules = {}, members = [ada, ben, cem, dora]) =>
  prepareMeeting(club, {
    chair: ada,
    items: [roof, { title: 'Any other business' }],
    meeting: { members },
    rules: {
      majorities: houseRules.majorities,
      mandates: { ...houseRules.mandates, perHolder: 1, presence: 'revokes' },
      ...rules,
    },
  })
const done = async (member, command) => assert.equal(await ask(member, command), 'done')
const enter = (path, more = {}) => connect(club.plenum, `/ws${path}/0`, { protocols: ['plenum.v1'], ...more })
async function deskPath(id, cookie = club.cookie) {
  const { headers } = await club.request('GET', `/organise/api/meetings/${id}/visit?to=prepare`, { cookie })
  return new URL(headers.get('location')!).pathname
}
async function arrived() {
  await until(
    'no mail waits',
    async () => (await sql`select from plenum.post where due_at is not null`).length === 0,
    30_000,
  )
  await sql`delete from plenum.post`
  return smtp.received.splice(0)
}
const subjects = async () => (await arrived()).map(({ subject }) => subject).sort()
beforeEach(async () => {
  await arrived()
})

test('a member appoints one who is not online, and both hear of each change', async () => {
  const { id } = await prepare()
  const [own, other] = [await club.join(id, ben), await club.join(id, cem)]
  await done(own, { type: 'holders', search: 'DÖR' })
  assert.deepEqual((await own.next('members')).data.people, [{ id: dora, name: 'Dora' }])
  for (const holder of [outsider, former])
    assert.match(await ask(own, { type: 'delegate', holder }), /no such member/i)
  await done(own, { type: 'delegate', holder: dora })
  const [held, given] = await arrived()
  assert.deepEqual(
    [held.subject, given.subject],
    ['You are the proxy for Ben (Dora)', 'Dora is your proxy (Ben)'],
  )
  assert.ok(held.link.endsWith((await club.keys(id)).get(dora)!))
  assert.match(held.text, /When: .*2099/)
  assert.match(given.text, /in advance is cancelled if your proxy is there/)
  assert.match(await ask(other, { type: 'delegate', holder: dora }), /as many votes as the rules allow/)
  assert.match(await ask(other, { type: 'decline', principal: ben }), /hold/)
  await done(await club.join(id, dora), { type: 'decline', principal: ben })
  assert.deepEqual(
    await subjects(),
    ['Ben', 'Dora'].map((name) => `Proxy declined: Annual meeting (${name})`),
  )
  await done(own, { type: 'delegate', holder: cem })
  await arrived()
  await done(own, { type: 'delegate', holder: null })
  assert.deepEqual(
    await subjects(),
    ['Ben', 'Cem'].map((name) => `Proxy withdrawn: Annual meeting (${name})`),
  )
})

test('a member hears at once that their proxy can no longer vote, and that a slip was undone', async () => {
  const [hal] = await named(['Hal'])
  const mandates = { ...houseRules.mandates, perHolder: 2 }
  const { id, give } = await prepare({ mandates }, [ada, ben, cem, hal])
  for (const principal of [ben, cem]) await give({ type: 'mandate', principal, holder: hal })
  const own = await club.join(id, cem)
  await arrived()
  const listed = {
    name: 'Hal',
    number: null,
    email: 'Hal@example.org',
    entitled: true,
    left: null,
    weight: '1',
  }
  const edit = (change) => club.ok('PUT', `/members/${hal}`, { ...listed, ...change })
  const allow = (change) =>
    give({ type: 'rules', rules: { ...houseRules, mandates: { ...mandates, ...change } } })
  const told = async (words, ...names) =>
    assert.deepEqual(
      await subjects(),
      names.map((name) => `${words} (${name})`),
    )
  await edit({ left: '2020-01-01' })
  await told('Hal cannot be your proxy', 'Ben', 'Cem')
  await own.next('mandates', ({ data }) => data[0]?.isVoid)
  await edit({ entitled: false, isVoteless: true })
  assert.deepEqual(await subjects(), [])
  await edit({ isVoteless: false })
  await told('Hal is your proxy again', 'Ben', 'Cem')
  await until('the page knows', () => !own.frames.findLast(({ type }) => type === 'mandates').data[0].isVoid)
  await allow({ perHolder: 1 })
  await told('Hal cannot be your proxy', 'Cem')
  await allow({ allowed: false })
  await told('Hal cannot be your proxy', 'Ben')
  await allow({ guests: true })
  await club.ok('POST', `/meetings/${id}/guests`, { name: 'Gus', email: null, isChair: false })
  const [{ id: holder }] = (await club.ok('GET', `/meetings/${id}`)).guests
  await club.join(id, holder)
  await give({ type: 'mandate', principal: ben, holder })
  await arrived()
  await club.ok('DELETE', `/meetings/${id}/guests/${holder}`)
  await told('Gus cannot be your proxy', 'Ben')
})

test('a look at the page weeks ahead ends no proxy, and an arrival does', async () => {
  const { id, give } = await prepare()
  await give({ type: 'mandate', principal: ben, holder: dora })
  await give({ type: 'mandate', principal: cem, holder: ada })
  await club.join(id, ben)
  await sql`update membership_meeting set dateandtime = now() + interval '10 minutes' where id = ${id}`
  await club.join(id, cem)
  const left =
    await sql`select principal_id::int from plenum.mandate where meeting_id = ${id} and ended_at is null`.values()
  assert.deepEqual(left.flat(), [ben])
})

test('the search and the mails of one member are bounded, and a guest has neither', async () => {
  const { id } = await prepare({}, [ada, ben, ...many])
  const own = await club.join(id, ben)
  for (const [search, count] of [
    ['', 0],
    ['r ', 0],
    ['%%', 0],
    ['rower', 10],
  ]) {
    await done(own, { type: 'holders', search })
    assert.equal(own.frames.findLast(({ type }) => type === 'members').data.people.length, count)
  }
  assert.match(await ask(own, { type: 'holders', search: 'x'.repeat(101) }), /at most 100/)
  for (const holder of many) await done(own, { type: 'delegate', holder })
  const mailed = await sql`delete from plenum.post returning member_id`.values()
  assert.deepEqual(new Set(mailed.flat()), new Set([ben, ...many.slice(0, 10)]))
  await club.ok('POST', `/meetings/${id}/guests`, { name: 'Gus', email: null, isChair: false })
  const guest = await club.join(id, (await club.ok('GET', `/meetings/${id}`)).guests[0].id)
  for (const type of ['holders', 'motion'])
    assert.equal(await ask(guest, { type, search: 'rower', title: 'Mine' }), 'You are not on the roll')
})

test('an organiser prepares under their own name, and is no part of the meeting', async () => {
  const { id, give, vote } = await prepare()
  const path = await deskPath(id)
  const desk = await enter(path)
  const { you } = (await desk.next('welcome')).data
  await done(desk, { type: 'rules', rules: houseRules })
  await done(desk, { type: 'mandate', principal: ben, holder: ada })
  await desk.next('message', ({ data }) => data.code === 'proxyRecorded' && data.values.by === 'Sue')
  for (const command of [
    { type: 'open' },
    onRoof,
    { type: 'checkin', user: cem, way: 'paper' },
    { type: 'kick', user: ada, canrejoin: true },
  ])
    assert.equal(await ask(desk, command), 'Permission denied')
  for (const command of [
    { type: 'mandate', principal: cem, holder: you.id },
    { type: 'appoint', user: you.id, role: 'teller' },
  ])
    assert.match(await ask(desk, command), /no such member/i)
  for (const key of (await club.keys(id)).values())
    assert.ok(!JSON.stringify([path, desk.frames]).includes(key))
  await (await enter(path.replace(`/${id}/`, `/${id - 1}/`))).next('disconnect')
  await assert.rejects(enter(path, { headers: { origin: 'https://example.org' } }), /403/)
  await give({ type: 'open' })
  await desk.next('disconnect')
  await (await enter(path)).next('disconnect')
  assert.equal((await club.call('GET', `/meetings/${id}/visit?to=prepare`)).status, 409)
  await give({ type: 'finish' })
  const { attendance, mandates } = (await signedMinutes(vote)).file.facts
  assert.deepEqual([attendance.map(({ name }) => name), mandates[0].note], [['Ada'], 'Sue'])
  const { text } = await vote.minutes('record.json')
  assert.deepEqual([text.includes('Ada'), text.includes('Sue')], [true, false])
})

test("an organiser's desk ends with their session, and there is none while links are only mailed", async () => {
  const cookie = await club.signIn()
  const id = await club.schedule(ada)
  const desk = await enter(await deskPath(id, cookie))
  await desk.next('welcome')
  await club.request('DELETE', '/organise/session', { origin: club.origin, cookie })
  await desk.next('disconnect')
  const path = await deskPath(id)
  await club.ok('PUT', '/mail/only', { isOn: true })
  await (await enter(path)).next('disconnect')
  assert.equal((await club.call('GET', `/meetings/${id}/visit?to=prepare`)).json.error, 'mailsOnly')
  await club.ok('PUT', '/mail/only', { isOn: false })
})

test('a motion reaches chair and organisers, and its mover hears what became of it', async () => {
  const { id, give, vote } = await prepare()
  const own = await club.join(id, ben)
  await done(own, { type: 'motion', title: '<b>Tea</b>\r\nBcc: x', text: '<img src=x> {title}' })
  const title = '<b>Tea</b> Bcc: x'
  const mails = await arrived()
  assert.deepEqual(mails.map(({ subject }) => subject).sort(), [
    `Motion received: ${title} (Ben)`,
    `Motion to review: ${title} (Ada)`,
    `Motion to review: ${title} (Sue)`,
  ])
  for (const { text, html, headers } of mails)
    assert.deepEqual(
      [text.includes('<img src=x> {title}'), /<img|<b>Tea/.test(html), headers.includes('bcc')],
      [true, false, false],
    )
  assert.deepEqual(
    (await readWaitingMotions(sql)).map(({ mover }) => mover),
    ['Ben'],
  )
  assert.match(await ask(own, { type: 'motion', title: 'Long', text: 'x'.repeat(40_001) }), /at most 40000/)
  assert.equal(await ask(own, { type: 'item', item: 3, state: 'planned' }), 'Permission denied')
  await give({ type: 'item', item: 3, state: 'planned' })
  assert.deepEqual(await subjects(), [`Motion on the agenda: ${title} (Ben)`])
  assert.deepEqual(
    (await club.ok('GET', `/meetings/${id}`)).agenda.map((one) => one.id),
    [1, 3, 2],
  )
  await vote.cast(cem, null, null, 0)
  for (const command of [
    { type: 'removeitem', item: 4 },
    { type: 'item', item: 5, state: 'withdrawn' },
  ]) {
    await done(own, { type: 'motion', title: 'Cake' })
    await arrived()
    await give(command)
    assert.deepEqual(await subjects(), ['Motion not on the agenda: Cake (Ben)'])
  }
})

test('a mover withdraws their own waiting motion, and needs no answer from the chair for a fourth', async () => {
  const { id, give } = await prepare()
  const own = await club.join(id, ben)
  for (const title of 'ABCD') await done(own, { type: 'motion', title })
  await give({ type: 'item', item: 3, state: 'planned' })
  await arrived()
  assert.match(await ask(own, { type: 'unpropose', item: 3 }), /no such item/i)
  assert.match(await ask(await club.join(id, cem), { type: 'unpropose', item: 4 }), /no such item/i)
  await done(own, { type: 'unpropose', item: 4 })
  assert.deepEqual(await subjects(), ['Motion not on the agenda: B (Ben)'])
  for (const title of 'EFGHIJK') await done(own, { type: 'motion', title })
  assert.match(await ask(own, { type: 'motion', title: 'L' }), /wait for the chair/)
  await arrived()
})

test('motions are taken on their last day and not after it, while `propose` works as before', async () => {
  const { id, vote } = await prepare({ motionDays: 7 })
  // It is about noon in this zone, so the day does not end during the test.
  const hours = new Date().getUTCHours() - 12
  await sql`update plenum.details set timezone = ${`Etc/GMT${hours < 0 ? '' : '+'}${hours}`} where meeting_id = ${id}`
  const own = await club.join(id, ben)
  for (const [days, answer] of [
    [7, 'done'],
    [6, 'The deadline for motions has passed'],
  ] as const) {
    const start = Date.now() + days * 86_400_000
    await sql`update membership_meeting set dateandtime = ${new Date(start)} where id = ${id}`
    await toldOf(own, 'details', ({ begins }) => begins === start)
    assert.equal(await ask(own, { type: 'motion', title: 'Tea' }), answer)
    const { text } = await club.request('GET', (await vote.pathOf(ben)).replace('meeting', 'join'), {})
    assert.equal(text.includes('#motion'), answer === 'done')
  }
  await arrived()
  await done(own, { type: 'propose', title: 'Elect Cem' })
  const sent = (await subjects()).join('\n')
  assert.match(sent, /Suggestion received: Elect Cem/)
  assert.match(sent, /Suggestion to review: Elect Cem/)
  assert.doesNotMatch(sent, /Motion/)
})

test('those who lose a vote in advance with an erased meeting are told', async () => {
  const { id, vote } = await prepare()
  await vote.cast(ben, 0)
  await arrived()
  const { advanceVoters } = await club.ok('GET', `/meetings/${id}`)
  await club.ok('DELETE', `/meetings/${id}`)
  assert.deepEqual(
    [await subjects(), advanceVoters],
    [['Your vote in advance no longer counts: Annual meeting (Ben)'], 1],
  )
})

test('those who lose a proxy or a motion with an erased meeting are told once', async () => {
  const { id, give } = await prepare()
  await give({ type: 'mandate', principal: ben, holder: cem })
  for (const mover of [ben, dora]) await done(await club.join(id, mover), { type: 'motion', title: 'Tea' })
  await arrived()
  await club.ok('DELETE', `/meetings/${id}`)
  assert.deepEqual(
    await subjects(),
    ['Ben', 'Cem', 'Dora'].map((name) => `Proxies and motions no longer count: Annual meeting (${name})`),
  )
})

test('a yes that has lapsed makes no quorum', async () => {
  const { desk, give, vote } = await prepare({ quorum: { ...houseRules.quorum, need: [3, 4] } })
  await vote.cast(ben, 0)
  await vote.cast(cem, 1)
  await give({ type: 'open' })
  await give({ type: 'item', item: 1, text: 'It is mended for 90,000.', advanceKnown: true })
  assert.match(await ask(desk, { ...onRoof, advanceKnown: true }), /quorum.* 2 of 4/i)
  await give({ ...onRoof, advanceKnown: true, anyway: true })
  await give({ type: 'endpoll' })
  await give({ type: 'finish' })
  await signedMinutes(vote)
})

test('in a show of hands a mistaken check-in gives the vote in advance back, and leaving does not', async () => {
  const { desk, give, vote } = await prepare()
  for (const user of [ben, cem, dora]) {
    await vote.cast(user, 0)
    await give({ type: 'checkin', user, way: 'paper' })
  }
  await give({ type: 'open' })
  await give({ ...onRoof, manner: 'hands' })
  const poll = (await desk.next('poll', ({ data }) => data !== null)).data.id
  for (const user of [ben, cem, dora])
    await give({ type: 'checkin', user, way: null, wasMistake: user !== cem })
  await give({ type: 'checkin', user: dora, way: 'paper' })
  const count = (papers) => ({ type: 'papercount', poll, totals: { papers, tally: [0, papers, 0] } })
  assert.match(await ask(desk, count(4)), /4.*3/)
  await give(count(3))
  await give({ type: 'confirmcount', poll, version: 1 })
  assert.deepEqual((await desk.next('pollend')).data.tally, [1, 3, 0])
  await give({ type: 'finish' })
  await signedMinutes(vote)
})
