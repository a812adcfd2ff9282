import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting, roof } from '../../../support/advance.ts'
import { ask } from '../../../support/assembly.ts'
import { homeOf } from '../../../support/decisions.ts'
import { election, inHours, makeLongVote } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { resumeVotes } from '../../../../src/meeting/long/restored.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo, cy, di, ed] = members

test('a mover is told of new words, their page shows motion and proxy, and the minutes keep what they moved', async () => {
  const { id, give, vote } = await prepareMeeting(club, { chair: ada })
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  assert.equal(
    await ask(await club.join(id, bo), { type: 'motion', title: 'Fee', text: 'The fee is 10.' }),
    'done',
  )
  await give({ type: 'item', item: 3, state: 'planned' })
  await give({ type: 'mandate', principal: bo, holder: cy })
  await give({ type: 'item', item: 3, text: 'The fee is 100.' })
  assert.match(await mails(), /^bo@.*was changed.*The fee is 100/m)
  const home = async (member: number) => (await club.request('GET', await homeOf(club, member), {})).text
  assert.match(await home(bo), /Cy is your proxy.*Motion on the agenda: Fee/)
  assert.doesNotMatch(await home(cy), /your proxy|Fee/)
  await give({ type: 'open' })
  await give({ type: 'finish' })
  assert.match(
    (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' '),
    /As moved: The fee is 10\..*The fee is 100/,
  )
})

test('a candidate is told when their link changes or withdraws their candidacy', async () => {
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    questions: [{ ...election('Treasurer'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await vote.stand(bo)
  assert.doesNotMatch(await mails(), /candidacy/)
  await vote.stand(bo, 'Vote for Cy')
  assert.match(await mails(), /^bo@.*changed through your link/m)
  await vote.as(bo, 'candidacy', { item: 1, stands: false, statement: '' })
  assert.match(await mails(), /^bo@.*withdrawn through your link/m)
})

test('an election waits after a restore across its deadline, so that a lost candidacy can be entered', async () => {
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    questions: [{ ...election('Treasurer'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await vote.stand(bo)
  await club.db.sql.begin((tx) => resumeVotes(tx, `${inHours(-5)}:00Z`))
  await vote.begin('draft')
  await vote.desk('entry', {
    item: 1,
    act: 'accept',
    nominee: { member: cy },
    receivedOn: inHours(-4).slice(0, 10),
  })
  await vote.desk('release', {})
  await vote.reaches('open')
  assert.ok((await vote.desk()).questions[0].answers.includes('Cy'))
})

test('a notice is mailed while the result is held, and gets into the minutes', async () => {
  const vote = await makeLongVote(club, { chair: ada, terms: { holdDays: 7 } })
  await vote.timeUp()
  await vote.reaches('counted')
  await vote.desk('notice', { text: 'Unreachable' })
  assert.match(await mails(), /^bo@.*Unreachable/m)
  await vote.desk('announce', {})
  await vote.reaches('over')
  assert.match((await vote.minutes('minutes.txt')).text, /Unreachable/)
})

const textOf = async (path: string): Promise<string> => (await club.request('GET', path, {})).text
const linkOf = async (vote, member: number): Promise<string> =>
  (await vote.pathOf(member)).replace('/meeting/', '/join/')

async function cardOf(member: number, title: string): Promise<string> {
  const cards = (await textOf(await homeOf(club, member))).split('</form>')
  return cards.find((card) => card.includes(title)) ?? assert.fail(`no card has ${title}`)
}

test('a vote in advance is taken back, unless it is newer than the request or the vote has no meeting', async () => {
  const { vote } = await prepareMeeting(club, { chair: ada, items: [roof] })
  const seenAt = (await vote.as(bo, 'json')).json.now
  for (const member of [bo, cy]) await vote.cast(member, 0)
  assert.equal((await vote.as(bo, 'takeback', { seenAt })).json.code, 'overtaken')
  const { now, answers } = (await vote.as(bo, 'json')).json
  assert.equal(answers.length, 1)
  await mails()
  for (const _ of ['first', 'again'])
    assert.deepEqual((await vote.as(bo, 'takeback', { seenAt: now })).json.answers, [])
  assert.match(await mails(), /^bo@.*is taken back\. None of its answers will be counted.*$/)
  const answer = (at: string) => vote.as(bo, 'answers', { answers: [{ item: 1, choice: 0 }], seenAt: at })
  assert.equal((await answer(seenAt)).json.code, 'overtaken', 'a phone sends its vote again')
  assert.equal((await vote.desk()).turnout.voted, 1)
  assert.equal((await answer((await vote.as(bo, 'json')).json.now)).json.answers.length, 1)

  const long = await makeLongVote(club, { chair: ada })
  await long.cast(bo, 0)
  assert.equal((await long.as(bo, 'takeback', {})).json.code, 'onlyInAdvance')
})

test('only a form that arrived after the day on which a vote was taken back counts', async () => {
  const { id, vote } = await prepareMeeting(club, { chair: ada, items: [roof], meeting: { zone: 'UTC' } })
  const [earlier, today] = [-48, 0].map((hours) => inHours(hours).slice(0, 10))
  const enter = async (receivedOn: string) => {
    const paper = { member: bo, receivedOn, answers: [{ item: 1, choice: 0 }] }
    return (await vote.at(vote.officers, 'paper', paper)).json.code
  }
  assert.equal(await enter(earlier), undefined)
  await vote.as(bo, 'takeback', {})
  for (const day of [earlier, today])
    assert.deepEqual([await enter(day), (await vote.desk()).turnout.voted], ['formTakenBack', 0], day)
  await club.db.sql`
    update plenum.taken_back set taken_at = ${`${today}T00:00Z`}::text::timestamptz - interval '1 second' where meeting_id = ${id}`
  assert.deepEqual([await enter(today), (await vote.desk()).turnout.voted], [undefined, 1])
  await mails()
})

test('the member page says that a vote in advance has lapsed, or that its question has changed', async () => {
  for (const [amended, told] of Object.entries({ lapse: /has lapsed/, yesLapses: /has changed since/ })) {
    const title = `Rule ${amended}`
    const { id, give, vote } = await prepareMeeting(club, {
      chair: ada,
      items: [roof],
      advance: { amended },
      meeting: { title },
    })
    await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
    await mails()
    await vote.cast(bo, 0)
    assert.match(await cardOf(bo, title), /You have voted/)
    await give({ type: 'item', item: 1, text: 'The roof is gilded.', advanceKnown: true })
    const card = await cardOf(bo, title)
    assert.match(card, told)
    assert.doesNotMatch(card, /You have voted/)
    assert.match(await textOf(await homeOf(club, bo)), new RegExp(`For you to do.*${title}.*Coming`, 's'))
    await vote.cast(bo, 0)
    assert.match(await cardOf(bo, title), /You have voted/)
  }
})

test('the link of a vote that is over says how it ended, and offers only pages that exist', async () => {
  const [counted, opened, unopened] = [
    await makeLongVote(club, { chair: ada }),
    await makeLongVote(club, { chair: ada }),
    await makeLongVote(club, { chair: ada, phase: 'waiting' }),
  ]
  await counted.end()
  for (const vote of [opened, unopened]) {
    await vote.desk('calloff', { reason: 'Wrong sum' })
    await vote.reaches('over')
  }
  const calledOff = /<main>\s*<div><p class="lead">The vote was called off.*Wrong sum/
  for (const [vote, first, buttons] of [
    [
      counted,
      /<main>\s*<div><p class="lead">.*the votes are counted/,
      ['Read the minutes', 'See the result'],
    ],
    [opened, calledOff, ['Read the minutes']],
    [unopened, calledOff, null],
  ] as const) {
    const text = await textOf(await linkOf(vote, bo))
    assert.match(text, first)
    assert.doesNotMatch(text, /Voting (ends|opens):/)
    assert.deepEqual(text.match(/Read the minutes|See the result|Go to the vote/g), buttons)
    assert.equal((await textOf(`${await vote.pathOf(bo)}/minutes`)).includes('No transcript'), !buttons)
  }
})

test('a member is told when their proxy sends apologies or takes them back, and the proxy stays', async () => {
  const { id, give, vote } = await prepareMeeting(club, { chair: ada })
  const apologise = (member: number, isSent: boolean) =>
    club.ok('PUT', `/meetings/${id}/apologies`, { member, isSent })
  const page = async (member: number) => await textOf(await linkOf(vote, member))
  await give({ type: 'mandate', principal: bo, holder: cy })
  await give({ type: 'mandate', principal: di, holder: 'chair' })
  await mails()
  assert.match(await page(cy), /You are the proxy for Bo\..*<details.*you cannot vote for Bo/s)

  await apologise(ada, true)
  assert.doesNotMatch(await mails(), /^di@/m)
  await apologise(cy, true)
  assert.match(await mails(), /^bo@.*Cy is your proxy.*but has sent apologies/m)
  assert.match(await page(bo), /Change your proxy.*Cy cannot come: choose another proxy/)
  await apologise(cy, true)
  assert.equal(await mails(), '')
  await give({ type: 'mandate', principal: ed, holder: cy })
  assert.match(await mails(), /^ed@.*but has sent apologies/m)

  await apologise(cy, false)
  assert.deepEqual((await mails()).match(/^\w+(?=@.*after all, and is still your proxy)/gm).sort(), [
    'bo',
    'ed',
  ])
  assert.match(await page(bo), /Cy is your proxy/)
})
