// A freed seat after a run-off, and after candidates have gone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { election, inHours, LongVote, makeLongVote } from '../../../support/long-vote.ts'
import { papersOf } from '../../../support/ranked.ts'
import { sealedAgain, signer, verifyBoth } from '../../../support/verifiers.ts'
import { sharedAssociation } from '../../../support/shared-association.ts'

const club = await sharedAssociation()
const voters = await club.addMembers(['Pia', 'Quin', 'Rae'].map((name) => ({ name })))
const [chair] = voters
const names = ['Ann', 'Ben', 'Cy', 'Dan', 'Eve']
const reason = 'Wrote to us'

async function count(vote: LongVote, ...rankings: number[][]): Promise<LongVote> {
  for (const [n, ranking] of rankings.entries()) await vote.cast(voters[n], ranking)
  await vote.end()
  return vote
}

async function firstRound(orders: string[], method = 'borda'): Promise<LongVote> {
  const questions = [election('Board', names, '', 2, { election: { method, seats: 2, openTie: true } })]
  const rankings = orders.map((order) => [...papersOf(`1 ${order}`, names.length)[0].paper])
  return await count(await makeLongVote(club, { chair, questions }), ...rankings)
}

async function runOffOf(vote: LongVote): Promise<LongVote> {
  const { id } = await club.ok('POST', `/meetings/${vote.id}/runoff`, {})
  const runOff = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
  await runOff.desk('release', {})
  return runOff
}

/** Returns the successors and those who stay tied, which the preview has to foretell. */
async function passOver(vote: LongVote, name: string): Promise<string[][]> {
  const { successor } = await vote.desk('successor', { item: 1, name })
  const { results } = await vote.desk('passover', { item: 1, name, reason, cause: 'declined' })
  const { successors, tied } = results[0].passings.at(-1)
  assert.deepEqual([successor.successors, successor.tied], [successors, tied])
  return [successors, tied]
}

async function verified(vote: LongVote) {
  const { json } = await vote.minutes()
  const { status, texts } = await verifyBoth(json)
  assert.equal(status, 0, texts.join('\n'))
  return json
}

const leave = (member: number, name: string) =>
  club.ok('PUT', `/members/${member}`, {
    name,
    number: null,
    email: null,
    entitled: true,
    left: '2020-01-01',
    weight: '1',
  })

const twoLevel = ['ABCDE', 'ACBDE']
const threeLevel = ['ABCDE', 'ACDBE', 'ADBCE']

test('it skips somebody who withdrew in the run-off', async () => {
  const vote = await firstRound(twoLevel)
  const runOff = await runOffOf(vote)
  await runOff.desk('withdrawal', { item: 1, answer: 1, reason })
  await count(runOff, [1, 2])
  assert.deepEqual(await passOver(vote, 'Ann'), [['Ben', 'Dan'], []])
  await verified(vote)
  assert.match((await vote.minutes('minutes.txt')).text, /no\s+longer\s+available:\s+Cy/)
})

test('where the first count gives the right names the format stays, and the run-off gives nobody a second seat', async () => {
  const vote = await firstRound(twoLevel)
  const runOff = await count(await runOffOf(vote), [1, 2])
  assert.deepEqual(await passOver(vote, 'Ann'), [['Ben', 'Cy'], []])
  await verified(vote)
  assert.deepEqual(await passOver(runOff, 'Ben'), [[], []])
  assert.deepEqual(await passOver(vote, 'Ben'), [['Dan'], []])
})

test('among three who were tied it follows the run-off, and can be undone', async () => {
  for (const method of ['borda', 'schulze', 'scottish']) {
    const vote = await firstRound(threeLevel, method)
    await count(await runOffOf(vote), [3, 2, 1], [3, 2, 1], [3, 1, 2])
    assert.deepEqual(await passOver(vote, 'Ann'), [['Dan', 'Cy'], []], method)
    assert.deepEqual(await passOver(vote, 'Dan'), [['Ben'], []], method)
    for (const name of ['Dan', 'Ann']) await vote.desk('reinstate', { item: 1, name, reason })
    await verified(vote)
  }
})

test('a tie that the run-off leaves gets one run-off of its own', async () => {
  const vote = await firstRound(threeLevel)
  await count(await runOffOf(vote), [3, 2, 1], [2, 3, 1])
  assert.deepEqual(await passOver(vote, 'Ann'), [['Dan'], ['Ben', 'Cy']])
  const second = await count(await runOffOf(vote), [2, 1])
  const [{ answers, election: terms }] = (await second.desk()).questions
  assert.deepEqual([answers, terms.seats], [['Ben', 'Cy'], 1])
  assert.equal((await club.ok('POST', `/meetings/${vote.id}/runoff`, {})).id, second.id)
  await verified(vote)
})

test('a nominee who was erased gets it, until an officer passes them over', async () => {
  const order = ['Fay', 'Gus', 'Hal']
  const nominees = await club.addMembers(order.map((name) => ({ name })))
  const vote = await makeLongVote(club, {
    chair,
    phase: 'waiting',
    questions: [{ ...election('Chair', undefined, 'borda'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  for (const member of nominees) await vote.stand(member)
  await vote.begin()
  await count(
    vote,
    (await vote.desk()).questions[0].answers.map((name) => order.indexOf(name) + 1),
  )
  await leave(nominees[1], 'Gus')
  await club.ok('DELETE', `/members/${nominees[1]}`)
  assert.deepEqual(await passOver(vote, 'Fay'), [['Gus'], []])
  assert.deepEqual(await passOver(vote, 'Gus'), [['Hal'], []])
  await verified(vote)
})

test('it goes to a member who has left, and both verifiers check minutes that have skipped one', async () => {
  const [ivo] = await club.addMembers([{ name: 'Ivo' }])
  const questions = [election('Chair', ['Ann', 'Ivo', 'Cy'], 'scottish')]
  const vote = await makeLongVote(club, { chair, questions, terms: { holdDays: 7 } })
  await vote.cast(chair, [1, 2, 3])
  await vote.timeUp()
  await vote.reaches('counted')
  await leave(ivo, 'Ivo')
  assert.deepEqual(await passOver(vote, 'Ann'), [['Ivo'], []])
  // As version 0.4.0 stored it.
  await club.db.sql`
    update plenum.long_incident set incident = incident || '{"successors": ["Cy"], "unavailable": ["Ivo"]}'
    where meeting_id = ${vote.id} and incident ->> 'type' = 'passedOver'`
  await vote.desk('announce', {})
  await vote.reaches('over')
  const file = await verified(vote)
  const chosen = (...all) => ({ byRunOff: all, successors: all })
  for (const change of [
    { unavailable: [] },
    chosen('Ivo'),
    chosen('Zed'),
    { unavailable: [], ...chosen('Ivo', 'Cy') },
  ]) {
    const forged = sealedAgain(file, (facts) => {
      facts.key = signer.sign('').key
      Object.assign(
        facts.long.incidents.find(({ type }) => type === 'passedOver'),
        change,
      )
    })
    for (const text of (await verifyBoth(forged)).texts) assert.match(text, /not passed on by the rule/)
  }
})
