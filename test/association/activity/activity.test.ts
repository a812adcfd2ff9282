import assert from 'node:assert/strict'
import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { performAct } from '../../../src/association/activity/tell.ts'
import { associationColumns } from '../../../src/association/members/member-data.ts'
import { meetingColumns } from '../../../src/meeting/store/member-data.ts'
import { commandLine } from '../../../src/secretariat/activity/record.ts'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { homeOf } from '../../support/decisions.ts'
import { answersOf, election, makeLongVote, motion } from '../../support/long-vote.ts'
import { account, openMailServer, trustingMail } from '../../support/mail-server.ts'
import { connect } from '../../support/meeting-client.ts'
import { addOrganiser, changeMember } from '../../support/organisers.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const { sql } = club.db
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', {
  name: 'Rowers',
  language: 'en',
  zone: 'UTC',
  organiser: 'Olga',
  email: 'olga@example.org',
})
await club.ok('PUT', '/mail', smtp.settings)
const [ada, bo, cy, di] = await club.addMembers(
  ['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name, email: `${name.toLowerCase()}@example.org` })),
)

const entries = async (query = '') => (await club.ok('GET', `/activity?${query}`)).entries
const said = ({ actor, sentence, lines }) => [`${actor} ${sentence}`, ...lines]
const newest = async () => said((await entries())[0])
const wholeLog = async () =>
  JSON.stringify([await sql`table plenum.activity`, await sql`table plenum.activity_change`])

/** The mails that go out because of `act`. */
async function mailsOf(act: () => Promise<unknown>) {
  const sent = () =>
    until(
      'all mails have gone',
      async () =>
        (await sql`select from plenum.post, plenum.mail_server where due_at is not null`).length === 0,
      30_000,
    )
  await sent()
  const before = smtp.received.length
  await act()
  await sent()
  return smtp.received.slice(before).map(({ to, text }) => ({ to: to[0], text: text.replace(/\s+/g, ' ') }))
}

test('a changed address is logged without any meeting, and told to the old one without a link or the whole new one', async () => {
  const mails = await mailsOf(() => changeMember(club, bo, { email: 'hidden@elsewhere.org' }))
  assert.deepEqual(await newest(), [
    'Olga changed the details of Bo',
    'Bo · E-mail: bo@example.org → hidden@elsewhere.org',
    'E-mails to those concerned: 1',
  ])
  assert.deepEqual(
    mails.map(({ to }) => to),
    ['bo@example.org'],
  )
  assert.match(mails[0].text, /Olga has changed your address in the list of members to h…@e…\.org/)
  assert.doesNotMatch(mails[0].text, /hidden|elsewhere|http/)
  await changeMember(club, bo, { email: 'bo@example.org' })
  assert.match(
    (await club.request('GET', await homeOf(club, bo), {})).text,
    /Olga<\/bdi> changed the details of Bo/,
  )
  assert.doesNotMatch((await club.request('GET', await homeOf(club, cy), {})).text, /Olga/)
})

test('what changes nothing, and what is refused, leaves no entry', async () => {
  const before = await wholeLog()
  await changeMember(club, bo, {})
  assert.equal((await club.call('DELETE', `/members/${bo}`)).status, 409)
  assert.equal(await wholeLog(), before)
})

test('a new column is logged without anybody naming it', async () => {
  await sql`alter table plenum.member add boat text`
  await sql.begin((tx) =>
    performAct(
      tx,
      { actor: commandLine, act: 'imported' },
      () => tx`update plenum.member set boat = 'Tern' where member_id = ${ada}`,
    ),
  )
  await sql`alter table plenum.member drop boat`
  assert.deepEqual((await newest()).slice(1), ['Ada · boat: – → Tern'])
})

test("a group's entry has only those who came and went", async () => {
  const { id } = await club.ok('POST', '/groups', { name: 'Racing', members: [ada, bo] })
  await club.ok('PUT', `/groups/${id}`, { members: [ada, cy] })
  assert.deepEqual(await newest(), [
    'Olga changed a group',
    'Removed: Bo, group Racing',
    'Added: Cy, group Racing',
  ])
  await club.ok('DELETE', `/groups/${id}`)
  assert.deepEqual(await newest(), [
    'Olga deleted a group',
    'Removed: Ada, group Racing',
    'Removed: Cy, group Racing',
    'Removed: Group Racing',
  ])
})

test('an import is one entry with one mail for each member concerned, and the same list again is none', async () => {
  const file = join(await mkdtemp(join(tmpdir(), 'plenum-list-')), 'list.csv')
  await writeFile(
    file,
    'Name,E-mail\nAda,ada@example.org\nBo,BO@example.org\nCy,cy@example.net\nDi,di@example.org\nEd,ed@example.org\n',
  )
  const { length } = await entries()
  const mails = await mailsOf(async () => {
    for (const _ of [1, 2]) assert.equal((await club.run('import', '-same', 'all', file)).code, 0)
  })
  assert.equal((await entries()).length, length + 1)
  assert.match(
    (await newest()).join('\n'),
    /^The server’s operator imported.*cy@example.org → cy@example.net\nAdded: Ed/s,
  )
  assert.deepEqual(
    mails.map(({ to }) => to),
    ['cy@example.org'],
  )
})

test('all organisers hear of a new link, role or address and of a removal, also at the old address', async () => {
  const pat = await addOrganiser(club, { name: 'Pat', email: 'pat@example.org' })
  const told = async (act) => (await mailsOf(act)).map(({ to }) => to.replace('@example.org', '')).join()
  let raj
  assert.equal(
    await told(async () => (raj = await addOrganiser(club, { name: 'Raj', email: 'raj@example.org' }))),
    'pat',
  )
  assert.equal(
    await told(() =>
      raj.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC', email: 'r@example.org' }),
    ),
    'olga,pat,raj',
  )
  assert.equal(await told(() => club.ok('PUT', `/organisers/${raj.id}/role`, { role: 'organiser' })), 'pat,r')
  const [relinked] = await mailsOf(() => club.ok('POST', `/organisers/${pat.id}/link`))
  assert.equal(relinked.to, 'pat@example.org')
  assert.match(relinked.text, /Olga made a new link for an organiser, and was shown it.*Pat/)
  assert.equal(await told(() => club.ok('DELETE', `/organisers/${pat.id}`)), 'r,pat')
  await club.ok('DELETE', `/organisers/${raj.id}`)
})

test('a link that is mailed is shown to nobody, and signs its organiser in', async () => {
  const sue = { name: 'Sue', email: 'sue@example.org', role: 'organiser', mailsLink: true }
  const [mail] = await mailsOf(async () =>
    assert.deepEqual(await club.ok('POST', '/organisers', sue), { link: null }),
  )
  const cookie = await club.signIn(/http\S+#[\w-]{43}/.exec(mail.text)[0])
  const { role, organiser } = (await club.request('GET', '/organise/api/association', { cookie })).json
  assert.deepEqual([organiser.name, role], ['Sue', 'organiser'])
  assert.equal((await club.call('POST', '/organisers', { ...sue, name: 'Tom', email: null })).status, 409)
  await club.ok('DELETE', `/organisers/${organiser.id}`)
})

test('removing the mail server silences nothing: the others see it on Home, and the notices go later', async () => {
  const uma = await addOrganiser(club, { name: 'Uma' })
  const unseen = async (who) =>
    (await who.ok('GET', '/needs')).find(({ kind }) => kind === 'activity')?.values
  const mails = await mailsOf(async () => {
    await club.ok('DELETE', '/mail')
    await changeMember(club, di, { email: 'olga@example.org' })
    assert.match((await newest()).at(-1), /Not told at the time/)
    await club.ok('DELETE', '/mail')
    await club.ok('PUT', '/mail', smtp.settings)
  })
  assert.deepEqual(
    mails.map(({ to }) => to),
    ['di@example.org'],
  )
  assert.equal(await unseen(club), undefined)
  await uma.ok('PUT', '/activity/seen', { entry: 2 ** 30 })
  const acts = []
  for (let next = await unseen(uma); next; next = await unseen(uma)) {
    acts.push(`${next.by} ${next.act}`)
    await uma.ok('PUT', '/activity/seen', { entry: next.entry })
  }
  assert.deepEqual(acts, ['Olga mailServerRemoved', 'Olga mailServerRemoved', 'Olga mailServerChanged'])
})

test("a vote's entries name each officer, outlive it, and have no answer, link or password", async () => {
  const vote = await makeLongVote(club, { chair: ada, questions: [motion('Pay 1,450?')], phase: 'waiting' })
  const { plan } = await vote.desk()
  await vote.desk('plan', { ...plan, questions: [{ ...motion('Pay 4,150?'), item: 1 }] })
  assert.match((await newest()).join(), /Olga changed the questions.*Pay 1,450\? → Pay 4,150\?/)
  await vote.begin()
  const before = await wholeLog()
  await vote.cast(bo, 1)
  assert.equal(await wholeLog(), before)
  await vote.desk('paper', {
    member: di,
    receivedOn: new Date().toISOString().slice(0, 10),
    answers: answersOf([1]),
  })
  assert.deepEqual(await newest(), ['Olga entered a paper vote for Di'])
  await vote.as(ada, 'elector', { member: cy, entitled: false, reason: '=HYPERLINK("<b>")' })
  assert.deepEqual(await newest(), [
    'Ada (with a member’s link) struck Cy off the voting list',
    'Reason: =HYPERLINK("<b>")',
    'Cy · Struck off: no → yes',
  ])
  assert.match(
    (await club.call('GET', '/activity.csv?actor=chair:Ada')).text,
    /^.*\r\n.*,"'=HYPERLINK\(""<b>""\)"/,
  )
  assert.doesNotMatch((await club.request('GET', await homeOf(club, cy), {})).text, /<b>&/)
  await club.ok('POST', `/meetings/${vote.id}/invitations/link`, { member: bo })
  await vote.end()
  await club.ok('DELETE', `/meetings/${vote.id}`)
  assert.deepEqual((await entries(`meeting=${vote.id}`)).map(({ act }) => act).toReversed(), [
    'meetingAdded',
    'planChanged',
    'released',
    'planChanged',
    'paperEntered',
    'voterStruck',
    'linkShown',
    'meetingErased',
  ])
  const hashes = (await sql`select link_hash from plenum.organiser`).map((row) => row.link_hash)
  for (const secret of [...vote.keys.values(), ...hashes, account.password, 'choice'])
    assert.ok(!(await wholeLog()).includes(secret), secret)
})

test("what an organiser does at a meeting's desk is logged under their name", async () => {
  const id = await club.schedule(ada)
  const { headers } = await club.call('GET', `/meetings/${id}/visit?to=prepare`)
  const desk = await connect(club.plenum, `/ws${new URL(headers.get('location')).pathname}/0`, {
    protocols: ['plenum.v1'],
  })
  await desk.next('welcome')
  assert.equal(await ask(desk, { type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 10' }), 'done')
  assert.equal(await ask(desk, { type: 'item', item: 1, text: 'The fee is 100' }), 'done')
  assert.deepEqual(await newest(), [
    'Olga changed the agenda, rules or proxies',
    '“Fee” · Text: The fee is 10 → The fee is 100',
  ])
})

test('erasing a member takes their values out, and leaves the acts', async () => {
  const { id } = await club.ok('POST', '/members', {
    name: 'Zeno Q',
    email: 'zeno@example.org',
    number: null,
    entitled: true,
    left: null,
    weight: '1',
  })
  await makeLongVote(club, { chair: ada, phase: 'draft', questions: [election('Who?', ['Zeno Q', 'Pia'])] })
  const coming = await club.schedule(ada)
  await sql`
    insert into plenum.item (meeting_id, id, position, label, kind, title, text, mover, proposed_by)
    values (${coming}, 1, 1, '1', 'motion', 'Lower fees', '', 'Zeno Q', ${id})`
  await changeMember(club, id, { name: 'Zeno Z', entitled: false })
  await club.ok('DELETE', `/members/${id}`)
  assert.doesNotMatch(await wholeLog(), /zeno/i)
  assert.deepEqual(
    [...(await sql`select title, mover from plenum.item where meeting_id = ${coming}`)],
    [{ title: 'Lower fees', mover: '' }],
  )
  assert.deepEqual(
    (await entries(`member=${id}`)).map(({ act }) => act),
    ['memberErased', 'memberChanged', 'memberAdded'],
  )
})

test("a member's download has their data, and no link, hidden vote, running vote or held result", async () => {
  const made = { Shown: {}, Totals: { names: 'totals' }, Held: { holdDays: 7 }, Running: {} }
  for (const [question, terms] of Object.entries(made)) {
    const vote = await makeLongVote(club, {
      chair: ada,
      terms,
      meeting: { title: question },
      questions: [motion(question)],
    })
    await vote.cast(bo, 1)
    if (question === 'Running') continue
    await vote.timeUp()
    await vote.reaches(question === 'Held' ? 'counted' : 'over')
  }
  const own = await club.request('GET', `${await homeOf(club, bo)}&data`, {})
  assert.equal(own.json.member.name, 'Bo')
  assert.deepEqual(
    own.json.writtenVotes.map(({ question, answer }) => [question, answer]),
    [['Shown', 1]],
  )
  // Where all who answered a question agree, having answered it would give the vote away.
  assert.deepEqual(own.json.written_vote.map(({ meeting, item_id }) => `${meeting} ${item_id}`).sort(), [
    'Held 1',
    'Running 1',
    'Shown 1',
    'Totals undefined',
  ])
  assert.equal(own.json.roll.length, 4)
  assert.doesNotMatch(own.text, /[\w-]{43}|cast_at|used_at|"choice"|cy@example/)
  assert.equal((await club.call('GET', `/members/${bo}/data.json`)).text, own.text)
  assert.deepEqual(await newest(), ['Olga downloaded the data of Bo'])
})

test("every table that names a member is in a member's download, or says why not", async () => {
  const tables =
    await sql`select attrelid::regclass::text as name from pg_attribute join pg_class c on c.oid = attrelid where attname = 'member_id' and relkind = 'r'`
  assert.deepEqual(
    new Set(tables.map(({ name }) => name)),
    new Set(Object.keys({ ...associationColumns, ...meetingColumns })),
  )
})
