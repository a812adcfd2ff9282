// Slips between the steps of an election: nominations, the held result, passing over and the run-off.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { makeElection, tellersOf } from '../../../support/election.ts'
import { election, inHours, LongVote, makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { moveTime } from '../../../support/move-time.ts'
import { until } from '../../../support/until.ts'
import { verifyBoth } from '../../../support/verifiers.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', { name: 'Rowing club', language: 'en', zone: 'UTC', organiser: 'Olga' })
const [chair, bo, cy] = await club.addMembers(
  ['ada', 'bo', 'cy'].map((name) => ({ name, email: `${name}@example.org` })),
)
const reason = 'Wrote to us'

async function derive(vote: LongVote, how: 'runoff' | 'copy'): Promise<LongVote> {
  const { id } = await club.ok('POST', `/meetings/${vote.id}/${how}`, {})
  return new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
}

async function change(vote: LongVote, route: string, name: string, item = 1): Promise<string> {
  return (await vote.at(vote.officers, route, { item, name, reason, cause: 'declined' })).json.code ?? 'ok'
}

/** In each election Pia leads, and Quin and Rae are level. */
async function tied(...seats: number[]): Promise<LongVote> {
  const questions = seats.map((n, place) =>
    election(`Office ${place + 1}`, ['Pia', 'Quin', 'Rae'], '', n, {
      election: { method: 'borda', seats: n, openTie: true },
    }),
  )
  const vote = await makeLongVote(club, { chair, questions })
  await vote.cast(bo, ...seats.map(() => [1, 2, 3]))
  await vote.cast(cy, ...seats.map(() => [1, 3, 2]))
  await vote.end()
  return vote
}

const nominating = (terms = {}, more = {}): Promise<LongVote> =>
  makeLongVote(club, {
    chair,
    phase: 'waiting',
    terms,
    questions: [{ ...election('Chair', undefined, 'limited', 1, more), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })

async function nominate(vote: LongVote, member: number): Promise<void> {
  await vote.nominate(member, bo)
  await vote.stand(member, 'I row.')
}

async function leave(member: number): Promise<void> {
  await club.ok('PUT', `/members/${member}`, {
    name: 'Gone',
    number: null,
    email: null,
    entitled: false,
    left: '2020-01-01',
    weight: '1',
  })
}

async function erase(member: number): Promise<void> {
  await leave(member)
  await club.ok('DELETE', `/members/${member}`)
}

test('a seat that a run-off fills is not given a second time', async () => {
  const vote = await tied(1, 2)
  await change(vote, 'passover', 'Pia')
  const runOff = await derive(vote, 'runoff')
  await runOff.desk('release', {})
  await runOff.cast(bo, [1, 2], [1, 2])
  await runOff.end()
  assert.equal(await change(vote, 'reinstate', 'Pia'), 'hasRunOff')
  assert.equal(await change(vote, 'passover', 'Quin'), 'hasRunOff')
  assert.equal(await change(runOff, 'passover', 'Quin'), 'ok')
  // With two seats free, there is room for whoever has won the run-off.
  for (const route of ['passover', 'reinstate']) assert.equal(await change(vote, route, 'Pia', 2), 'ok')
  const { json } = await vote.minutes()
  assert.deepEqual([json.notes.length, (await verifyBoth(json)).status], [3, 0])
})

test('a run-off is never out of date, stays one when it is called off and copied, and a later tie gets its own', async () => {
  const vote = await tied(2, 1)
  const first = await derive(vote, 'runoff')
  assert.equal(await change(vote, 'passover', 'Pia'), 'hasRunOff')
  await assert.rejects(derive(first, 'copy'), /copiedRunOff/)
  await first.desk('release', {})
  await first.desk('calloff', { reason })
  const copy = await derive(first, 'copy')
  assert.equal((await derive(vote, 'runoff')).id, copy.id)
  await assert.rejects(derive(first, 'copy'), /copiedRunOff/)
  await change(vote, 'passover', 'Pia', 2)
  const { questions } = await (await derive(vote, 'runoff')).desk()
  assert.deepEqual(
    questions.map(({ question }) => question),
    ['Office 2'],
  )
  await club.ok('DELETE', `/meetings/${copy.id}`)
  assert.equal(await change(vote, 'passover', 'Pia'), 'ok')
  await assert.rejects(derive(first, 'copy'), /copiedRunOff/)
})

test('a run-off can be made again if it was erased, was called off, or had too few voters', async () => {
  const vote = await tied(2)
  await club.ok('DELETE', `/meetings/${(await derive(vote, 'runoff')).id}`)
  const second = await derive(vote, 'runoff')
  await second.desk('release', {})
  await second.desk('calloff', { reason })
  const third = await derive(vote, 'runoff')
  const { plan } = await third.desk()
  await third.desk('plan', { ...plan, terms: { ...plan.terms, turnout: { persons: 3 } } })
  await third.desk('release', {})
  await third.cast(bo, [1, 2])
  await third.end()
  assert.equal(await (await derive(vote, 'runoff')).phase(), 'draft')
})

test('a run-off leaves tellers three days for the key, and voters their week', async () => {
  const questions = [
    election('Chair', ['Pia', 'Quin', 'Rae'], '', 1, {
      election: { method: 'single', seats: 1, openTie: true },
    }),
  ]
  const people = await makeElection(club, { chair, questions, keys: tellersOf([bo, cy], 1) })
  await people.step(bo, cy, bo, cy, bo, cy)
  await people.vote.reaches('open')
  await people.cast(bo, [1, 0, 0])
  await people.cast(cy, [0, 1, 0])
  await people.vote.timeUp()
  await until('a teller can decrypt', async () => (await people.asTeller(bo)).json.turn, 30_000)
  await people.step(bo)
  await people.vote.reaches('over')
  const { now, opens, until: end } = await (await derive(people.vote, 'runoff')).desk('release', {})
  const days = (from: string, to: string): number =>
    Math.round((Date.parse(to) - Date.parse(from)) / 86_400_000)
  assert.deepEqual([days(now, opens), days(opens, end)], [3, 7])
})

test('a copy ends at the same time of day', async () => {
  const vote = await makeLongVote(club, { chair, meeting: { zone: 'Asia/Kolkata', until: inHours(100) } })
  const { until: end } = await vote.desk('calloff', { reason })
  assert.equal((await (await derive(vote, 'copy')).desk()).until, end)
})

test('a copy that opens sooner shows no statement that is still hidden', async () => {
  const vote = await nominating({ hidesStatements: true })
  await nominate(vote, cy)
  const copy = await derive(vote, 'copy')
  await copy.desk('release', {})
  await copy.begin()
  assert.doesNotMatch((await copy.as(bo, 'json')).text, /I row/)
  assert.match((await vote.as(cy, 'json')).text, /I row/)
  await copy.end()
})

test("an erased nominee's proposer is told, and an erased winner can be passed over", async () => {
  const [gus, hal] = await club.addMembers([{ name: 'Gustav' }, { name: 'Hal' }])
  const vote = await nominating({ holdDays: 1 })
  for (const member of [gus, hal]) await nominate(vote, member)
  await erase(gus)
  const { json, text } = await vote.as(bo, 'json')
  assert.deepEqual(
    json.notices.map(({ type, members }) => [type, members]),
    [['nomineeErased', [bo]]],
  )
  assert.doesNotMatch(text, /Gustav/)
  await vote.begin()
  await vote.cast(bo, [1])
  await vote.timeUp()
  await vote.reaches('counted')
  await assert.rejects(erase(hal), /inMeeting/)
  await vote.desk('announce', {})
  await vote.reaches('over')
  await erase(hal)
  assert.equal(await change(vote, 'passover', 'Hal'), 'ok')
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
})

test('the winners of all rounds are offered for the board, and a namesake is the right member', async () => {
  const [one, other] = await club.addMembers(['1', '2'].map((number) => ({ name: 'Kim', number })))
  const vote = await nominating({}, { election: { method: 'borda', seats: 2, openTie: true } })
  for (const member of [cy, one, other]) await vote.stand(member)
  await vote.begin()
  const rank = async (round: LongVote, voter: number, ...order: string[]): Promise<void> =>
    await round.cast(
      voter,
      (await round.desk()).questions[0].answers.map((name) => order.indexOf(name) + 1),
    )
  await rank(vote, bo, 'cy', 'Kim (1)', 'Kim (2)')
  await rank(vote, cy, 'cy', 'Kim (2)', 'Kim (1)')
  await vote.end()
  const runOff = await derive(vote, 'runoff')
  await runOff.desk('release', {})
  await rank(runOff, bo, 'Kim (2)', 'Kim (1)')
  await runOff.end()
  for (const round of [runOff, vote])
    assert.deepEqual(
      (await round.minutes('minutes.winners')).json.map(({ member }) => member),
      [cy, other],
    )
})

test('a run-off that has re-opened the nominations is not held again', async () => {
  const terms = { election: { method: 'borda', seats: 1, openTie: true, reopen: true } }
  const vote = await makeLongVote(club, {
    chair,
    questions: [election('Chair', ['Pia', 'Quin', 'Re-open'], '', 1, terms)],
  })
  for (const [n, ranks] of [
    [1, 2, 3],
    [3, 2, 1],
  ].entries())
    await vote.cast([bo, cy][n], ranks)
  await vote.end()
  const runOff = await derive(vote, 'runoff')
  await runOff.desk('release', {})
  await runOff.cast(bo, [3, 2, 1])
  await runOff.end()
  assert.equal((await derive(vote, 'runoff')).id, runOff.id)
})

test('a run-off keeps the voters of a group, and knows its candidates', async (t) => {
  const [ivy] = await club.addMembers([{ name: 'Ivy' }])
  const { id: group } = await club.ok('POST', '/groups', { name: 'Crew', members: [bo, cy, ivy] })
  const vote = await nominating(
    { hidesStatements: true },
    { class: { group, name: 'Crew', members: [] }, election: { method: 'borda', seats: 1, openTie: true } },
  )
  for (const member of [cy, ivy]) await nominate(vote, member)
  await vote.begin()
  await vote.cast(bo, [1, 2])
  await vote.cast(cy, [2, 1])
  await vote.end()
  await club.ok('PUT', `/groups/${group}`, { members: [chair] })
  await leave(ivy)
  const runOff = await derive(vote, 'runoff')
  await runOff.desk('plan', (await runOff.desk()).plan)
  const { departed } = await runOff.desk('release', {})
  await t.test('the changed group gives and takes no vote', async () => {
    const barred = async (member: number): Promise<number[]> =>
      (await runOff.as(member, 'json')).json.you.barred
    assert.deepEqual([await barred(bo), await barred(chair)], [[], [1]])
  })
  assert.deepEqual(
    departed.map(({ id }) => id),
    [ivy],
  )
  assert.match((await runOff.as(bo, 'json')).text, /I row/)
  const { notices } = (await runOff.as(cy, 'candidacy', { item: 1, stands: false })).json
  assert.deepEqual(
    notices.map(({ type, name }) => [type, name]),
    [['withdrew', 'cy']],
  )
  await runOff.cast(bo, [1, 2])
  await runOff.end()
  assert.equal((await verifyBoth((await runOff.minutes()).json)).status, 0)
})

test('the minutes say that the time to nominate or to accept was moved', async () => {
  const vote = await nominating({ acceptDays: 2 })
  await nominate(vote, cy)
  const plan = { ...(await vote.desk()).plan, nominationsUntil: `${inHours(1)}:00Z` }
  for (const acceptDays of [2, 2, 1])
    await vote.desk('plan', { ...plan, terms: { ...plan.terms, acceptDays } })
  assert.deepEqual(
    (await vote.as(bo, 'json')).json.notices.map(({ deadline }) => deadline),
    ['nominating', 'accepting'],
  )
  await vote.begin()
  await vote.end()
  assert.match((await vote.minutes('minutes.txt')).text, /Olga moved the deadline for nominations/)
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
})

test('the incidents of an unopened vote lose the name of an erased member, and no other', async () => {
  const [jules] = await club.addMembers([{ name: 'Jules' }])
  const vote = await nominating()
  await vote.nominate('Otto', jules)
  await vote.desk('entry', {
    item: 1,
    act: 'nominate',
    nominee: { member: jules },
    backer: bo,
    receivedOn: inHours(0).slice(0, 10),
  })
  await vote.as(jules, 'candidacy', { item: 1, stands: false })
  await erase(jules)
  assert.deepEqual(
    (await vote.desk()).incidents.map((one) => [one['name'], one['backer']]),
    [
      ['Otto', '–'],
      ['–', 'bo'],
      ['–', undefined],
    ],
  )
})

test("a run-off's minutes name the round before, and say if its names or seats were edited", async () => {
  for (const edit of [null, { answers: ['Quin', 'Sam'] }, { election: { method: 'borda', seats: 2 } }]) {
    const runOff = await derive(await tied(2), 'runoff')
    const { plan } = await runOff.desk()
    Object.assign(plan.questions[0].draft, edit)
    await runOff.desk('plan', plan)
    await runOff.desk('release', {})
    await runOff.end()
    const { text } = await runOff.minutes('minutes.txt')
    assert.match(text, /is the run-off of “Circular resolution”/)
    assert.equal(text.includes('names or seats in this run-off'), edit !== null)
  }
})

test('an election does not open by itself after an outage at the end of its nominations', async () => {
  const votes = [await nominating(), await nominating({ acceptDays: 2 }), await nominating()]
  for (const vote of votes) await nominate(vote, cy)
  const [cut, unaccepted, whole] = votes
  // The server was down for the last 20 minutes, and all three are due to open.
  await moveTime(club.db.sql, cut.id)`
    with silent as (update plenum.long_clock set seen_at = now() - interval '20 minutes'),
      ended(id, minutes) as (values (${cut.id}::int, 10), (${unaccepted.id}, 48 * 60 + 10), (${whole.id}, 30)),
      moved as (update membership_meeting set dateandtime = now() where id in (select id from ended))
    update plenum.long_vote set planned_at = now() - interval '9 days', nominations_until = now() - make_interval(mins => minutes)
    from ended where meeting_id = id`
  await whole.reaches('open')
  for (const vote of [cut, unaccepted]) await vote.reaches('draft')
  await cut.desk('plan', { ...(await cut.desk()).plan, nominationsUntil: `${inHours(2)}:00Z` })
  assert.equal((await cut.desk('release', {})).phase, 'waiting')
  await cut.stand(bo)
  await cut.begin()
  assert.deepEqual((await cut.desk()).questions[0].answers.toSorted(), ['bo', 'cy'])
  assert.equal((await unaccepted.desk('release', {})).phase, 'open')
  await unaccepted.end()
  assert.match((await unaccepted.minutes('minutes.txt')).text, /because the server was down on the last day/)
  assert.equal((await verifyBoth((await unaccepted.minutes()).json)).status, 0)
})

test('nominees and their backers are told when their election is erased', async () => {
  const vote = await nominating()
  await nominate(vote, cy)
  await club.ok('PUT', '/mail', smtp.settings)
  await club.ok('DELETE', `/meetings/${vote.id}`)
  const told = () => smtp.received.flatMap(({ to, text }) => (/deleted.*nominations/s.test(text) ? to : []))
  await until('both are told', () => told().length >= 2, 15_000)
  assert.deepEqual(told().sort(), ['bo@example.org', 'cy@example.org'])
})
