import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeElection } from '../../support/election.ts'
import { answersOf, election, LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { Random, seed } from '../../support/random.ts'
import { papersOf } from '../../support/ranked.ts'
import { sealedAgain, verifyBoth } from '../../support/verifiers.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const weights = ['1', '2.5', '3', '0.25', '7', '1', '1']
const members = await club.addMembers(weights.map((weight, n) => ({ name: `Member ${n}`, weight })))
const [chair] = members
const names = ['Ann', 'Ben', 'Cy', 'Dan', 'Eve']
const electing = (question: string, method: string, seats: number, more = {}) =>
  election(question, names, method, seats, { election: { method, seats, openTie: true, ...more } })
const ranks = (order: string): number[] => [...papersOf(`1 ${order}`, names.length)[0].paper]
const random = new Random(seed)
const drawRanking = (): number[] => {
  const left = [1, 2, 3, 4, 5]
  return names.map(() => left.splice(random.below(left.length), 1)[0])
}

/** Adds up as pgeu-system does: a row for each voter and candidate, with 1 for the last choice. */
async function summed(rankings: number[][], by: string[] = [], withdrawn = -1): Promise<number[]> {
  const votes = rankings.flatMap((paper, voter) =>
    paper.map((place, candidate) => ({ voter, candidate, place, weight: by[voter] ?? '1' })),
  )
  const rows = await club.db.sql`
    select candidate, sum(score * weight) points from (
      select candidate, weight, row_number() over (partition by voter order by place desc) score
      from json_to_recordset(${JSON.stringify(votes)}::text::json) v(voter int, candidate int, place int, weight numeric)
      where candidate <> ${withdrawn}) scored
    group by candidate`
  return names.map((_, n) => Number(rows.find(({ candidate }) => candidate === n)?.points ?? 0))
}

async function counted(vote: LongVote) {
  const { results } = await vote.end()
  const { status, texts } = await verifyBoth((await vote.minutes()).json)
  assert.equal(status, 0, texts.join('\n'))
  return results.map(({ outcome }) => outcome)
}

const pointsIn = ({ election }): number[] => election.ranked.points.map(Number)

async function runOffOf(vote: { id: number }): Promise<LongVote> {
  const { id } = await club.ok('POST', `/meetings/${vote.id}/runoff`, {})
  return new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
}

const ballotOf = async (vote: LongVote): Promise<string[]> =>
  (await vote.desk()).questions.map(
    ({ label, answers, election }) => `${label}. ${election.method}: ${election.seats} of ${answers.join()}`,
  )

test('the points of an open vote are a sum in SQL: by heads, by shares, and without a withdrawn name', async () => {
  for (const shown of ['shown', 'totals'] as const) {
    const questions = [
      electing('Heads', 'borda', 2),
      electing('Shares', 'borda', 2, { by: 'shares' }),
      electing('Left', 'borda', 2),
    ]
    const vote = await makeLongVote(club, { chair, questions, terms: { names: shown } })
    assert.match((await vote.as(chair, 'answers', { answers: answersOf([ranks('ABCD')]) })).text, /rankAll/)
    const cast = members.map(drawRanking)
    for (const [n, paper] of cast.entries()) await vote.cast(members[n], paper, paper, paper)
    await vote.desk('withdrawal', { item: 3, answer: 1, reason: 'Moved away' })
    assert.deepEqual((await counted(vote)).map(pointsIn), [
      await summed(cast),
      await summed(cast, weights),
      await summed(cast, [], 1),
    ])
  }
})

test('in a secret vote a partial ranking is void, and a tie leads to a secret run-off', async () => {
  const people = await makeElection(club, { chair, questions: [electing('Board', 'borda', 2)] })
  const cast = ['ABCDE', 'ACDBE', 'ADBCE'].map(ranks)
  for (const [n, paper] of [...cast, ranks('B'), ranks('')].entries()) await people.cast(members[n], paper)
  const [outcome] = await counted(people.vote)
  assert.deepEqual([pointsIn(outcome), outcome.unread, outcome.blank], [await summed(cast), 1, 1])
  const next = await runOffOf(people.vote)
  assert.deepEqual(await ballotOf(next), ['1. borda: 1 of Ben,Cy,Dan'])
  assert.equal((await next.desk('release', {})).secret.stage, 'voting')
})

test('by every method a tie stays open, and its one run-off has the same voters and lasts a week', async () => {
  const marked = (orders: string[]) => orders.map((order) => ranks(order).map(Math.sign))
  const [level, pairs] = [['ABCDE', 'ACDBE', 'ADBCE'].map(ranks), marked(['AB', 'AC', 'AD'])]
  const cases = {
    borda: level,
    schulze: level,
    scottish: level,
    meek: level,
    limited: pairs,
    approval: pairs,
    each: pairs,
    single: marked(['B', 'C', 'D']),
  }
  const questions = Object.keys(cases).map((method) => electing(method, method, method === 'single' ? 1 : 2))
  const vote = await makeLongVote(club, { chair, questions: [motion('Buy?'), ...questions] })
  for (const n of [0, 1, 2])
    await vote.cast(members[n], 0, ...Object.values(cases).map((papers) => papers[n]))
  await assert.rejects(runOffOf(vote), /noRunOff/)
  await counted(vote)
  const forged = sealedAgain(
    (await vote.minutes()).json,
    ({ polls }) => delete polls[1].decision.election.openTie,
  )
  assert.equal((await verifyBoth(forged)).status, 1)

  await club.addMembers([{ name: 'Newcomer' }])
  const [next, again] = await Promise.all([runOffOf(vote), runOffOf(vote)])
  assert.equal(again.id, next.id)
  assert.deepEqual(
    await ballotOf(next),
    Object.keys(cases).map((method, n) => `${n + 1}. ${method}: 1 of Ben,Cy,Dan`),
  )
  const { opens, until, voters } = await next.desk('release', {})
  assert.deepEqual(
    [Math.round((Date.parse(until) - Date.parse(opens)) / 86_400_000), voters.length],
    [7, members.length],
  )
  await next.cast(chair, null, [2, 1, 3])
  assert.deepEqual((await counted(next))[0].election.elected, [1])
  for (const other of [next, { id: await club.schedule(chair) }])
    await assert.rejects(runOffOf(other), /noRunOff/)
})

test('a run-off waits for the announcement, leaves out who has stepped down, and keeps who can still win', async () => {
  const questions = [electing('Board', 'borda', 2), electing('Chair', 'scottish', 1)]
  const vote = await makeLongVote(club, { chair, questions, terms: { holdDays: 7 } })
  const board = ['ABCDE', 'ACDBE', 'ADBCE']
  // Ann leads, but Ben or Cy would win with the other's ballots.
  for (const [n, order] of ['A', 'A', 'A', 'BC', 'BC', 'CB', 'CB'].entries())
    await vote.cast(members[n], ranks(board[n] ?? ''), ranks(order))
  await vote.timeUp()
  await vote.reaches('counted')
  await assert.rejects(runOffOf(vote), /noRunOff/)
  await vote.desk('passover', { item: 1, name: 'Cy', cause: 'declined', reason: 'Steps down' })
  await vote.desk('announce', {})
  await vote.reaches('over')
  assert.deepEqual(await ballotOf(await runOffOf(vote)), [
    '1. borda: 1 of Ben,Dan',
    '2. scottish: 1 of Ann,Ben,Cy',
  ])
})
