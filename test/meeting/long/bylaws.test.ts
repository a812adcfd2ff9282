// The elections of five organisations, by their published rules. Every result is worked out by hand. The server holds the
// keys, as tellers change no result. PostgreSQL Europe's election is in page/pgeu-election.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { LongTerms } from '../../../src/meeting/long/data.ts'
import { holdersOf } from '../../../src/meeting/voting/seats.ts'
import { ask } from '../../support/assembly.ts'
import { Electorate, makeElection } from '../../support/election.ts'
import { election, inHours, type LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { moveTime } from '../../support/move-time.ts'
import { verifyBoth } from '../../support/verifiers.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const daysAgo = (days: number): string => inHours(-24 * days).slice(0, 10)
const club = await sharedAssociation()
const members = await club.addMembers([
  ...['Ada', 'Bo', 'Pia', 'Quin', 'Rae', 'Sam'].map((name) => ({ name, joined: daysAgo(1000) })),
  { name: 'Tom', joined: daysAgo(120) },
  { name: 'Uma', joined: daysAgo(60) },
  { name: 'Wim', entitled: false, isVoteless: true },
])
const [ada, bo, pia, quin, rae, sam, tom, uma, wim] = members
const [yes, no, abstain] = [0, 1, 2]

const makeGroup = async (name: string, members: number[]): Promise<number> =>
  (await club.ok('POST', '/groups', { name, members })).id
const seenBy = async (vote: LongVote, member: number) => (await vote.as(member, 'json')).json

const callForNominations = (
  terms: Partial<LongTerms>,
  questions: object[],
  meeting = {},
): Promise<LongVote> =>
  makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    meeting,
    terms: { names: 'secret', ...terms },
    questions: questions.map((one) => ({ ...one, nominees: [] })),
    plan: { keys: { holders: 'server' }, nominationsUntil: `${inHours(12)}:00Z` },
  })

/** Each word is the next member's ballot: the initials that it marks, or ranks in this order. A small letter is a no. */
async function cast(vote: LongVote, ballots: string): Promise<void> {
  const [{ answers, election }] = (await vote.desk()).questions
  const isMarked = ['approval', 'each'].includes(election.method)
  for (const [n, ballot] of ballots.split(' ').entries()) {
    const ranks = answers.map(([initial]) =>
      ballot.includes(initial.toLowerCase()) ? -1 : ballot.indexOf(initial) + 1,
    )
    await new Electorate(vote).cast(members[n], isMarked ? ranks.map(Math.sign) : ranks)
  }
}

/** Ends the voting, and fails if a member sees the result. */
async function countUnseen(vote: LongVote): Promise<void> {
  await vote.timeUp()
  await vote.reaches('counted')
  assert.equal((await seenBy(vote, bo)).results, null)
}

async function assertVerified(minutes: object, options = {}): Promise<void> {
  const { status, texts } = await verifyBoth(minutes, options)
  assert.equal(status, 0, texts.join('\n'))
}

/** Who holds the seats, as a member reads it. Both verifiers have to accept the minutes. */
async function seated(vote: LongVote): Promise<string[]> {
  await vote.reaches('over')
  await assertVerified((await vote.minutes()).json)
  const { questions, results } = await seenBy(vote, bo)
  return holdersOf(questions[0].answers, results[0].outcome, results[0].passings).toSorted()
}

/** Holds a meeting whose chair reads out these votes, after `meanwhile`. Its minutes have to cite their check codes. */
async function reportAtMeeting(votes: LongVote[], meanwhile?: () => Promise<void>): Promise<void> {
  const meeting = await club.schedule(ada)
  for (const vote of votes) await vote.desk('report', { meeting, title: 'Results' })
  const [chair, path] = [
    await club.join(meeting, ada),
    `/meeting/${meeting}/${(await club.keys(meeting)).get(ada)}`,
  ]
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  await meanwhile?.()
  for (const n of votes.keys()) {
    assert.equal(await ask(chair, { type: 'goto', item: n + 1 }), 'done')
    const { status, text } = await club.request('POST', `${path}/item.report`, { origin: club.origin })
    assert.equal(status, 200, text)
  }
  assert.equal(await ask(chair, { type: 'finish' }), 'done')
  const { json } = await club.request('GET', `${path}/minutes.json`, {})
  await assertVerified(json)
  for (const [n, vote] of votes.entries())
    await assertVerified((await vote.minutes()).json, { digest: json.facts.incidents[n].code })
}

test('Python Software Foundation: approval, a third as turnout, and the next in place of one too many from an employer', async () => {
  const vote = await callForNominations(
    { isFinal: true, turnout: { need: [1, 3], by: 'heads' }, holdDays: 3 },
    [election('Board', undefined, 'approval', 2)],
  )
  for (const member of [pia, quin, rae, sam]) {
    await vote.nominate(member, bo)
    await vote.stand(member, 'Affiliation: Acme')
  }
  await vote.begin()
  const { ballot } = await new Electorate(vote).ballot(ada, [[1, 1, 1, 1]])
  // Three of eight are just enough. Pia has 3 votes, Quin 2, Sam 1 and Rae none.
  await cast(vote, 'PQS PQ P')
  assert.equal((await vote.as(ada, 'ballot', { ballot })).json.code, 'voteFinal')
  await countUnseen(vote)
  await vote.desk('passover', { item: 1, name: 'Quin', cause: 'ineligible', reason: 'Section 5.15' })
  await vote.desk('announce', {})
  assert.deepEqual(await seated(vote), ['Pia', 'Sam'])
})

test('OpenStreetMap Foundation: 90 days to vote, 180 to stand, Scottish STV, and no associates on the articles', async () => {
  const terms = { memberDays: 90, holdDays: 1 }
  const board = await callForNominations({ ...terms, standingDays: 180, hidesStatements: true }, [
    election('Board', undefined, 'scottish', 2),
  ])
  await assert.rejects(board.stand(tom), /mayNotStand/)
  for (const member of [pia, quin, rae]) await board.stand(member, 'Manifesto')
  assert.doesNotMatch((await board.as(bo, 'json')).text, /Manifesto/)
  await board.begin()
  assert.match((await board.as(bo, 'json')).text, /Manifesto/)
  assert.equal((await seenBy(board, uma)).you.hasVote, false)
  // The quota is 3. Pia's surplus of 3 takes Rae from no vote past Quin's one.
  await cast(board, 'PR PR PR PR PR PR Q')

  const majority = { base: 'decided', need: [3, 4], atLeast: true, tie: 'fails' }
  const articles = await makeElection(club, {
    chair: ada,
    terms,
    meeting: { group: await makeGroup('Normal members', [bo, pia, quin, rae, uma]) },
    questions: [motion('Change the articles?', { majority })],
  })
  for (const member of [bo, pia, quin, rae]) await articles.cast(member, member === bo ? no : yes)
  await reportAtMeeting([board, articles.vote], async () => {
    await Promise.all([board, articles.vote].map(countUnseen))
  })
  assert.deepEqual(await seated(board), ['Pia', 'Rae'])
  const [{ outcome }] = (await seenBy(articles.vote, bo)).results
  assert.deepEqual([outcome.electors, outcome.tally, outcome.carried], [4, [3, 1, 0], true])
})

test('Apache Software Foundation: while the meeting rests, Meek elects the board, and outsiders need more yes than no', async () => {
  const terms = { holdDays: 2 }
  const { vote: board } = await makeElection(club, {
    chair: ada,
    terms,
    questions: [election('Board', ['Pia', 'Quin', 'Rae'], 'meek', 2)],
  })
  const majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
  const admission = await callForNominations({ ...terms, seconders: 1 }, [
    election('New members', undefined, 'each', 30, { majority }),
  ])
  for (const name of ['Kai', 'Lea', 'Max']) {
    await admission.nominate(name, bo, ...(name === 'Max' ? [] : [pia]))
    await admission.desk('entry', {
      item: 1,
      act: 'accept',
      nominee: { member: null, name },
      receivedOn: daysAgo(0),
    })
  }
  await reportAtMeeting([board, admission], async () => {
    await admission.begin()
    assert.equal((await seenBy(board, wim)).you.hasVote, false)
    // Ada's last ballot counts. Pia keeps the quota of 5/3 and passes 7/3 to Rae. With Ada's first, Quin would have won with 2.
    await cast(board, 'Q')
    await cast(board, 'PR PR PR PR Q')
    // Kai has 2 to 1, and Lea 1 to 1.
    await cast(admission, 'KLM KlM kM')
    await Promise.all([board, admission].map(countUnseen))
  })
  assert.deepEqual([await seated(board), await seated(admission)], [['Pia', 'Rae'], ['Kai']])
})

test('Codeberg: the members elect the presidium in secret, and it then votes as a body', async () => {
  const { vote } = await makeElection(club, {
    chair: ada,
    meeting: { until: inHours(14 * 24) },
    questions: [election('Presidium', ['Pia', 'Quin', 'Rae', 'Sam'], 'approval', 3)],
  })
  // Sam has 3 votes, Pia and Rae 2 each, and Quin 1.
  await cast(vote, 'PRS QRS PS')
  await vote.end()
  await reportAtMeeting([vote])
  assert.deepEqual(await seated(vote), ['Pia', 'Rae', 'Sam'])
  const group = await makeGroup(
    'Presidium',
    (await vote.minutes('minutes.winners')).json.map(({ member }) => member),
  )
  const executive = await makeLongVote(club, {
    chair: ada,
    meeting: { group },
    questions: [motion('Appoint Bo to the executive?')],
  })
  await assert.rejects(executive.cast(ada, no), /noVote/)
  for (const member of [pia, rae, sam]) await executive.cast(member, member === sam ? abstain : yes)
  const [{ outcome }] = (await executive.end()).results
  assert.deepEqual([outcome.electors, outcome.tally, outcome.carried], [3, [2, 0, 1], true])
})

test('Datasektionen: two more days to accept, Schulze with "vacant", and the result at the meeting', async () => {
  const schulze = { election: { method: 'schulze', seats: 1, reopen: true } }
  const vote = await callForNominations(
    { acceptDays: 2, holdDays: 14 },
    [election('President', ['Vacant'], 'schulze', 1, schulze)],
    { group: await makeGroup('Ordinary members', members.slice(0, 6)) },
  )
  for (const member of [pia, quin, rae]) await vote.nominate(member, bo)
  await moveTime(club.db.sql, vote.id)`
    update plenum.long_vote set nominations_until = now() - interval '1 day' where meeting_id = ${vote.id}`
  await assert.rejects(vote.nominate(sam, bo), /noNominations/)
  for (const member of [pia, quin]) await vote.stand(member)
  await vote.begin()
  assert.deepEqual((await vote.desk()).questions[0].answers.toSorted(), ['Pia', 'Quin', 'Vacant'])
  // Quin has the fewest first choices, but beats both others by 3 to 2. So does "vacant" beat Pia, who cannot move up.
  await cast(vote, 'PQV PQV VQP VQP QVP')
  await countUnseen(vote)
  await reportAtMeeting([vote])
  assert.deepEqual(await seated(vote), ['Quin'])
  await vote.desk('passover', { item: 1, name: 'Quin', cause: 'declined', reason: 'Studies abroad' })
  assert.deepEqual(await seated(vote), [])
})
