import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { longPresets } from '../../../src/meeting/long/presets.ts'
import { resumeVotes } from '../../../src/meeting/long/restored.ts'
import { houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { answersOf, election, inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer } from '../../support/mail-server.ts'
import { pauseAt } from '../../support/paused-write.ts'
import { connectProgram } from '../../support/program.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after }, ['-rate', '0'])
await club.ok('PUT', '/association', { name: 'Club', language: 'en', zone: 'UTC', organiser: 'Olga' })
const members = ['Ada', 'Bo', 'Cy'].map((name, n) => ({
  name,
  number: `${n + 1}`,
  email: `${n}@example.org`,
}))
const [ada, bo, cy] = await club.addMembers(members)
const board = { ...longPresets.board.terms, showsTotals: true }

async function decided(terms = {}) {
  const vote = await makeLongVote(club, { chair: ada, terms: { ...board, ...terms } })
  for (const member of [ada, bo]) await vote.cast(member, 0)
  return vote
}

async function assertTooEarly(vote, path = vote.officers) {
  assert.equal((await vote.at(path, 'desk')).json.mayEnd, undefined)
  const { status, json } = await vote.at(path, 'end', {})
  assert.deepEqual([status, json.code, await vote.phase()], [409, 'tooEarlyToCount', 'open'])
}

const textOf = async (vote, file = 'minutes.txt') => (await vote.minutes(file)).text.replace(/\s+/g, ' ')

test('a decided vote is ended once, and the log and both minutes say by whom', async () => {
  const vote = await decided()
  assert.equal((await vote.at(vote.officers, 'count', {})).json.code, 'notInterrupted')
  const both = await Promise.all([1, 2].map(() => vote.at(vote.officers, 'end', {})))
  assert.deepEqual(new Set(both.map(({ json }) => json.code)), new Set([undefined, 'voteOver']))
  await vote.reaches('over')
  const { incidents } = await vote.desk()
  assert.equal(incidents.filter(({ type }) => type === 'endedEarly').length, 1)
  assert.equal((await club.db.sql`select from plenum.activity where act = 'counted'`).count, 1)
  assert.match(
    await textOf(vote),
    /It ended on [^.]*, as no missing vote could.*Olga had the votes counted early/,
  )
  assert.match(await textOf(vote, 'minutes?form=short'), /Olga had the votes counted early, as no missing/)
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
})

test('hidden totals and a held result need every vote, but no day after a paper answer', async () => {
  for (const terms of [{ showsTotals: false }, { names: 'totals' }, { holdDays: 2 }]) {
    const vote = await decided(terms)
    await assertTooEarly(vote)
    const paper = { member: cy, receivedOn: inHours(-24).slice(0, 10), answers: answersOf([1]) }
    assert.equal((await vote.desk('paper', { ...paper, defersEnd: true })).mayEnd, true)
    await vote.desk('end', {})
    await vote.reaches(terms.holdDays ? 'counted' : 'over')
    assert.match(await textOf(vote), /counted early, as all had voted/)
  }
})

test('an officer without the totals cannot tell whether a casting vote is needed', async () => {
  for (const choice of [0, 1]) {
    const rules = { ...houseRules, castingVoteOnly: true }
    const vote = await makeLongVote(club, { chair: ada, rules, terms: { isFinal: true } })
    await vote.cast(bo, 0)
    await vote.cast(cy, choice)
    await assertTooEarly(vote)
    await vote.cast(ada, 0)
    await vote.desk('end', {})
  }
})

test('an officer who stands is not told that it is decided', async () => {
  const questions = [election('Treasurer', ['Ada', 'Pia']), motion('Boat?')]
  const vote = await makeLongVote(club, { chair: ada, terms: board, questions })
  for (const member of [ada, bo, cy]) await vote.cast(member, [1, 0], member === cy ? null : 0)
  await assertTooEarly(vote, await vote.pathOf(ada))
  await vote.desk('end', {})
})

test('a vote and an import that come during the end change nothing in it', async () => {
  const vote = await decided()
  const program = await connectProgram(club, 'Register', true)
  const pause = await pauseAt(club.db, 'insert on plenum.long_incident')
  const ending = vote.desk('end', {})
  await pause.reached()
  const importing = program.ok('PUT', '/members', { members: [...members, { name: 'Di' }] })
  const late = await pause.resumeBeside(vote.as(cy, 'answers', { answers: answersOf([1]) }))
  await Promise.all([ending, importing, vote.reaches('over')])
  const [{ outcome }] = (await vote.desk()).results
  assert.deepEqual([late.json.code, outcome.tally, outcome.electors], ['voteOver', [2, 0, 0], 3])
  await program.ok('PUT', '/members', { members })
})

test('whatever keeps the clock from an early end keeps an officer from it', async (t) => {
  await assertTooEarly(await decided({ isFinal: false }))
  const obstacles = [
    (vote) => vote.desk('elector', { member: cy, entitled: false, reason: 'Has not paid' }),
    () => club.db.sql.begin((tx) => resumeVotes(tx, new Date(Date.now() - 1000).toISOString())),
    async ({ id }) => {
      // The server does not trust this mail server's certificate, so the invitations wait.
      await club.ok('PUT', '/mail', (await openMailServer(t)).settings)
      await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite', insists: true })
    },
  ]
  for (const obstruct of obstacles) {
    const vote = await decided()
    assert.equal((await vote.desk()).mayEnd, true)
    await obstruct(vote)
    await assertTooEarly(vote)
  }
})
