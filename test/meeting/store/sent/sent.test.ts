import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { keepSent } from '../../../../src/meeting/store/sent/snapshot.ts'
import { ask } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { answersOf, election, inHours, LongVote, makeLongVote, motion } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { addOrganiser, changeMember } from '../../../support/organisers.ts'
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
const names = ['Ada', 'Bo', 'Cy', 'Di', 'Ed']
const members = await club.addMembers(names.map((name) => ({ name, email: addressOf(name) })))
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

/** What earlier tests did lies more than 60 days back. */
const forgetEarlier = () => sql`update plenum.activity set done_at = done_at - interval '61 days'`

async function invited(options = {}): Promise<LongVote> {
  await forgetEarlier()
  const vote = await makeLongVote(club, { chair: ada, phase: 'waiting', ...options })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
  return vote
}

async function minutesOf(vote: LongVote): Promise<string> {
  await vote.end()
  const { status, texts } = await verifyBoth((await vote.minutes()).json)
  assert.equal(status, 0, texts.join('\n'))
  return (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ')
}

const replan = async (vote: LongVote, change: object) =>
  await vote.desk('plan', { ...(await vote.desk()).plan, ...change })
const setVote = (member: number, entitled: boolean) =>
  changeMember(club, member, { entitled, isVoteless: !entitled })
const nominating = {
  questions: [{ ...election('Treasurer'), nominees: [] }],
  plan: { nominationsUntil: `${inHours(12)}:00Z` },
}

test('an uneventful vote has no incident, no warning and no further mail', async () => {
  const vote = await invited({ ...nominating, questions: [...nominating.questions, motion('Buy a boat?')] })
  await vote.stand(bo)
  await replan(vote, {})
  await vote.begin()
  assert.equal(await mails(), '')
  assert.doesNotMatch(await minutesOf(vote), /circumstances|Incidents/i)
  const { facts } = (await vote.minutes()).json
  assert.deepEqual([facts.long.incidents, facts.circumstances], [[], undefined])
})

test('members whose vote is taken away for the opening are told why, and named', async () => {
  const vote = await invited()
  for (const member of [bo, cy]) await setVote(member, false)
  await changeMember(club, di, { entitled: false })
  await changeMember(club, ed, { weight: '3' })
  await vote.begin()
  const told = await mails()
  assert.match(told, /^bo@.*Bo and Cy lost the vote \(listed as a member without a vote\)/m)
  assert.match(told, /^di@.*the end of Di’s membership, and of the right to vote/m)
  for (const member of [bo, cy, di]) await setVote(member, true)
  await changeMember(club, ed, { weight: '1' })
  assert.match(
    await minutesOf(vote),
    /Di lost the vote.*Bo and Cy lost the vote.*Ed \(1 → 3\).*too late for the voting list: Bo, Cy,? and Di/,
  )
})

test('they are named too if the vote opens before anybody is invited', async () => {
  await forgetEarlier()
  await setVote(bo, false)
  const vote = await makeLongVote(club, { chair: ada })
  await setVote(bo, true)
  await vote.cast(ada, 0)
  assert.match(
    await minutesOf(vote),
    /No invitations were sent. Voters who never got or used a link: 3.*too late for the voting list: Bo\./,
  )
})

test("addresses that were made an organiser's before the vote are counted, even if they are put back", async () => {
  await forgetEarlier()
  for (const member of [bo, cy, di]) await changeMember(club, member, { email: 'olga@example.org' })
  const vote = await makeLongVote(club, { chair: ada })
  for (const n of [1, 2, 3]) await changeMember(club, members[n], { email: addressOf(names[n]) })
  assert.match(
    await minutesOf(vote),
    /address was changed in the 60 days before the opening, or since: 3\. Voters who shared an e-mail address with an organiser: 3/,
  )
})

test("the minutes say who was shown an organiser's link", async () => {
  const pat = await addOrganiser(club, { name: 'Pat' })
  pat.cookie = await club.signIn((await club.ok('POST', `/organisers/${pat.id}/link`)).link)
  const vote = await invited({ phase: 'open' })
  const { path } = await pat.ok('POST', `/meetings/${vote.id}/pass`)
  await vote.at(path, 'elector', { member: bo, entitled: false, reason: 'Unpaid' })
  assert.match(
    await minutesOf(vote),
    /Olga replaced the link of the organiser Pat, and was shown the new one.*Pat struck Bo/,
  )
})

test('a form counts only for the questions that are still as it was printed', async () => {
  const vote = await invited({ questions: [motion('Accept the quote of 1,450?'), motion('Paint the shed?')] })
  const print = async () =>
    /Version of this form: (\w{6})/.exec(
      (await club.call('GET', `/meetings/${vote.id}/invitations/print?form=letters`)).text,
    )[1]
  const old = await print()
  await replan(vote, {
    questions: [motion('Accept the quote of 4,150?'), motion('Paint the shed?')].map((one, n) => ({
      ...one,
      item: n + 1,
    })),
  })
  const present = await print()
  await vote.begin()
  const enter = async (member, choices, form?) =>
    (await vote.at(vote.officers, 'paper', { member, receivedOn: today, answers: answersOf(choices), form }))
      .json.code
  assert.deepEqual([await enter(bo, [0, 0]), await enter(bo, [0, 0], old)], ['whichForm', 'outdatedForm'])
  assert.deepEqual([await enter(bo, [null, 0]), await enter(cy, [0, 0], present)], [undefined, undefined])
  assert.match(
    await minutesOf(vote),
    /a question changed from “Accept the quote of 1,450\?” to “Accept the quote of 4,150\?”.*printed forms do not count/,
  )
})

test('seats, names, terms, papers and the period are compared, also with a plan that was sent in between', async () => {
  const vote = await invited({ questions: [election('Council', ['Pia', 'Quin', 'Rex'], 'limited', 2)] })
  await replan(vote, { text: 'Only advice' })
  await club.ok('GET', `/meetings/${vote.id}/invitations/print?form=letters&member=${bo}`)
  const { terms } = (await vote.desk()).plan
  await replan(vote, {
    text: '',
    terms: { ...terms, isFinal: true },
    questions: [election('Council', ['Pia', 'Quin'])],
  })
  await club.ok('POST', `/meetings/${vote.id}/papers?name=Offer`, Buffer.from('%PDF-'))
  await club.ok('PUT', `/meetings/${vote.id}`, {
    ...(await club.ok('GET', `/meetings/${vote.id}`)),
    chairs: [ada],
    until: inHours(25),
  })
  await vote.begin()
  const minutes = await minutesOf(vote)
  for (const change of [
    /the end moved from/,
    /terms changed/,
    /papers changed from “–” to “Offer/,
    /“Pia, Quin, Rex” to “Pia, Quin”/,
    /seats for “Council” changed from “2” to “1”/,
    /text changed from “Only advice”/,
  ])
    assert.match(minutes, change)
})

test('a copy cites its source, and a candidate whom it drops is told, however often it is copied', async () => {
  const source = await invited(nominating)
  for (const member of [bo, cy]) await source.stand(member)
  await source.desk('calloff', { reason: 'A typo' })
  const copyOf = async ({ id: from }) => {
    const { id } = await club.ok('POST', `/meetings/${from}/copy`)
    return new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
  }
  const first = await copyOf(source)
  await replan(first, { questions: [{ ...(await first.desk()).plan.questions[0], struck: [cy] }] })
  const second = await copyOf(first)
  await second.desk('release', {})
  await second.begin()
  assert.match(await mails(), /^cy@.*the candidacy of Cy for “Treasurer” was removed/m)
  assert.match(await minutesOf(second), /the candidacy of Cy.*is a copy of “Circular resolution”/)
  assert.match((await second.minutes('minutes.txt?form=short')).text, /This vote is a copy of an earlier one/)
})

test("a meeting's opening compares its agenda and its voters too", async () => {
  await forgetEarlier()
  const id = await club.schedule(ada)
  const desk = await club.join(id, ada)
  const give = async (command: object) => assert.equal(await ask(desk, command), 'done')
  await give({ type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 10' })
  await club.ok('GET', `/meetings/${id}/invitations/print`)
  await give({ type: 'item', item: 1, text: 'The fee is 100' })
  await setVote(ed, false)
  await give({ type: 'open' })
  await until(
    'the list is fixed',
    async () => (await sql`select from plenum.roll where meeting_id = ${id}`).length > 0,
  )
  await give({ type: 'finish' })
  assert.match(await mails(), /^ed@.*This concerns the meeting.*Ed lost the vote/m)
  const { text } = await club.request(
    'GET',
    `/meeting/${id}/${(await club.keys(id)).get(bo)}/minutes.txt`,
    {},
  )
  assert.match(
    text.replace(/\s+/g, ' '),
    /text of “Fee” changed from “The fee is 10” to “The fee is 100”.*Ed lost the vote/,
  )
})

test('later sendings keep only who differs, and the opening still finds each difference from any of them', async () => {
  const [stays, pauses] = await club.addMembers([{ name: 'Stays' }, { name: 'Pauses' }])
  const vote = await invited()
  const sendAgain = () => sql.begin((tx) => keepSent(tx, vote.id))
  const [brief] = await club.addMembers([{ name: 'Brief' }])
  await sendAgain()
  await changeMember(club, pauses, { entitled: false })
  await changeMember(club, stays, { weight: '2' })
  await sendAgain()
  await sendAgain()
  const kept =
    await sql`select voters from plenum.sent_plan where meeting_id = ${vote.id} order by id offset 1`
  assert.deepEqual(
    kept.map(({ voters }) => voters),
    [{ [brief]: '1' }, { [pauses]: null, [stays]: '2' }],
  )
  await changeMember(club, pauses, { entitled: true })
  await changeMember(club, stays, { weight: '1' })
  await changeMember(club, brief, { entitled: false })
  await vote.begin()
  assert.deepEqual(
    (await vote.desk()).incidents.flatMap(({ type, names, since }) =>
      since ? `${type} ${names.join()}` : [],
    ),
    ['voteLost Brief', 'voteGained Pauses', 'sharesChanged Stays (2 → 1)'],
  )
})
