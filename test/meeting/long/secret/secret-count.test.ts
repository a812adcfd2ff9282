import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { makeBallot } from '../../../../src/belenios/make-ballot.ts'
import { withArchive } from '../../../../src/meeting/long/secret/outcome.ts'
import { findColumns } from '../../../../src/meeting/preparation/meeting-tables.ts'
import { verifyInWorker } from '../../../support/archive.ts'
import { openAssociation } from '../../../support/association.ts'
import { inexactGroup } from '../../../support/belenios-election.ts'
import { makeElection } from '../../../support/election.ts'
import { election, makeLongVote } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { until } from '../../../support/until.ts'
import { sealedAgain, verifyBoth } from '../../../support/verifiers.ts'

const [yes, no] = [0, 1]
const club = await openAssociation({ after }, [], trustingMail)
const [ada, ben, cem] = await club.addMembers(
  ['Ada', 'Ben', 'Cem'].map((name) => ({ name, email: `${name}@example.org` })),
)

/** A vote that needs two ballots, and whose time is up after one member has voted twice. */
async function withOneVoter() {
  const people = await makeElection(club, { chair: ada, terms: { leastBallots: 2 } })
  await people.cast(ben, yes)
  await people.cast(ben, no)
  await people.vote.timeUp()
  await people.vote.reaches('interrupted')
  return people
}

test('too few ballots are never counted, and an extension can bring enough', async () => {
  const people = await withOneVoter()
  const { vote } = people
  const [{ type, ballots, least }] = (await vote.as(cem, 'json')).json.notices
  assert.deepEqual([type, ballots, least], ['fewBallots', 1, 2])
  assert.equal((await vote.at(vote.officers, 'count', { reason: 'We need it' })).json.code, 'tooFewBallots')
  assert.equal((await vote.desk()).secret.stage, 'voting')
  await vote.desk('extension', { until: new Date(Date.now() + 86_400_000).toISOString() })
  await people.cast(cem, yes)
  assert.deepEqual((await vote.end()).results[0].outcome.tally, [1, 1, 0])
  assert.match(
    (await vote.minutes('minutes.txt')).text,
    /Minimum number of ballots: +2[^]*1 of the 2 ballots/,
  )
  const { json } = await vote.minutes()
  assert.deepEqual([json.format, (await verifyBoth(json)).status], ['plenum-minutes-6', 0])
  const forged = sealedAgain(json, (facts) => (facts.long.terms.leastBallots = 3))
  const { status, texts } = await verifyBoth({ ...forged, signature: json.signature })
  assert.equal(status, 1)
  for (const text of texts) assert.match(text, /fewer ballots/)
})

test('a vote with too few ballots can be called off, and nothing is decrypted', async () => {
  const people = await withOneVoter()
  await people.vote.desk('calloff', { reason: 'Too few' })
  await people.vote.reaches('over')
  assert.doesNotMatch(Buffer.from(await people.archive()).toString(), /PartialDecryption/)
  assert.equal((await verifyBoth((await people.vote.minutes()).json)).status, 0)
})

test('the least number is a whole number that the voters can reach, and only for a secret vote', async () => {
  const vote = await makeLongVote(club, { chair: ada, phase: 'draft' })
  const { plan } = await vote.desk()
  for (const [names, leastBallots, code] of [
    ['secret', 4, 'secretFewVoters'],
    ['secret', 0, 'invalid'],
    ['secret', 1.5, 'invalid'],
    ['totals', 2, 'invalid'],
  ]) {
    const terms = { ...plan.terms, names, leastBallots }
    assert.equal(
      (await vote.at(vote.officers, 'plan', { ...plan, terms, keys: { holders: 'server' } })).json.code,
      code,
    )
  }
})

test('a ranking that is not the embedding of its numbers is unread in the minutes', async () => {
  const people = await makeElection(club, {
    chair: ada,
    questions: [election('Chair', ['Ann', 'Bo'], 'scottish')],
  })
  const { vote } = people
  await people.cast(ada, [1, 2])
  const { secret } = (await vote.as(ben, 'json')).json
  await vote.as(ben, 'ballot', await makeBallot({ ...secret, choices: [[2, 1]] }, undefined, inexactGroup()))
  const [{ outcome }] = (await vote.end()).results
  assert.deepEqual([outcome.tally, outcome.unread], [[1, 0], 1])
  const verdict = await verifyInWorker(await people.archive(), { code: null, digest: null })
  assert.equal(withArchive({ facts: (await vote.minutes()).json.facts, checks: [] }, verdict).at(-1).ok, true)
})

test('after the count no row ties a member to a ballot, and the turnout stays', async (t) => {
  const { sql } = club.db
  await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
  await club.ok('PUT', '/mail', (await openMailServer(t)).settings)
  const people = await makeElection(club, { chair: ada })
  const { vote } = people
  const cast = [await people.cast(cem, no), await people.cast(cem, yes), await people.cast(ada, yes)]
  const traces = cast.flatMap(({ ballot, tracker }) => [tracker, JSON.parse(ballot).credential])
  async function linking(): Promise<string[]> {
    const tables = []
    for (const { table } of await findColumns(sql, 'member_id')) {
      const text = JSON.stringify(await sql`select t::text from ${sql(table)} t`)
      if (traces.some((trace) => text.includes(trace))) tables.push(table)
    }
    return tables.sort()
  }
  assert.deepEqual(await linking(), ['plenum.election_credential', 'plenum.post'])
  const { voters } = await vote.end()
  await until(
    'no receipt waits',
    async () =>
      (await sql`select from plenum.post where kind = 'receipt' and due_at is not null`).length === 0,
  )
  assert.deepEqual(await linking(), [])
  assert.deepEqual(
    voters.map(({ answered }) => answered),
    [1, 0, 1],
  )
  assert.equal((await vote.minutes()).json.facts.long.voted.members, 2)
  for (const member of [ada, ben, cem]) {
    const { secret } = (await vote.as(member, 'json')).json
    assert.deepEqual([secret.cast, secret.hasVoted], [null, member !== ben])
  }
  assert.deepEqual(
    (await vote.as(ben, 'codes')).json.codes,
    cast
      .slice(1)
      .map(({ tracker }) => tracker)
      .sort(),
  )
})
