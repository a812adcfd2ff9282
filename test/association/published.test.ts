import assert from 'node:assert/strict'
import { test } from 'node:test'
import { decide, decisionsOf, holdMeeting } from '../support/decisions.ts'
import { election, LongVote, makeLongVote, motion } from '../support/long-vote.ts'
import { until } from '../support/until.ts'
import { sharedAssociation } from '../support/shared-association.ts'

const club = await sharedAssociation()
const [ada, bo, cy] = await club.addMembers(
  ['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name: `Voter ${name}` })),
)
const pageOf = (id: number) => club.request('GET', `/result/${id}`, {})
const dataOf = (id: number) => club.request('GET', `/result/${id}/result.json`, {})
const statusesOf = async (id: number) => [(await pageOf(id)).status, (await dataOf(id)).status]
const previewOf = async (id: number) => (await club.ok('GET', `/meetings/${id}/published`)).result
const publish = async (id: number) =>
  await club.ok('PUT', `/meetings/${id}/published`, { code: (await previewOf(id)).code })
const barsOf = async (id: number) =>
  (await dataOf(id)).json.questions.map(({ bars }) =>
    bars.map(({ name, count, hasWon }) => `${name} ${count}${hasWon ? '!' : ''}`),
  )

test('a result is public from its publication to its withdrawal, names no voter, and follows the seats', async () => {
  const questions = [election('Commodore', ['Pia', '<b>Quin']), motion('Buy a boat?')]
  const vote = await decide(club, { chair: ada, questions }, [
    [ada, [0, 1], 0],
    [bo, [0, 1], 0],
    [cy, [1, 0], 1],
  ])
  const { id } = vote
  assert.equal((await club.call('PUT', `/meetings/${id}/published`, { code: 'unseen' })).status, 409)
  assert.deepEqual(await statusesOf(id), [404, 404])
  await publish(id)
  assert.deepEqual(await barsOf(id), [
    ['<b>Quin 2!', 'Pia 1'],
    ['Yes 2', 'No 1', 'Abstain 0'],
  ])
  const [{ text }, { json }] = [await pageOf(id), await dataOf(id)]
  assert.deepEqual(json, await previewOf(id))
  assert.match(text, /3 of 4 voted/)
  assert.ok((await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ').includes(json.code))
  assert.doesNotMatch(text, /Voter|<b>Quin|<a /)
  assert.doesNotMatch(JSON.stringify(json), /Voter/)

  await vote.desk('passover', { item: 1, name: '<b>Quin', cause: 'declined', reason: 'Is ill' })
  await decisionsOf(club)
  assert.deepEqual((await barsOf(id))[0], ['Pia 1!', '<b>Quin 2'])
  assert.doesNotMatch((await dataOf(id)).text, /Is ill/)

  await club.ok('DELETE', `/meetings/${id}/published`)
  assert.deepEqual(await statusesOf(id), [404, 404])
  await publish(id)
  await club.ok('DELETE', `/meetings/${id}`)
  for (const gone of [id, 2 ** 40]) assert.deepEqual(await statusesOf(gone), [404, 404])
  assert.equal((await club.db.sql`select from plenum.published_result`).count, 0)
})

test('a result that is not announced has no preview to publish', async () => {
  const vote = await makeLongVote(club, { chair: ada, terms: { holdDays: 7 } })
  await vote.cast(bo, 0)
  await vote.timeUp()
  await vote.reaches('counted')
  assert.equal(await previewOf(vote.id), null)
  await vote.desk('announce', {})
  await vote.reaches('over')
  await decisionsOf(club)
  assert.equal((await previewOf(vote.id)).questions[0].outcome, 'Carried')
})

test('a tie leads to its run-off once that is published', async () => {
  const questions = [
    election('Bosun', ['Pia', 'Quin'], 'single', 1, {
      election: { method: 'single', seats: 1, openTie: true },
    }),
  ]
  const { id } = await decide(club, { chair: ada, questions }, [
    [bo, [0, 1]],
    [cy, [1, 0]],
  ])
  await publish(id)
  const { id: later } = await club.ok('POST', `/meetings/${id}/runoff`, {})
  const runOff = new LongVote(club, later, (await club.ok('POST', `/meetings/${later}/pass`)).path)
  await runOff.desk('release', {})
  await runOff.begin()
  await runOff.cast(bo, [0, 1])
  await runOff.end()
  await decisionsOf(club)
  assert.match((await pageOf(id)).text, /left to a run-off\. <\/p>/)
  await publish(later)
  assert.equal((await dataOf(id)).json.questions[0].runOff, later)
})

test('what a reopened meeting adds is not public until somebody has seen it', async () => {
  const { id, give } = await holdMeeting(club, ada)
  await publish(id)
  const { code } = (await dataOf(id)).json
  await give({ type: 'open' })
  assert.deepEqual(await statusesOf(id), [404, 404])
  await give({ type: 'finish' })
  await until('it is listed again', async () => ((await previewOf(id))?.code ?? code) !== code, 20_000)
  assert.deepEqual(await statusesOf(id), [404, 404])
})
