import assert from 'node:assert/strict'
import { test } from 'node:test'
import { answersOf, makeLongVote, motion } from '../../support/long-vote.ts'
import { moveTime } from '../../support/move-time.ts'
import { sharedAssociation } from '../../support/shared-association.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const club = await sharedAssociation()
const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])

/** Ada votes yes, and Bo's link goes out in this way. */
async function voteWith(handOut: string, body?: object) {
  const vote = await makeLongVote(club, { chair: ada })
  const { status, text } = await club.call(
    body ? 'POST' : 'GET',
    `/meetings/${vote.id}/invitations/${handOut}`,
    body,
  )
  assert.equal(status, 200, text)
  await vote.cast(ada, 0)
  return vote
}

test('a form that arrived on the last day is counted, with no term set', async () => {
  const vote = await voteWith('print?form=letters')
  const receivedOn = new Date().toISOString().slice(0, 10)
  await vote.timeUp()
  await vote.reaches('collecting')
  assert.equal((await vote.as(bo, 'answers', { answers: answersOf([1]) })).json.code, 'voteOver')
  const { until, incidents } = await vote.desk('paper', { member: bo, receivedOn, answers: answersOf([1]) })
  assert.equal(Date.parse(incidents[0].until) - Date.parse(until), 3 * 86_400_000)
  await vote.desk('count', {})
  await vote.reaches('over')
  const { json } = await vote.minutes()
  assert.deepEqual([json.facts.polls[0].tally, (await verifyBoth(json)).status], [[1, 1, 0], 0])
})

test('the wait for exported forms ends by itself after three days', async () => {
  const vote = await voteWith('links.csv')
  await vote.timeUp()
  await vote.reaches('collecting')
  await moveTime(club.db.sql, vote.id)`
    update plenum.long_vote set until = now() - interval '72 hours', opened_at = now() - interval '9 days' where meeting_id = ${vote.id}`
  await vote.reaches('over')
})

test('nothing waits for a form that was answered, or for a link that was only shown', async () => {
  const answered = await voteWith('print?form=letters')
  await answered.cast(bo, 1)
  for (const vote of [answered, await voteWith('link', { member: bo })]) {
    await vote.timeUp()
    await vote.reaches('over')
  }
})

test('a form is awaited for the question that its member has not answered online', async () => {
  const questions = [motion('Boat?'), motion('Shed?')]
  const vote = await makeLongVote(club, { chair: ada, questions })
  await club.ok('GET', `/meetings/${vote.id}/invitations/links.csv`)
  await vote.cast(ada, 0, 0)
  await vote.cast(bo, 1, null)
  const receivedOn = new Date().toISOString().slice(0, 10)
  await vote.timeUp()
  await vote.reaches('collecting')
  await vote.desk('paper', { member: bo, receivedOn, answers: answersOf([null, 1]) })
  await vote.desk('count', {})
  await vote.reaches('over')
  const { polls } = (await vote.minutes()).json.facts
  assert.deepEqual(polls.at(-1).tally, [1, 1, 0])
})
