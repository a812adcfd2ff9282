import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { moveTime } from '../../support/move-time.ts'
import { until } from '../../support/until.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', { name: 'Rowing club', language: 'en', zone: 'UTC' })
await club.ok('PUT', '/mail', smtp.settings)
const [ada, bo, cy, di] = await club.addMembers(
  ['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name, email: `${name}@example.org` })),
)
const make = (title, options = {}) => makeLongVote(club, { chair: ada, meeting: { title }, ...options })
const typesOf = (incidents) => incidents.map(({ type }) => type)

async function mailed(subject: string): Promise<string> {
  const find = () => smtp.received.find((one) => one.subject === subject)
  await until(`"${subject}" has come`, () => find() !== undefined, 20_000)
  return find().text
}

/** Makes the opening of a vote of two weeks so many hours overdue. */
const overdue = ({ id }, hours: number) => moveTime(club.db.sql, id)`
  with moved as (update membership_meeting set dateandtime = now() - ${hours}::int * interval '1 hour' where id = ${id})
  update plenum.long_vote set planned_at = now() - interval '30 days', until = now() + ${336 - hours}::int * interval '1 hour'
  where meeting_id = ${id}`

test('a vote whose server was down for all but 12 minutes is counted only with a reason, and all are told', async () => {
  const vote = await make('Dark')
  await vote.cast(ada, 0)
  await vote.wasDown({ left: 0.2, down: 335.8 })
  assert.match(await mailed('Voting was disrupted: Dark (Ada)'), /server was down from.*count will wait/s)
  assert.deepEqual(typesOf((await vote.as(bo, 'json')).json.notices), ['outage'])
  await vote.timeUp()
  await vote.reaches('interrupted')
  assert.match(await mailed('The vote needs a decision: Dark (Ada)'), /server was down from.*count was held/s)
  assert.equal((await vote.at(vote.officers, 'count', {})).json.code, 'needsReason')
  assert.equal((await vote.at(vote.officers, 'count', { reason: 'x'.repeat(501) })).status, 422)
  assert.equal((await vote.as(bo, 'count', { reason: 'I like it' })).json.code, 'notOfficer')
  await vote.desk('count', { reason: 'It is <urgent>' })
  await vote.reaches('over')
  const { json } = await vote.minutes()
  assert.deepEqual([json.facts.format, (await verifyBoth(json)).status], ['plenum-minutes-6', 0])
  assert.match(
    (await vote.minutes('minutes')).text,
    /server was down from.*count was held.*for this reason: “It is &#60;urgent/s,
  )
})

test('a short outage is only recorded, and a restart is not', async () => {
  const vote = await make('Flicker')
  await vote.wasDown({ left: 100, down: 0.2 })
  assert.deepEqual((await vote.desk()).incidents, [])
  await vote.wasDown({ left: 100, down: 0.3 })
  assert.deepEqual(typesOf((await vote.end()).incidents), ['outage'])
})

test('a held vote does not end early, and an extension lifts the hold', async () => {
  const vote = await make('Storm', { terms: { isFinal: true, endsWhenDecided: true } })
  await vote.wasDown({ left: 5, down: 2 })
  for (const member of [ada, bo, cy]) await vote.cast(member, 0)
  await until(
    'the clock has seen the answers',
    async () => (await club.db.sql`select from plenum.long_vote where has_news`).length === 0,
  )
  assert.deepEqual([await vote.phase(), typesOf((await vote.desk()).holds)], ['open', ['outage']])
  assert.deepEqual((await vote.desk('extension', { until: `${inHours(48)}:00Z` })).holds, [])
  await vote.cast(di, 1)
  await vote.reaches('over')
})

test('an extension by a few minutes does not make up for lost days', async () => {
  const vote = await make('Token')
  await vote.wasDown({ left: 0.2, down: 300 })
  assert.deepEqual(typesOf((await vote.desk('extension', { until: `${inHours(0.3)}:00Z` })).holds), [
    'outage',
  ])
  assert.deepEqual((await vote.desk('extension', { until: `${inHours(25)}:00Z` })).holds, [])
})

test('a vote that is counted in spite of a hold still waits for its paper', async () => {
  const vote = await make('Post', { terms: { paperDays: 3 } })
  await vote.wasDown({ left: -1, down: 2 })
  await vote.reaches('interrupted')
  for (const attempt of ['first', 'repeated'])
    assert.equal((await vote.desk('count', { reason: 'All have voted' })).phase, 'collecting', attempt)
  await vote.desk('count', {})
  await vote.reaches('over')
  assert.deepEqual(typesOf((await vote.desk()).incidents), [
    'outage',
    'countedAnyway',
    'collecting',
    'collected',
  ])
})

test('a vote whose question cannot be read gets its outage, and keeps no other vote from closing', async () => {
  const [broken, sound] = [await make('Broken'), await make('Sound')]
  const setKind = (kind) =>
    club.db
      .sql`update plenum.item set draft = draft || jsonb_build_object('kind', ${kind}::text) where meeting_id = ${broken.id}`
  await setKind('riddle')
  await broken.wasDown({ left: 100, down: 1 })
  await sound.end()
  await setKind('motion')
  assert.deepEqual(typesOf((await broken.desk()).incidents), ['outage'])
})

test('a late opening is an incident, and after a tenth of the period the vote waits for a new end', async () => {
  const [little, much] = [
    await make('Little', { phase: 'waiting' }),
    await make('Much', { phase: 'waiting' }),
  ]
  await overdue(little, 33)
  await overdue(much, 34)
  await Promise.all([little.reaches('open'), much.reaches('interrupted')])
  assert.match(await mailed('The vote did not open on time: Little (Ada)'), /was to open on/)
  assert.match(await mailed('The vote needs a decision: Much (Ada)'), /was to open on/)
  assert.equal((await much.at(much.officers, 'count', { reason: 'why not' })).json.code, 'needsNewEnd')
  const { code, text } = (await much.as(bo, 'answers', { answers: [{ item: 1, choice: 0 }] })).json
  assert.deepEqual([code, text], ['voteOver', 'The vote waits for a new end'])
  await much.desk('extension', { until: `${inHours(336)}:00Z` })
  await much.cast(bo, 0)
  assert.deepEqual(typesOf((await much.end()).incidents), ['late', 'extended'])
  assert.deepEqual(typesOf((await little.end()).incidents), ['late'])
})

test('the person in charge is mailed when nobody stands', async () => {
  const questions = [{ ...election('Treasurer'), nominees: [] }]
  const vote = await make('Empty', {
    phase: 'waiting',
    questions,
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await vote.begin('draft')
  assert.match(
    await mailed('The vote did not open on time: Empty (Ada)'),
    /because nobody stood.*draft again/s,
  )
})

test('late tellers are reported once, and cannot shrink the vote to its last hour', async () => {
  const secret = await makeElection(club, {
    chair: ada,
    keys: tellersOf([bo, cy, di]),
    meeting: { title: 'Keys' },
  })
  await overdue(secret.vote, 335)
  assert.match(await mailed('The vote did not open on time: Keys (Ada)'), /tellers had not finished/)
  for (let round = 0; round < 3; round++) await secret.step(bo, cy, di)
  await secret.vote.reaches('interrupted')
  assert.deepEqual(typesOf((await secret.vote.desk()).incidents), ['overdue', 'late'])
})

test('an outage that a clock ahead has recorded hides no later one', async () => {
  const vote = await make('Clock')
  const [from, ahead] = [-200, 48].map((hours) => `${inHours(hours)}:00.000Z`)
  await club.db.sql`
    insert into plenum.long_incident (meeting_id, incident)
    values (${vote.id}, ${JSON.stringify({ type: 'outage', from, until: ahead })}::text::jsonb)`
  await vote.wasDown({ left: -1, down: 30 })
  await vote.reaches('interrupted')
  assert.deepEqual(typesOf((await vote.desk()).incidents), ['outage', 'outage'])
})
