// The terms "one office each" and "needs a proposer".
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { holdersOf } from '../../../../src/meeting/voting/seats.ts'
import { election, inHours, LongVote, makeLongVote } from '../../../support/long-vote.ts'
import { papersOf } from '../../../support/ranked.ts'
import { until } from '../../../support/until.ts'
import { sealedAgain, signer, verifyBoth } from '../../../support/verifiers.ts'
import { sharedAssociation } from '../../../support/shared-association.ts'

const club = await sharedAssociation()
const voters = await club.addMembers(['Pia', 'Quin', 'Rae', 'Sam'].map((name) => ({ name })))
const [chair] = voters
const names = ['Ann', 'Ben', 'Cy', 'Dan']
const titles = ['Commodore', 'Trea\u202esurer\u200f', 'Bosun']
const reason = 'Wrote to us'

const officeAt = (n: number, seats = 1) =>
  election(titles[n], names, '', 1, { election: { method: 'borda', seats, openTie: true } })

async function count(vote: LongVote): Promise<LongVote> {
  const { terms } = await vote.desk()
  await vote.timeUp()
  await vote.reaches(terms.holdDays ? 'counted' : 'over')
  return vote
}

/** Each ballot has a ranking by initials for each office. */
async function elect(ballots: string[][], terms = {}, seats: number[] = []): Promise<LongVote> {
  const questions = ballots[0].map((_, n) => officeAt(n, seats[n]))
  const vote = await makeLongVote(club, { chair, questions, terms: { oneOffice: true, ...terms } })
  for (const [n, orders] of ballots.entries())
    await vote.cast(voters[n], ...orders.map((order) => [...papersOf(`1 ${order}`, 4)[0].paper]))
  return await count(vote)
}

const voteWith = async (id: number) =>
  new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)

async function runOffOf(vote: LongVote): Promise<LongVote> {
  const runOff = await voteWith((await club.ok('POST', `/meetings/${vote.id}/runoff`, {})).id)
  await runOff.desk('release', {})
  return runOff
}

/** The holders of each office. Signed minutes have to pass both verifiers. */
async function seats(vote: LongVote): Promise<string[]> {
  const { results, questions, phase } = await vote.desk()
  if (phase === 'over') {
    const { status, texts } = await verifyBoth((await vote.minutes()).json)
    assert.equal(status, 0, texts.join('\n'))
  }
  return results!.map(({ outcome, passings }, n) => holdersOf(questions[n].answers, outcome, passings).join())
}

const declining = (item: number, name: string) => ({ item, name, reason, cause: 'declined' })
const refusal = async (vote: LongVote, route: string, body: object) =>
  (await vote.at(vote.officers, route, body)).json.code

async function assertForged(file, change: (long) => void, why: RegExp): Promise<void> {
  const { status, texts } = await verifyBoth(
    sealedAgain(file, (facts) => {
      facts.key = signer.sign('').key
      change(facts.long)
    }),
  )
  assert.equal(status, 1)
  assert.match(texts.join('\n'), why)
}

test('a winner keeps the first office, and minutes, decisions and the public result say why', async () => {
  const vote = await elect([['ABCD', 'ABCD', 'ABCD']])
  assert.deepEqual(await seats(vote), ['Ann', 'Ben', 'Cy'])
  const listed = async () =>
    await club.db.sql`select result from plenum.decision where meeting_id = ${vote.id} order by place`
  await until('it is listed', async () => (await listed()).length > 0)
  for (const text of [
    (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' '),
    (await listed())[1].result.en,
    JSON.stringify(await club.ok('GET', `/meetings/${vote.id}/published`)),
  ]) {
    assert.match(text, /Ann was already elected in “Commodore”/)
    assert.doesNotMatch(text, /declined|not eligible|Withdrew/)
  }
  assert.equal(await refusal(vote, 'reinstate', declining(2, 'Ann')), 'holdsOtherOffice')
  assert.equal(await refusal(vote, 'passover', { ...declining(1, 'Ann'), cause: 'otherOffice' }), 'invalid')

  const { json } = await vote.minutes()
  await assertForged(json, (long) => long.incidents.pop(), /holds two offices/)
  await assertForged(json, (long) => delete long.terms.oneOffice, /no such rule/)
  for (const change of [{ office: 'Commodore' }, { heldIn: 99 }])
    await assertForged(json, (long) => Object.assign(long.incidents.at(-1), change), /without holding/)
})

test('without the term one person wins both', async () => {
  assert.deepEqual(await seats(await elect([['ABCD', 'ABCD']], { oneOffice: false })), ['Ann', 'Ann'])
})

test('declining moves the later offices as foretold, and can be undone, whether the result is held or signed', async () => {
  for (const terms of [{}, { holdDays: 3 }]) {
    const vote = await elect([['ABCD', 'ACBD', 'BDAC']], terms)
    if (terms.holdDays) assert.doesNotMatch((await vote.as(voters[1], 'json')).text, /otherOffice/)
    const { successor } = await vote.desk('successor', { item: 1, name: 'Ann' })
    assert.deepEqual(
      successor.follows.map(({ type, name }) => `${type} ${name}`),
      ['reinstated Ann', 'passedOver Ben'],
    )
    assert.deepEqual(await seats(vote), ['Ann', 'Cy', 'Ben'])
    await vote.desk('passover', declining(1, 'Ann'))
    assert.deepEqual(await seats(vote), ['Ben', 'Ann', 'Dan'])
    await vote.desk('reinstate', declining(1, 'Ann'))
    assert.deepEqual(await seats(vote), ['Ann', 'Cy', 'Ben'])
  }
})

test('a freed seat skips the holder of an earlier office', async () => {
  const vote = await elect([['ABCD', 'BACD']])
  await vote.desk('passover', declining(2, 'Ben'))
  assert.deepEqual(await seats(vote), ['Ann', 'Cy'])
  for (let n = 0; n < 2; n++) await vote.desk('reinstate', declining(2, 'Ben'))
  assert.deepEqual(await seats(vote), ['Ann', 'Ben'])
})

test('a tie with the holder of an earlier office needs no run-off', async () => {
  const vote = await elect([
    ['ABCD', 'ABCD'],
    ['ABCD', 'BACD'],
  ])
  assert.deepEqual(await seats(vote), ['Ann', 'Ben'])
  assert.equal((await club.call('POST', `/meetings/${vote.id}/runoff`, {})).json.error, 'noRunOff')
})

test('the winner of a run-off loses a later office once it is announced, and gets it back by declining', async () => {
  const vote = await elect(
    [
      ['ABCD', 'ACBD'],
      ['BACD', 'ACBD'],
    ],
    { holdDays: 3 },
  )
  await vote.desk('announce', {})
  await vote.reaches('over')
  const runOff = await runOffOf(vote)
  await runOff.cast(chair, [1, 2])
  await count(runOff)
  assert.deepEqual(await seats(vote), ['', 'Ann'])
  await runOff.desk('announce', {})
  await runOff.reaches('over')
  assert.deepEqual(await seats(vote), ['', 'Cy'])
  await runOff.desk('passover', declining(1, 'Ann'))
  assert.deepEqual([await seats(runOff), await seats(vote)], [['Ben'], ['', 'Ann']])
})

test('a run-off keeps its seat, and passes over somebody who has moved up meanwhile', async () => {
  const vote = await elect([
    ['ABCD', 'ABCD'],
    ['ABCD', 'ACBD'],
  ])
  const runOff = await runOffOf(vote)
  await vote.desk('passover', declining(1, 'Ann'))
  await runOff.cast(chair, null, [1, 2])
  assert.deepEqual([await seats(await count(runOff)), await seats(vote)], [['Cy'], ['Ben', '']])
})

test('a seat beside a tie waits for its run-off, and then follows it', async () => {
  const vote = await elect(
    [
      ['ABCD', 'BCDA'],
      ['ABCD', 'BDCA'],
    ],
    {},
    [1, 2],
  )
  const runOff = await runOffOf(vote)
  assert.equal(await refusal(vote, 'passover', declining(1, 'Ann')), 'hasRunOff')
  await runOff.cast(chair, null, [2, 1])
  await count(runOff)
  await vote.desk('passover', declining(1, 'Ann'))
  assert.deepEqual(await seats(vote), ['Ben', 'Cy,Dan'])
})

test('a run-off ends even if the first minutes take no supplement', async () => {
  const vote = await elect([
    ['ABCD', 'ACBD'],
    ['BACD', 'ACBD'],
  ])
  const runOff = await runOffOf(vote)
  await club.db.sql`update plenum.minutes set key = 'another' where meeting_id = ${vote.id}`
  await runOff.cast(chair, [1, 2])
  assert.equal((await runOff.end()).incidents.at(-1)?.type, 'officesUnsettled')
})

test('a copy keeps the term, and its opening reports a change of it or of the order', async () => {
  const vote = await elect([['ABCD', 'ABCD']])
  for (const [what, change] of [
    ['order', (plan) => plan.questions.reverse()],
    ['terms', (plan) => (plan.terms.oneOffice = false)],
  ] as const) {
    const copy = await voteWith((await club.ok('POST', `/meetings/${vote.id}/copy`, {})).id)
    const { plan } = await copy.desk()
    change(plan)
    await copy.desk('plan', plan)
    const { incidents } = await copy.desk('release', {})
    assert.deepEqual(
      incidents.flatMap((one) => (one.type === 'changed' ? one.what : [])),
      [what],
    )
  }
})

test('somebody who comes forward needs a proposer besides the seconder', async () => {
  const [pia, quin, rae, sam] = voters
  const vote = await makeLongVote(club, {
    chair,
    phase: 'waiting',
    terms: { seconders: 1 },
    questions: [{ ...election('Commodore'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  const back = async (by: number, act: string, member: number) =>
    (await vote.as(by, 'nomination', { item: 1, act, nominee: { member } })).json.code
  for (const member of [rae, sam]) {
    await vote.stand(member)
    await back(quin, 'second', member)
  }
  assert.equal(await back(pia, 'nominate', rae), 'alreadyNominated')
  const { plan } = await vote.desk()
  await vote.desk('plan', { ...plan, terms: { ...plan.terms, needsProposer: true } })
  for (const by of [rae, quin]) assert.equal(await back(by, 'nominate', rae), 'ownNomination')
  await vote.nominate(rae, pia)
  assert.equal(await back(sam, 'nominate', rae), 'alreadyNominated')
  await vote.begin()
  const { questions, incidents } = await vote.end()
  assert.deepEqual(questions[0].answers, ['Rae'])
  assert.equal(incidents[0].type, 'proposerChanged')
  assert.equal(incidents.find((one) => one.type === 'leftOff')?.cause, 'unproposed')
  await seats(vote)
  await assertForged(
    (await vote.minutes()).json,
    (long) => delete long.nominations.items[0].nominees[0].proposer,
    /nominated and seconded/,
  )
})

/** Each office has the initials that the voters mark, one each. */
async function markOne(method: string, offices: string[], answers = names): Promise<LongVote> {
  const questions = offices.map((_, n) => election(titles[n], answers, method))
  const vote = await makeLongVote(club, { chair, questions, terms: { oneOffice: true } })
  for (const [n, voter] of voters.entries())
    await vote.cast(
      voter,
      ...offices.map((marks) => answers.map(([initial]) => Number(initial === marks[n]))),
    )
  return vote
}

test('a tick in the list of members chooses no winner', async () => {
  const vote = await markOne('limited', ['AAAA', 'AAAQ'], ['Ann', 'Quin', 'Cy'])
  const tick = (entitled: boolean) =>
    club.ok('PUT', `/members/${voters[1]}`, {
      name: 'Quin',
      number: null,
      email: null,
      left: null,
      weight: '1',
      entitled,
    })
  await tick(false)
  await count(vote)
  await tick(true)
  assert.deepEqual(await seats(vote), ['Ann', 'Quin'])
})

test('a seat returns though its successor has declined meanwhile, and that entry stays in force', async () => {
  const vote = await elect([['ADBC', 'ABCD']])
  for (const [route, item, name, expected] of [
    ['passover', 2, 'Ben', ['Ann', 'Cy']],
    ['passover', 1, 'Ann', ['Dan', 'Ann']],
    ['passover', 2, 'Ann', ['Dan', 'Cy']],
    ['reinstate', 2, 'Ann', ['Dan', 'Ann']],
    ['reinstate', 1, 'Ann', ['Ann', 'Cy']],
    ['reinstate', 2, 'Ben', ['Ann', 'Ben']],
  ] as const) {
    await vote.desk(route, declining(item, name))
    assert.deepEqual(await seats(vote), expected, `${route} ${item} ${name}`)
  }
})

test('where nobody else has enough, the rest have a run-off without those who hold an office', async () => {
  const vote = await count(await markOne('single', ['AAAA', 'AAAB', 'AABC']))
  assert.deepEqual(await seats(vote), ['Ann', '', ''])
  const runOff = await runOffOf(vote)
  assert.deepEqual(
    (await runOff.desk()).questions.map(({ answers }) => answers.join()),
    ['Ben,Cy,Dan', 'Ben,Cy'],
  )
  await runOff.cast(chair, null, [1, 0, 0], [0, 1])
  assert.deepEqual(await seats(await count(runOff)), ['Ben', 'Cy'])
  const { json } = await vote.minutes()
  assert.equal(json.format, 'plenum-minutes-6')
  for (const change of [{ runOff: ['Ben', 'Dan'] }, { successors: ['Ben'] }])
    await assertForged(
      json,
      (long) => Object.assign(long.incidents.at(-1), change),
      /not passed on by the rule/,
    )
})

test('a single name that is left gets a yes or a no, and then gives up a later office', async () => {
  const vote = await count(await markOne('single', ['AAAA', 'AAAB', 'BBBB'], ['Ann', 'Ben']))
  const runOff = await runOffOf(vote)
  assert.equal((await runOff.desk()).questions[0].election.method, 'each')
  await runOff.cast(chair, null, [1])
  assert.deepEqual([await seats(await count(runOff)), await seats(vote)], [['Ben'], ['Ann', '', '']])
})
