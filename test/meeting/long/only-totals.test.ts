import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { silentReceipts } from '../../../src/association/invitations/schema.ts'
import { partedAnswers } from '../../../src/meeting/long/count-schema.ts'
import { overHalfOfAll } from '../../../src/meeting/long/presets.ts'
import { council, prepareMeeting, roof } from '../../support/advance.ts'
import { openAssociation } from '../../support/association.ts'
import { election, inHours, type LongVote, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { until } from '../../support/until.ts'
import { backUp } from '../../support/restore.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
await club.ok('PUT', '/mail', smtp.settings)
const [ada, bo, cy] = await club.addMembers([
  { name: 'Ada', weight: '127' },
  { name: 'Bo', weight: '149', email: 'bo@example.org' },
  { name: 'Cy', weight: '170' },
])
const [yes, no] = [0, 1]

const make = (terms = {}, more = {}): Promise<LongVote> =>
  makeLongVote(club, { chair: ada, terms: { names: 'totals', ...terms }, ...more })

const shownTo = async (vote: LongVote, member: number): Promise<unknown[]> =>
  (await vote.as(member, 'json')).json.answers.map(({ choice }) => choice)

const storedIn = async ({ id }: LongVote): Promise<unknown[]> =>
  Array.from(
    await sql`select choice from plenum.written_vote where meeting_id = ${id}`,
    ({ choice }) => choice,
  )

async function receiptOf({ id }: LongVote): Promise<string> {
  const find = () =>
    smtp.received.find(({ subject, text }) => subject.includes('stored') && text.includes(`/meeting/${id}/`))
  await until('the receipt has come', () => find() !== undefined, 30_000)
  return find()!.text
}

test('neither the desk, a link nor a receipt shows an answer, and the count is right', async () => {
  const vote = await make({ showsTotals: true })
  await vote.cast(bo, no)
  const { totals, terms } = await vote.desk()
  assert.deepEqual([totals, terms.showsTotals], [null, false])
  assert.deepEqual(await shownTo(vote, bo), [null])
  assert.match(await receiptOf(vote), /boat\?\n {4}Answered\n\nYour choice is left out/)
  const { results, voters } = await vote.end()
  assert.deepEqual(results![0].outcome.tally, [0, 1, 0])
  assert.deepEqual(
    voters.map(({ answered }) => answered),
    [0, 1, 0],
  )
  assert.deepEqual(await shownTo(vote, bo), [null])
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
})

test('sending a choice again does not show whether it is the stored one', async () => {
  const [final, changeable] = [await make({ isFinal: true }), await make()]
  const receivedOn = inHours(0).slice(0, 10)
  const paper = (choice: number, more = {}) => ({
    member: ada,
    receivedOn,
    answers: [{ item: 1, choice, ...more }],
  })
  for (const vote of [final, changeable]) await vote.cast(cy, no)
  await final.desk('paper', paper(no))
  for (const choice of [no, yes]) {
    const send = (vote: LongVote, more = {}) =>
      vote.as(cy, 'answers', { answers: [{ item: 1, choice, ...more }] })
    assert.equal((await send(final)).json.code, 'voteFinal')
    assert.equal((await send(changeable, { replaces: null })).json.code, 'overtaken')
    assert.equal(
      (await final.at(final.officers, 'paper', paper(choice, { replaces: null }))).json.code,
      'overtaken',
    )
    assert.equal((await send(changeable, { tag: `t${choice}` })).json.answers[0].tag, `t${choice}`)
    assert.equal((await send(changeable, { tag: 'x'.repeat(65) })).status, 422)
  }
})

test('once the vote is counted or called off, neither the database nor a backup has an answer', async () => {
  const questions = [election('Board', ['A', 'B', 'C', 'D', 'E'], 'approval')]
  const [counted, calledOff] = [await make({}, { questions }), await make({}, { questions })]
  for (const vote of [counted, calledOff]) {
    await vote.cast(ada, [1, 0, 1, 1, 0])
    await vote.cast(cy, [1, 1, 0, 0, 1])
  }
  const isInBackup = async (by: 'operator' | 'organiser'): Promise<boolean> =>
    /\[1, ?0, ?1, ?1, ?0\]/.test(gunzipSync(await readFile(await backUp(club, by))).toString())
  assert.deepEqual([await isInBackup('operator'), await isInBackup('organiser')], [true, false])
  await calledOff.desk('calloff', { reason: 'A mistake' })
  await Promise.all([counted.end(), calledOff.reaches('over')])
  for (const vote of [counted, calledOff]) assert.deepEqual(await storedIn(vote), [null, null])
  assert.equal(await isInBackup('operator'), false)
})

test('unequal shares are counted only if the terms allow that they may tell', async () => {
  const questions = [motion('Roof?', { majority: { ...overHalfOfAll, by: 'shares' } })]
  const vote = await make({ sharesMayTell: false }, { questions, phase: 'draft' })
  assert.equal((await vote.at(vote.officers, 'release', {})).json.code, 'tellingShares')
  const { plan } = await vote.desk()
  await vote.desk('plan', { ...plan, terms: { ...plan.terms, sharesMayTell: true } })
  assert.equal((await vote.desk('release', {})).phase, 'waiting')
  assert.equal(await (await make({ sharesMayTell: false })).phase(), 'open')
})

test('a receipt leaves out a vote in advance that the meeting keeps hidden', async () => {
  const items = [roof, { ...council, draft: { ...council.draft, mode: 'hidden' } }]
  const { vote } = await prepareMeeting(club, { chair: ada, items })
  await vote.cast(bo, no, [1, 0, 0])
  assert.match(await receiptOf(vote), /Roof\n {4}No\n.*council\?\n {4}Answered\n/s)
})

test('the upgrade clears counted votes and waiting receipts, and leaves running and named votes whole', async () => {
  await sql`update plenum.mail_server set next_at = now() + interval '1 hour'`
  const votes: LongVote[] = []
  for (const _ of [1, 2, 3]) votes.push(await make({ names: 'shown', showsTotals: true }))
  const [counted, running, named] = votes
  for (const vote of votes) await vote.cast(bo, no)
  await Promise.all([counted.end(), named.end()])
  // The release stored the answers and receipts of both kinds of vote alike.
  await sql`update plenum.long_vote set terms = terms || '{"names": "totals"}' where meeting_id in (${counted.id}, ${running.id})`
  await sql.unsafe(`alter table plenum.written_vote drop column tag; ${partedAnswers}; ${silentReceipts}`)
  assert.deepEqual(await Promise.all(votes.map(storedIn)), [[null], [no], [no]])
  assert.equal((await running.desk()).totals, null)
  await club.ok('PUT', '/mail', smtp.settings)
  assert.match(await receiptOf(running), /boat\?\n {4}Answered\n/)
  assert.match(await receiptOf(named), /boat\?\n {4}No\n/)
})
