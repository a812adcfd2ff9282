import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { everybody } from '../../../src/meeting/long/data.ts'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { answersOf, election, inHours, LongVote, makeLongVote } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { moveTime } from '../../support/move-time.ts'
import { backUp, confirmReal, restore } from '../../support/restore.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after }, ['-rate', '0'], trustingMail)
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', { name: 'Rowing club', language: 'en', zone: 'UTC', organiser: 'Olga' })
await club.ok('PUT', '/mail', smtp.settings)
const [ada, bo, cy, di] = await club.addMembers([
  { name: 'Ada' },
  { name: 'Bo', email: 'bo@example.org' },
  { name: 'Cy' },
  { name: 'Di' },
])
const reason = 'A slip'
const make = (options = {}) => makeLongVote(club, { chair: ada, ...options })
const typesOf = (incidents) => incidents.map(({ type }) => type)
const refusal = async (vote: LongVote, route: string, body: object) =>
  (await vote.at(vote.officers, route, body)).json.code
const nominating = (terms = {}) =>
  make({
    phase: 'waiting',
    terms,
    questions: [{ ...election('Treasurer'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })

async function held(names = ['Pia', 'Quin']): Promise<LongVote> {
  const vote = await make({ questions: [election('Treasurer', names)], terms: { holdDays: 2 } })
  await vote.cast(
    bo,
    names.map((_, n) => Number(n === 0)),
  )
  await vote.timeUp()
  await vote.reaches('counted')
  return vote
}

test('a vote is called off during its nominations, members are told, and its copy keeps the nominees', async () => {
  const vote = await nominating()
  await vote.stand(cy)
  assert.equal((await vote.as(bo, 'calloff', { reason })).json.code, 'notOfficer')
  for (const _ of [1, 2])
    assert.deepEqual(typesOf((await vote.desk('calloff', { reason })).incidents), ['calledOff'])
  const { phase, calledOff, results } = (await vote.as(bo, 'json')).json
  assert.deepEqual([phase, calledOff, results], ['over', reason, null])
  const mail = () => smtp.received.find(({ subject }) => subject.includes('called off'))
  await until('Bo is told', () => mail() !== undefined, 20_000)
  assert.match(mail().text, /The reason: A slip/)
  assert.doesNotMatch(mail().text, /minutes/)
  assert.equal((await vote.minutes()).status, 404)
  assert.equal((await vote.as(di, 'candidacy', { item: 1, stands: true })).json.code, 'noNominations')
  assert.equal((await vote.as(cy, 'candidacy', { item: 1, stands: false })).json.code, 'voteOver')
  assert.equal(
    await refusal(vote, 'entry', { item: 1, act: 'remove', nominee: { member: cy }, reason }),
    'noNominations',
  )
  assert.equal((await vote.desk('release', {})).phase, 'over')
  const { id } = await club.ok('POST', `/meetings/${vote.id}/copy`, {})
  const copy = await new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path).desk(
    'release',
    {},
  )
  assert.deepEqual([copy.phase, copy.questions[0].nominees[0].name], ['waiting', 'Cy'])
  await club.ok('DELETE', `/meetings/${vote.id}`)
})

test('so is one that could not open, or waits for its tellers', async () => {
  const empty = await nominating()
  await empty.begin('draft')
  assert.equal((await empty.desk('calloff', { reason })).phase, 'over')
  const secret = await makeElection(club, { chair: ada, keys: tellersOf([bo, cy, di]) })
  await secret.step(bo)
  assert.equal((await secret.vote.desk('calloff', { reason })).phase, 'over')
  const { json } = await club.request('GET', `${await secret.vote.pathOf(cy)}/teller.json`, {})
  assert.equal(json.stage, 'abandoned')
})

test('a vote that waits for paper is called off only if it is held', async () => {
  const vote = await make({ terms: { paperDays: 3 } })
  await vote.timeUp()
  await vote.reaches('collecting')
  assert.equal(await refusal(vote, 'calloff', { reason }), 'voteOver')
  await vote.wasDown({ left: -3, down: 2 })
  await vote.desk('calloff', { reason })
  await vote.reaches('over')
})

test('no command cuts nominations short, or changes a vote whose time is up', async () => {
  const vote = await nominating({ acceptDays: 1, paperDays: 1, holdDays: 1 })
  await vote.stand(cy)
  const chair = await club.join(vote.id, ada)
  const motion = { type: 'newpoll', kind: 'motion', question: 'Boat?' }
  assert.equal(await ask(chair, motion), 'done')
  assert.match(await ask(chair, { type: 'open' }), /has not ended/)
  const endNominations = (hoursAgo: number) => moveTime(club.db.sql, vote.id)`
    update plenum.long_vote set nominations_until = now() - ${hoursAgo}::int * interval '1 hour' where meeting_id = ${vote.id}`
  await endNominations(1)
  assert.match(await ask(chair, { type: 'open' }), /has not ended/)
  await endNominations(25)
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  assert.deepEqual((await vote.desk()).questions[0].answers, ['Cy'])
  await vote.wasDown({ left: -1, down: 2 })
  const commands = [
    motion,
    { type: 'vote', question: 'Boat?', vote: 0 },
    ...['open', 'finish', 'endpoll', 'abortpoll'].map((type) => ({ type })),
  ]
  for (const [phase, next] of [['interrupted', { reason }], ['collecting', {}], ['counted']] as const) {
    await vote.reaches(phase)
    for (const command of commands)
      assert.notEqual(await ask(chair, command), 'done', `${command.type} in ${phase}`)
    if (next) await vote.desk('count', next)
  }
})

test('no repeated request to count ends the days for paper', async () => {
  const vote = await make({ terms: { paperDays: 3 } })
  await vote.wasDown({ left: -1, down: 2 })
  for (const _ of [1, 2]) assert.equal(await refusal(vote, 'count', {}), 'needsReason')
  for (const one of [reason, reason, 'Another officer'])
    assert.equal((await vote.desk('count', { reason: one })).phase, 'collecting')
  await vote.desk('count', {})
  await vote.reaches('over')
})

test('a paper that decides a vote can be taken back for a day', async () => {
  const terms = { isFinal: true, endsWhenDecided: true, majority: everybody }
  const [vote, prompt] = [await make({ terms }), await make({ terms })]
  const paper = { member: cy, receivedOn: inHours(0).slice(0, 10), answers: answersOf([1]) }
  await vote.desk('paper', { ...paper, defersEnd: true })
  await prompt.desk('paper', paper)
  await prompt.reaches('over')
  await vote.desk('paper', { ...paper, answers: [], reason })
  await vote.desk('paper', { ...paper, member: di, defersEnd: true })
  await moveTime(club.db.sql, vote.id)`
    update plenum.long_incident set happened_at = happened_at - interval '24 hours' where meeting_id = ${vote.id}`
  await vote.reaches('over')
  const { json } = await vote.minutes()
  assert.deepEqual([json.facts.long.ending, (await verifyBoth(json)).status], ['decided', 0])
})

test('a candidate in charge sees no held result and changes no seat, and the minutes name an organiser who stands', async () => {
  const [vote, other] = [await held(['Pia', 'ada', 'Olga']), await held()]
  const passing = { item: 1, name: 'Pia', reason, cause: 'ineligible' }
  const draftOf = async (one: LongVote) =>
    (await club.request('GET', `${await one.pathOf(ada)}/minutes`, {})).status
  assert.deepEqual([await draftOf(vote), await draftOf(other)], [403, 200])
  assert.equal((await other.as(ada, 'passover', passing)).status, 200)
  assert.equal((await vote.as(ada, 'desk')).json.code, 'ownElection')
  for (const route of ['successor', 'passover', 'announce'])
    for (const name of ['Pia', 'Olga'])
      assert.equal((await vote.as(ada, route, { ...passing, name })).json.code, 'ownElection', route)
  assert.equal(await vote.phase(), 'counted')
  await vote.desk('announce', {})
  await vote.reaches('over')
  assert.equal((await vote.as(ada, 'passover', passing)).json.code, 'ownElection')
  await vote.desk('passover', passing)
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
  assert.match(
    (await vote.minutes('minutes')).text,
    /Olga could see the result.*Olga has the name or e-mail address of a candidate/s,
  )
})

test('an outage over the last day of a held result puts its announcement off', async () => {
  const vote = await held()
  await moveTime(club.db.sql, vote.id)`
    with silent as (update plenum.long_clock set seen_at = now() - interval '30 hours')
    update plenum.long_vote set held_until = now() - interval '1 hour' where meeting_id = ${vote.id}`
  await (await make()).end()
  const { phase, heldUntil, holds, incidents } = await vote.desk()
  assert.deepEqual([phase, holds, typesOf(incidents)], ['counted', [], ['counted', 'outage', 'postponed']])
  assert.ok(heldUntil > inHours(23) && heldUntil < inHours(25))
  await vote.desk('announce', {})
  await vote.reaches('over')
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
})

test('so does a restore', async () => {
  const vote = await held()
  await restore(club, await backUp(club))
  await club.db.sql`update plenum.long_vote set held_until = now() where meeting_id = ${vote.id}`
  club.cookie = await club.signIn()
  await confirmReal(club)
  const { phase, heldUntil, notices } = (await vote.as(bo, 'json')).json
  assert.deepEqual([phase, typesOf(notices)], ['counted', ['restoredResult', 'postponed']])
  assert.ok(heldUntil > inHours(23))
})
