import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { warningReader } from '../../../../src/meeting/documents/warnings/reader.ts'
import { votesOf } from '../../../../src/meeting/documents/minutes/votes.ts'
import { prepareMeeting, roof, signedMinutes } from '../../../support/advance.ts'
import { ask, houseRules } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { answersOf, type LongVote, makeLongVote, motion } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { changeMember } from '../../../support/organisers.ts'
import { until } from '../../../support/until.ts'
import { verifyBoth } from '../../../support/verifiers.ts'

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
const addressOf = (name: string): string => `${name.toLowerCase()}@example.org`

async function importNames(names: string[]): Promise<number[]> {
  const members = names.map((name, index) => ({
    name,
    email: addressOf(name),
    entitled: true,
    row: index + 2,
  }))
  const list = { members, answers: {}, keepsOthers: true }
  const { stamp } = await club.ok('POST', '/members/import', list)
  await club.ok('POST', '/members/import', { ...list, stamp })
  const rows = await sql`select user_id id, fullname from membership_member`
  return names.map((name) => rows.find(({ fullname }) => fullname === name).id)
}

const members = await importNames([
  'Ada',
  'Bo',
  'Cy',
  'Di',
  'Ed',
  'Flo',
  'Gus',
  'Hal',
  'Ida',
  'Jo',
  'Kit',
  'Lu',
])
const [ada, bo, cy, di, ed] = members
const today = new Date().toISOString().slice(0, 10)

async function mails(): Promise<string> {
  const waiting = () =>
    sql`select from plenum.post where due_at <= now() or claim is not null union all select from plenum.invitation where due_at is not null`
  await until('all mails have gone', async () => (await waiting()).length === 0, 30_000)
  return smtp.received
    .splice(0)
    .map(({ to, text }) => `${to[0]}: ${text.replace(/\s+/g, ' ')}`)
    .join('\n')
}

const ageLog = () => sql`update plenum.activity set done_at = done_at - interval '15 days'`

async function invited(options = {}): Promise<LongVote> {
  const vote = await makeLongVote(club, { chair: ada, phase: 'waiting', ...options })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
  return vote
}

/** Ends the vote, and returns what its minutes say of officers' acts. */
async function remarksOn(vote: LongVote) {
  await vote.end()
  const { json } = await vote.minutes()
  const { status, texts } = await verifyBoth(json)
  assert.equal(status, 0, texts.join('\n'))
  const wording = { t: { language: 'en' }, times: { moment: String, end: String } }
  const reader = warningReader(json.facts, { ...wording, reader: 'member' })
  return {
    notes: votesOf(json.facts)
      .map(reader.at)
      .flatMap(({ sentences, warnings }) => [...sentences, ...warnings]),
    listed: (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' '),
    facts: json.facts,
  }
}

test('the first import touches no vote, and nobody is told of it', async () => {
  const vote = await invited()
  assert.doesNotMatch(await mails(), /shortly before|records the end of/)
  await vote.begin()
  await vote.cast(ada, 0)
  const { notes, facts } = await remarksOn(vote)
  assert.deepEqual([notes, facts.circumstances], [[], undefined])
})

test('an honest, untidy vote with a wide margin has its acts only in the full version', async () => {
  const vote = await invited({ questions: [motion('Buy teh boat?')] })
  await mails()
  await changeMember(club, bo, { email: 'bo@example.com' })
  await changeMember(club, di, { bornOn: '1980-01-01' })
  const [mo] = await importNames(['Mo'])
  await vote.desk('plan', {
    ...(await vote.desk()).plan,
    questions: [{ ...motion('Buy the boat?'), item: 1 }],
  })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
  await vote.begin()
  await vote.desk('paper', { member: cy, receivedOn: today, answers: answersOf([0]) })
  assert.match(await mails(), /^cy@.*paper/m)
  for (const member of [...members, mo].filter((id) => id !== cy))
    await vote.cast(member, member === ed ? 1 : 0)
  const { notes, listed } = await remarksOn(vote)
  assert.deepEqual(notes, [])
  assert.match(listed, /Before the opening Olga changed the e-mail address of Bo\./)
  assert.match(listed, /\bMo\b[^.]*\. This was done by Olga\./)
  await changeMember(club, mo, { entitled: false })
})

test('three invented members, with three opponents taken off before the invitation, get a note', async () => {
  await ageLog()
  const opponents = members.slice(-3)
  const invented = await importNames(['Xa', 'Xb', 'Xc'])
  for (const member of opponents) await changeMember(club, member, { entitled: false })
  await mails()
  const vote = await invited({ terms: { names: 'totals' } })
  const second = await invited()
  const sent = await mails()
  assert.doesNotMatch(sent, /^(?=.*records the end of).*Circular resolution/m)
  const told = sent.match(/^\w+(?=@.*records the end of)/gm)
  assert.deepEqual(told?.toSorted(), ['jo', 'kit', 'lu'])
  await club.ok('DELETE', `/meetings/${second.id}`)
  await club.ok('DELETE', `/members/${opponents[2]}`)
  await vote.begin()
  for (const [n, member] of [...invented, ...members.slice(0, -3)].entries())
    await vote.cast(member, n < 10 ? 0 : 1)
  const { notes, facts } = await remarksOn(vote)
  assert.deepEqual(notes.map(String).toSorted(), [
    'Jo, Kit, and one other had recently left the association.',
    'Xa, Xb, and Xc had recently joined the voting list.',
  ])
  assert.equal(facts.circumstances.touched.named.length, 6)
  assert.doesNotMatch(JSON.stringify(facts), /"Lu"/)
})

test('changed shares are told before the vote, and weigh as they were', async () => {
  await changeMember(club, ed, { weight: '25' })
  await ageLog()
  await changeMember(club, ed, { weight: '1' })
  const ordinary = { ...houseRules.majorities.ordinary, by: 'shares', tie: 'fails' }
  const vote = await invited({ rules: { ...houseRules, quorum: null, majorities: { ordinary } } })
  assert.match(await mails(), /^ed@.*shares were changed.*You now have 1\./m)
  await vote.begin()
  for (const member of members.slice(0, 8)) await vote.cast(member, 0)
  const { notes } = await remarksOn(vote)
  assert.deepEqual(notes, ['Before the opening Olga changed the shares of Ed.'])
})

/** Opens a committee's meeting, lets these members carry its motion, and returns its short minutes. */
async function carry({ id, desk, give, vote }, voters: number[]): Promise<string> {
  const pages = [desk, ...(await Promise.all(voters.map((member) => club.join(id, member))))]
  await give({ type: 'open' })
  await give({ type: 'newpoll', kind: 'motion', question: 'Roof', item: 1, minutes: 5 })
  for (const page of pages) assert.equal(await ask(page, { type: 'vote', question: 'Roof', vote: 0 }), 'done')
  await ask(desk, { type: 'endpoll' })
  await give({ type: 'finish' })
  await signedMinutes(vote)
  return (await vote.minutes('minutes.txt?form=short')).text.replace(/\s+/g, ' ')
}

test("a committee's first list is no touch, but a later member and a proxy that the chair enters are", async () => {
  await ageLog()
  const { id: group } = await club.ok('POST', '/groups', { name: 'Racing', members: [ada, bo, cy] })
  const prepare = () =>
    prepareMeeting(club, {
      chair: ada,
      items: [roof],
      rules: { ...houseRules, quorum: null, advance: undefined },
      meeting: { group },
    })
  const first = await prepare()
  await club.ok('POST', `/meetings/${first.id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
  assert.doesNotMatch(await carry(first, [bo]), /recently|invitation to this/)

  await club.ok('PUT', `/groups/${group}`, { members: [ada, bo, cy, di] })
  const second = await prepare()
  await second.give({ type: 'mandate', principal: cy, holder: bo })
  const text = await carry(second, [bo, di])
  assert.match(text, /3 for, 0 against.*No invitation to this meeting is on record\./)
  assert.match(text, /Di had recently joined the voting list\./)
  assert.match(text, /Before the opening Ada recorded Bo as the proxy of Cy\./)
})
