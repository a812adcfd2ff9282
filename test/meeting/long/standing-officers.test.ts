import assert from 'node:assert/strict'
import { test } from 'node:test'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { addOrganiser } from '../../support/organisers.ts'

const { club, members } = await openMailingClub()
const [ada, bo, cy] = members
const reason = 'Has not paid'
const contest = (name: string, terms = {}) =>
  makeLongVote(club, {
    chair: ada,
    questions: [election('Treasurer', [name, 'Yan'])],
    terms: { showsTotals: true, ...terms },
  })

for (const [act, body] of Object.entries({
  elector: { member: bo, entitled: false, reason },
  withdrawal: { item: 1, answer: 1, stands: false, reason },
}))
  test(`a candidate in charge sees no totals, and their vote.${act} holds the count for another officer`, async () => {
    const vote = await contest('Ada')
    await vote.cast(bo, [0, 1])
    assert.notEqual((await vote.desk()).totals, null)
    assert.equal((await vote.as(ada, act, body)).json.totals, null)
    const until = `${inHours(9 * 24)}:00Z`
    assert.equal((await vote.as(ada, 'extension', { until })).status, 200)
    await vote.timeUp()
    await vote.reaches('interrupted')
    const steps = ['count', 'extension', 'calloff']
    const offered = ({ actions }) => steps.filter((one) => actions.includes(one))
    assert.deepEqual([offered((await vote.as(ada, 'desk')).json), offered(await vote.desk())], [[], steps])
    await vote.desk('count', { reason })
    await vote.reaches('over')
    assert.doesNotMatch((await vote.minutes('minutes.json')).text, /candidateDecided/)
  })

for (const step of ['count', 'calloff', 'extension'])
  test(`a candidate's program that does not wait with vote.${step} goes on, and the members see it`, async () => {
    const vote = await contest('Ada')
    await vote.as(ada, 'elector', { member: bo, entitled: false, reason })
    await vote.timeUp()
    await vote.reaches('interrupted')
    assert.equal((await vote.as(ada, step, { reason, until: `${inHours(9 * 24)}:00Z` })).status, 200)
    const { notices } = (await vote.as(cy, 'json')).json
    assert.equal(notices.find(({ type }) => type === 'candidateDecided').by, 'Ada')
  })

test('the only organiser needs just a reason, and the minutes say that they stood', async () => {
  const vote = await contest('Olga')
  assert.equal((await vote.desk('elector', { member: bo, entitled: false, reason })).totals, null)
  await vote.end()
  assert.match(
    (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' '),
    /Olga is a candidate.*no other organiser/,
  )
})

test('a candidate who is an organiser for a moment while the result is held is named', async () => {
  const vote = await contest('Xia', { holdDays: 7 })
  await vote.cast(cy, [0, 1])
  await vote.timeUp()
  await vote.reaches('counted')
  await club.ok('DELETE', `/organisers/${(await addOrganiser(club, { name: 'Yan' })).id}`)
  const { incidents } = await vote.desk()
  assert.deepEqual(
    incidents.filter((one) => one.type === 'organiserStands').map(({ name }) => name),
    ['Yan'],
  )
})
