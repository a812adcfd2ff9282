// Changes that an organiser would like to keep from members and minutes.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../../../support/advance.ts'
import { ask, houseRules } from '../../../support/assembly.ts'
import { election, inHours, type LongVote, makeLongVote, motion } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { addOrganiser, changeMember } from '../../../support/organisers.ts'
import { verifyBoth } from '../../../support/verifiers.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo, cy, di, ed] = members
const { sql } = club.db

async function invited(options = {}): Promise<LongVote> {
  const vote = await makeLongVote(club, { chair: ada, phase: 'waiting', ...options })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
  return vote
}

async function minutesOf(vote: LongVote): Promise<string> {
  const { status, texts } = await verifyBoth((await vote.minutes()).json)
  assert.equal(status, 0, texts.join('\n'))
  return (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ')
}

const replan = async (vote: LongVote, change: object) =>
  await vote.desk('plan', { ...(await vote.desk()).plan, ...change })

test('an invited member is told at once of a lost vote, in one mail, and again when it is back', async () => {
  const vote = await invited({ meeting: { title: 'Jetty' } })
  await invited({ meeting: { title: 'Shed' } })
  await makeLongVote(club, { chair: ada, phase: 'waiting', meeting: { title: 'Unsent' } })
  await changeMember(club, bo, { entitled: false, isVoteless: true })
  const told = await mails()
  assert.match(told, /^bo@.*Jetty.*Bo lost the vote \(listed as a member without a vote\).*Shed.*$/)
  assert.doesNotMatch(told, /Unsent/)
  await changeMember(club, bo, { town: 'Hull' })
  assert.equal(await mails(), '')
  await changeMember(club, bo, { entitled: true, isVoteless: false })
  assert.match(await mails(), /^bo@.*You have your vote back.*$/)
  await replan(vote, { questions: [motion('Buy a boat?', { barred: [di] })] })
  assert.match(await mails(), /^di@.*Di lost the vote on “Buy a boat\?”.*$/)
})

test('erasing the member does not stop that mail', async () => {
  await invited()
  await sql`update plenum.mail_server set next_at = now() + interval '1 hour'`
  await changeMember(club, ed, { entitled: false })
  await club.ok('DELETE', `/members/${ed}`)
  await sql`update plenum.mail_server set next_at = now()`
  assert.match(await mails(), /^ed@.*the end of Ed’s membership/)
  assert.equal((await sql`select from plenum.post p where p::text like '%ed@example%'`).length, 0)
})

test('changed terms are put into words, and a corrected typo hides no later change', async () => {
  const filler = 'The roof leaks. '.repeat(30)
  const vote = await invited({ plan: { text: `Teh quote. ${filler}It is 1,450. ${filler}` } })
  await replan(vote, {
    text: `The quote. ${filler}It is 4,150. ${filler}`,
    terms: { ...(await vote.desk()).plan.terms, isFinal: true },
    questions: [
      motion('Buy a boat?', { majority: { base: 'cast', need: [2, 3], atLeast: true, tie: 'lot' } }),
    ],
  })
  assert.match((await club.call('GET', '/activity')).text, /Votes are final: no → yes/)
  await vote.begin()
  await vote.end()
  const minutes = await minutesOf(vote)
  assert.match(minutes, /from “Votes are final: no” to “Votes are final: yes”/)
  assert.match(minutes, /counted among: all votes cast; Majority, part needed: 2\/3/)
  assert.match(minutes, /It is 1,450[^”]*…” to “[^”]*It is 4,150/)
})

test('candidates whose names are swapped for the opening are told, and so are voters and minutes', async () => {
  const vote = await invited({
    questions: [{ ...election('Treasurer'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  for (const member of [bo, cy]) await vote.stand(member)
  await changeMember(club, bo, { name: 'Cy' })
  await changeMember(club, cy, { name: 'Bo' })
  await vote.begin()
  await changeMember(club, bo, { name: 'Bo' })
  await changeMember(club, cy, { name: 'Cy' })
  assert.match(await mails(), /^cy@.*was renamed Bo/m)
  assert.match((await vote.as(di, 'json')).text, /candidateRenamed/)
  await vote.end()
  assert.match(await minutesOf(vote), /Bo, who stands for “Treasurer”, was renamed Cy/)
})

test('an organiser who stands, and lists her rival as having left, holds the count', async () => {
  const candidate = await addOrganiser(club, { name: 'Di' })
  for (const [editor, phase] of [
    [club, 'over'],
    [candidate, 'interrupted'],
  ] as const) {
    const vote = await invited({
      questions: [{ ...election('Treasurer'), nominees: [] }],
      plan: { nominationsUntil: `${inHours(12)}:00Z` },
    })
    for (const member of [bo, di]) await vote.stand(member)
    await changeMember(editor, bo, { entitled: false })
    await vote.begin()
    await changeMember(editor, bo, { entitled: true })
    assert.equal(
      (await vote.desk()).incidents.some(({ type }) => type === 'candidateActed'),
      editor === candidate,
    )
    await vote.timeUp()
    await vote.reaches(phase)
  }
})

test('the minutes keep the title of a motion, and do not say that an added text was moved', async () => {
  const { id, give, vote } = await prepareMeeting(club, { chair: ada })
  assert.equal(
    await ask(await club.join(id, bo), { type: 'motion', title: 'Lower the fee', text: '' }),
    'done',
  )
  await give({ type: 'item', item: 3, state: 'planned' })
  await give({ type: 'item', item: 3, title: 'Fee' })
  await give({ type: 'item', item: 3, title: 'Raise the fee', text: 'It is 100.' })
  await give({ type: 'open' })
  await give({ type: 'finish' })
  assert.match(await minutesOf(vote), /Raise the fee.*Title as moved: Lower the fee As reworded: It is 100/)
})

test('a member whose motion gets another mover is told, and stays in the minutes', async () => {
  const { id, give, vote } = await prepareMeeting(club, { chair: ada })
  const member = await club.join(id, bo)
  for (const [n, title] of ['Oars', 'Sails'].entries()) {
    assert.equal(await ask(member, { type: 'motion', title, text: '' }), 'done')
    await give({ type: 'item', item: 3 + n, state: 'planned' })
  }
  await give({ type: 'item', item: 3, mover: 'The board' })
  assert.match(await mails(), /^bo@.*listed as moved by “The board”/m)
  for (const type of ['open', 'finish']) await give({ type })
  assert.match(await minutesOf(vote), /Moved by: The board Submitted by: Bo .*Moved by: Bo (?!Submitted)/)
})

test('a member is told if a check-in or a proxy has cancelled their vote in advance', async () => {
  const { give, vote } = await prepareMeeting(club, {
    chair: ada,
    rules: { majorities: houseRules.majorities, mandates: houseRules.mandates },
  })
  for (const member of [bo, cy, di]) await vote.cast(member, 1)
  await give({ type: 'mandate', principal: cy, holder: 'chair' })
  await give({ type: 'open' })
  for (const user of [bo, di]) await give({ type: 'checkin', user, way: 'device' })
  await give({ type: 'checkin', user: di, way: null })
  await give({ type: 'newpoll', kind: 'motion', question: 'Roof', item: 1, minutes: 5 })
  for (const type of ['endpoll', 'finish']) await give({ type })
  assert.deepEqual((await mails()).match(/^\w+(?=@.*votes in advance was not counted)/gm)?.sort(), [
    'bo',
    'cy',
  ])
})

test('another person in charge is an incident where they decide a tie', async () => {
  for (const tie of ['chair', 'fails']) {
    const majority = { base: 'cast', need: [1, 2], atLeast: false, tie }
    const vote = await invited({ questions: [motion('Buy a boat?', { majority })] })
    const path = `/meetings/${vote.id}`
    await club.ok('PUT', path, { ...(await club.ok('GET', path)), chairs: [bo] })
    await vote.begin()
    assert.equal(/^ada@.*changed from Ada to Bo/m.test(await mails()), tie === 'chair')
    await vote.end()
    assert.equal((await minutesOf(vote)).includes('changed from Ada to Bo'), tie === 'chair')
  }
})

test("the minutes tell of an organiser who was added under a colleague's name, and of another mail account", async () => {
  const pat = await addOrganiser(club, { name: 'Pat' })
  const kim = await addOrganiser(club, { name: 'Kim' })
  await club.ok('DELETE', `/organisers/${pat.id}`)
  const doubles = [await addOrganiser(club, { name: 'Pat' }), await addOrganiser(club, { name: 'kim.' })]
  await club.ok('PUT', '/mail', {
    ...(await club.ok('GET', '/mail')).server,
    username: 'hers',
    password: 'hers',
  })
  const vote = await makeLongVote(club, { chair: ada })
  for (const organiser of [kim, ...doubles])
    await vote.at((await organiser.ok('POST', `/meetings/${vote.id}/pass`)).path, 'notice', {
      text: `From ${organiser.id}`,
    })
  await vote.end()
  const minutes = await minutesOf(vote)
  assert.deepEqual(minutes.match(/(?<=Two organisers have had the name )\w+/g)?.sort(), ['Pat', 'kim'])
  assert.match(minutes, /Changes of the mail server or its account[^:]*: 1/)
})
