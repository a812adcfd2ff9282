import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { council, prepareMeeting, roof, signedMinutes } from '../../../support/advance.ts'
import { ask } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { answersOf, makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { moveTime } from '../../../support/move-time.ts'
import { until } from '../../../support/until.ts'
import { signedAgain, verifyBoth } from '../../../support/verifiers.ts'

const [yes, no, abstain] = [0, 1, 2]
let club, ada, ben, cem, dora, eva, finn
const ends = []

before(async () => {
  club = await openAssociation({ after: (end) => ends.push(end) }, [], trustingMail)
  const names = ['Ada', 'Ben', 'Cem', 'Dora', 'Eva', 'Finn']
  ;[ada, ben, cem, dora, eva, finn] = await club.addMembers(
    names.map((name) => ({ name, email: `${name}@example.org` })),
  )
})
after(() => Promise.all(ends.map((end) => end())))

const prepare = (options = {}) => prepareMeeting(club, { chair: ada, ...options })
const codeOf = ({ status, json }) => `${status} ${json?.code}`
const send = (vote, member, ...choices) => vote.as(member, 'answers', { answers: answersOf(choices) })
const paper = (vote, member, receivedOn, ...choices) =>
  vote.at(vote.officers, 'paper', { member, receivedOn, answers: answersOf(choices) })
const daysAgo = (days) => new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10)
const onRoof = { type: 'newpoll', kind: 'motion', question: 'Roof: do you agree?', minutes: 5, item: 1 }

async function open({ give, desk }) {
  await give({ type: 'open' })
  await desk.next('assembly', ({ data }) => !data.forecast)
}

async function finish({ give, vote }) {
  await give({ type: 'finish' })
  return (await signedMinutes(vote)).file
}

test('members are asked the open motions and prepared elections, as the desk would put them', async () => {
  const election = (more) => ({ ...council, draft: { ...council.draft, ...more } })
  const { vote, give } = await prepare({
    items: [
      ...[roof, council, election({ answers: ['Ann', 'Bo'] }), election({ mode: 'secret' })],
      ...[
        { kind: 'election', title: 'Auditor' },
        { kind: 'report', title: 'Accounts' },
      ],
      {
        ...roof,
        title: 'Lift',
        draft: { question: 'A new lift?', answers: ['For', 'Against'], barred: [ben] },
      },
      { ...roof, title: 'Gone', state: 'withdrawn' },
      { ...roof, title: 'Broken', draft: { question: 'One answer?', answers: ['Yes'] } },
    ],
  })
  const { json } = await vote.as(ben, 'json')
  assert.deepEqual([json.kind, json.phase, json.you.barred], ['advance', 'open', [7]])
  // Three clear days lie between 10 March and the meeting on the 14th, in Berlin.
  assert.equal(json.until, '2099-03-10T23:00:00.000Z')
  assert.deepEqual(
    json.questions.map(({ item, answers, roles, election }) => [
      item,
      answers.length,
      roles?.join() ?? election.method,
    ]),
    [
      [1, 3, 'yes,no,abstain'],
      [2, 3, 'limited'],
      [3, 2, 'each'],
      [7, 2, 'yes,no'],
    ],
  )
  const answer = (item, more = {}) => vote.as(ben, 'answers', { answers: [{ item, choice: yes, ...more }] })
  assert.equal(codeOf(await answer(7)), '403 barredFromQuestion')
  assert.equal(codeOf(await answer(4)), '422 unknownQuestion')
  const { version } = json.questions[0]
  assert.equal((await answer(1, { version })).json.answers.length, 1)
  await give({ type: 'item', item: 1, text: 'The roof is replaced.', advanceKnown: true })
  assert.deepEqual((await vote.as(ben, 'json')).json.answers, [])
  assert.equal(codeOf(await answer(1, { version })), '409 questionChanged')
  assert.equal((await answer(1)).json.answers.length, 1)
  for (const [name, body] of [
    ['release', {}],
    ['count', {}],
    ['extension', { until: '2099-03-13T00:00:00Z' }],
  ])
    assert.equal((await vote.at(vote.officers, name, body)).status, 404, name)
})

test('they end on the last day, after which forms that came in time can be entered until the opening', async () => {
  const meeting = await prepare({ meeting: { zone: 'UTC' }, advance: { days: 3 } })
  const { id, vote } = meeting
  await vote.cast(ben, yes)
  assert.equal(codeOf(await paper(vote, ben, daysAgo(0), yes)), '409 votedOtherWay')
  assert.equal(codeOf(await vote.as(ben, 'desk')), '403 notOfficer')
  await moveTime(club.db.sql, id)`
    update membership_meeting set dateandtime = ${`${daysAgo(-1)}T12:00Z`} where id = ${id}`
  assert.equal(codeOf(await send(vote, cem, yes)), '409 voteOver')
  assert.equal(codeOf(await paper(vote, cem, daysAgo(2), yes)), '422 notReceivedInTime')
  assert.equal((await paper(vote, cem, daysAgo(5), yes)).status, 200)
  await open(meeting)
  assert.equal(codeOf(await paper(vote, dora, daysAgo(5), yes)), '409 voteOver')
  const early = await prepare()
  await open(early)
  assert.equal(codeOf(await send(early.vote, ben, yes)), '409 voteOver')
  assert.equal((await (await prepare({ rules: { advance: undefined } })).vote.as(ben, 'json')).status, 404)
})

test('votes in advance stay closed through a restart, and are a part of the result that both verifiers recount', async () => {
  const weights = [ada, ben, cem, dora, eva, finn].map((user, n) => ({ user, weight: 10 ** n }))
  const quorum = { at: 'vote', need: [5, 6], atLeast: true, represented: true }
  const meeting = await prepare({ weights, rules: { quorum } })
  const { id, vote } = meeting
  await vote.cast(ben, no, [0, 0, 1])
  await vote.cast(dora, yes, [1, 1, 0])
  await vote.cast(eva, no, [1, 0, 1])
  assert.equal((await paper(vote, finn, daysAgo(1), yes, [1, 0, 0])).status, 200)
  await meeting.desk.next('assembly', ({ data }) => data.advanceVoters === 4 && data.advance === 4)
  await club.join(id, ben)
  await open(meeting)
  await meeting.give({ type: 'checkin', user: cem, way: 'paper' })
  await meeting.give(onRoof)
  await meeting.give({ type: 'vote', question: onRoof.question, vote: abstain })

  await club.plenum.kill()
  await club.start()
  const desk = await club.join(id, ada)
  const give = async (command) => assert.equal(await ask(desk, command), 'done', JSON.stringify(command))
  const { data: running } = await desk.next('poll', ({ data }) => data !== null)
  assert.deepEqual([running.tally, running.cast, running.census.advanceVotes.held], [[0, 0, 1], 1, 3])
  const shown = async () => {
    const own = await vote.pathOf(ada)
    const paths = ['minutes.json', 'minutes', 'record', 'record.json', 'vote.desk', 'vote.json']
    const replies = await Promise.all(paths.map((path) => club.request('GET', `${own}/${path}`, {})))
    assert.deepEqual(
      replies.map(({ status }) => status),
      paths.map(() => 200),
    )
    const { facts } = replies[0].json
    return [
      facts.polls,
      facts.advanceVoters,
      ...replies.slice(1).map(({ text }) => text.replace(/"(now|opens|asOf)":"[^"]+"/g, '')),
    ]
  }
  // With other choices in the database, all that the chair can fetch is the same.
  const flip = () => club.db.sql`
    with written as (update plenum.written_vote set choice = to_jsonb(1 - choice::int) where meeting_id = ${id} and item_id = 1)
    update plenum.poll set held = (select jsonb_agg(jsonb_build_array(one -> 0, 1 - (one ->> 1)::int)) from jsonb_array_elements(held) one)
    where id = ${running.id}`
  const [[draft]] = await shown()
  assert.deepEqual([draft.tally, draft.voters, draft.advance], [[0, 0, 1], 1, undefined])
  // The record may get a line of its own in between, such as a digest.
  await until('nothing differs', async () => {
    const first = await shown()
    await flip()
    const second = await shown()
    await flip()
    return isDeepStrictEqual(first, second)
  })

  await give({ type: 'papercount', poll: running.id, votes: [{ member: cem, answer: yes }] })
  await give({ type: 'confirmcount', poll: running.id, version: 1 })
  await give({ type: 'endpoll' })
  const { data: ended } = await desk.next('pollend', ({ data }) => data.id === running.id)
  assert.deepEqual(
    [ended.tally, ended.outcome.advance.tally],
    [
      [3, 1, 1],
      [2, 1, 0],
    ],
  )
  assert.deepEqual(ended.outcome.shares.parts, {
    advance: ['101000', '10000', '0'],
    online: ['0', '0', '1'],
    paper: ['100', '0', '0'],
  })
  const election = { ...council.draft.election, by: 'heads' }
  await give({
    type: 'newpoll',
    ...council.draft,
    answers: ['Cy', 'Bo', 'Ann'],
    election,
    minutes: 5,
    item: 2,
    manner: 'hands',
  })
  await give({ type: 'papercount', poll: running.id + 1, totals: { papers: 2, tally: [2, 0, 0] } })
  await give({ type: 'confirmcount', poll: running.id + 1, version: 1 })
  assert.deepEqual((await desk.next('pollend', ({ data }) => data.id > running.id)).data.tally, [3, 1, 3])

  const file = await finish({ give, vote })
  const { text } = await vote.minutes('minutes')
  assert.match(text, /In advance<.*Online<.*On paper</s)
  assert.match(text, /Until 3 clear days before the meeting/)
  assert.match(text, /Finn<.*on a form entered by/s)
  for (const forge of [
    ({ facts }) => facts.polls[0].advance.voters.pop(),
    ({ facts }) => facts.advanceVoters.pop(),
    ({ facts }) => facts.polls[0].decision.outcome.advance.tally.reverse(),
  ]) {
    const { status, texts } = await verifyBoth(signedAgain(file, forge))
    assert.equal(status, 1, texts.join('\n'))
  }
})

test('the minutes name whose yes lapsed with an amendment, and what a question left out', async () => {
  const meeting = await prepare({
    items: [roof, { ...roof, title: 'Lift' }],
    advance: { replacedBy: 'voting', byHolder: false },
  })
  const { vote, give, desk } = meeting
  for (const [member, choice] of [
    [ada, no],
    [ben, no],
    [dora, yes],
    [eva, no],
  ])
    await vote.cast(member, choice, no)
  await give({ type: 'mandate', principal: dora, holder: ada })
  await open(meeting)
  await give({ type: 'checkin', user: ben, way: 'paper' })
  await give({ type: 'item', item: 1, text: 'The roof is mended for 30,000.' })
  assert.match(await ask(desk, onRoof), /^The wording or the names have changed/)
  await give({ ...onRoof, advanceKnown: true })
  const { id: poll } = (await desk.next('poll', ({ data }) => data !== null)).data
  await give({ type: 'vote', question: onRoof.question, vote: yes })
  await give({ type: 'papercount', poll, votes: [] })
  await give({ type: 'confirmcount', poll, version: 1 })
  assert.deepEqual((await desk.next('pollend')).data.tally, [1, 2, 0])
  const lift = { ...onRoof, question: 'Lift', item: 2, manner: 'assent' }
  assert.match(
    await ask(desk, lift),
    /^Votes in advance cannot count where nothing is counted, and there are 2/,
  )
  await give({ ...lift, advanceKnown: true })
  await give({ type: 'adopt', poll: poll + 1 })
  await desk.next('pollend', ({ data }) => data.id > poll)
  const { facts } = await finish({ give, vote })
  assert.deepEqual(facts.polls[0].advance, { voters: [ben, eva], lapsed: [dora], replaced: [ada] })
  const { text } = await vote.minutes('minutes')
  assert.match(text, /Votes in advance that lapsed: Dora/)
  assert.match(text, /could not count in the question as it was put: 2/)
})

test('a form follows the letter of each voter while it can be used, also in an open long vote', async () => {
  const letters = async ({ id }) =>
    (await club.call('GET', `/meetings/${id}/invitations/print?form=letters&member=${ben}`)).text
  const own = async (vote) =>
    await club.request('GET', `${(await vote.pathOf(ben)).replace('/meeting/', '/join/')}/form`, {})
  const barred = { ...roof, title: '<b>Lift</b>', draft: { question: 'A lift?', barred: [ben] } }
  const french = await prepare({ items: [roof, barred], rules: { formsTo: 'syndic@example.org' } })
  for (const text of [await letters(french), (await own(french.vote)).text]) {
    const form = text.slice(text.indexOf('Formulaire de vote par correspondance'))
    assert.match(
      form,
      /syndic@example.org.*10 mars 2099.*Ben.*Roof.*Pour.*Contre.*Abstention.*&#60;b&#62;Lift.*Vous ne votez pas.*14-1/s,
    )
    assert.ok(!form.includes(french.vote.keys.get(ben)))
  }
  await open(french)
  assert.equal((await own(french.vote)).status, 404)
  assert.doesNotMatch(await letters(french), /Formulaire/)
  assert.match(
    await letters(await makeLongVote(club, { chair: ada })),
    /Voting form.*Ben.*Buy a boat\?.*>Yes<.*>No</s,
  )
  assert.doesNotMatch(
    await letters(await prepare({ rules: { advance: undefined } })),
    /Formulaire|voting in advance/,
  )
})

test('the invitation leads to the questions and the form, and a receipt tells what is stored', async (t) => {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  const { id, vote } = await prepare({ meeting: { members: [ben] } })
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite', insists: true })
  const { text, link } = (await smtp.has(2)).find(({ subject }) => subject.includes('Ben'))
  assert.match(text, /vote before the meeting.* 10 March 2099.*23:59/)
  assert.ok(text.includes(`${await vote.pathOf(ben)}/vote\n`) && text.includes(`${link}/form\n`), text)
  await vote.cast(ben, no, [1, 0, 1])
  assert.match((await smtp.has(3))[2].text, /Roof\s+No\s.*Ann.*Cy/s)
})
