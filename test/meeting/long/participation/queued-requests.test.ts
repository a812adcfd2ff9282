import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { ISql } from 'postgres'
import { holdMeetingWrites } from '../../../../src/meeting/preparation/meeting-tables.ts'
import { openAssociation, type Reply } from '../../../support/association.ts'
import { holdTransaction } from '../../../support/held-transaction.ts'
import { answersOf, election, inHours, type LongVote, makeLongVote } from '../../../support/long-vote.ts'
import { until } from '../../../support/until.ts'

const club = await openAssociation({ after })
const [ada, ben, cem] = await club.addMembers([{ name: 'Ada' }, { name: 'Ben' }, { name: 'Cem' }])

/** Has a request wait for the vote's lock, while `meanwhile` changes the vote. Fails if it is refused. */
async function queued(vote: LongVote, send: () => Promise<Reply>, meanwhile: (tx: ISql) => Promise<unknown>) {
  let locking: ISql
  const held = await holdTransaction(club.db.url, (tx) => holdMeetingWrites((locking = tx), vote.id))
  const reply = send()
  await held.waitedFor()
  await meanwhile(locking)
  await locking`select pg_sleep(0.5)`
  await held.commit()
  const { status, text, json } = await reply
  assert.equal(status, 200, text)
  return json
}

test('a second and an acceptance count by their arrival, also if the vote is due to open by then', async () => {
  for (const last of ['second', 'acceptance']) {
    const vote = await makeLongVote(club, {
      chair: ada,
      phase: 'waiting',
      terms: { seconders: 1 },
      questions: [{ ...election('Chair'), nominees: [] }],
      plan: { nominationsUntil: `${inHours(12)}:00Z` },
    })
    await vote.nominate(ben, ada)
    const second = () => vote.as(cem, 'nomination', { item: 1, act: 'second', nominee: { member: ben } })
    const accept = () => vote.as(ben, 'candidacy', { item: 1, stands: true })
    await (last === 'second' ? accept() : second())
    await queued(vote, last === 'second' ? second : accept, async (tx) => {
      await tx`update membership_meeting set dateandtime = now() where id = ${vote.id}`
      await tx`
        update plenum.long_vote set nominations_until = clock_timestamp(), planned_at = planned_at - interval '1 minute'
        where meeting_id = ${vote.id}`
    })
    await vote.reaches('open')
  }
})

test('a vote that has waited beyond the end has a time before it', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  const { answers, until } = await queued(
    vote,
    () => vote.as(ben, 'answers', { answers: answersOf([0]) }),
    (tx) => tx`update plenum.long_vote set until = clock_timestamp() where meeting_id = ${vote.id}`,
  )
  assert.ok(answers[0].at < until, `${answers[0].at} is not before ${until}`)
})

test('a vote has a later time than a change behind which it has waited, so a final one stays final', async () => {
  const vote = await makeLongVote(club, { chair: ada })
  const reply = await club.db.sql.begin(async (tx) => {
    await holdMeetingWrites(tx, vote.id)
    const sent = vote.as(ben, 'answers', { answers: answersOf([0]) })
    const waiting = () =>
      tx`select from pg_locks where not granted and pg_backend_pid() = any(pg_blocking_pids(pid))`
    await until('the vote waits', async () => (await waiting()).length > 0)
    const [{ changedAt }] = await tx`select clock_timestamp() "changedAt", pg_sleep(0.002)`
    return { sent, changedAt }
  })
  assert.ok(new Date((await reply.sent).json.answers[0].at) > reply.changedAt)
})
