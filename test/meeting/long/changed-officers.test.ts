import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { election, makeLongVote } from '../../support/long-vote.ts'
import { addOrganiser, changeMember } from '../../support/organisers.ts'
import { until } from '../../support/until.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const [ada, bo, cy] = await club.addMembers(['Ada', 'Bo', 'Cy'].map((name) => ({ name })))

test('a candidate in charge who is renamed sees neither the totals nor the held result', async () => {
  const questions = [election('Treasurer', ['Ada', 'Bo'])]
  const vote = await makeLongVote(club, { chair: ada, questions, terms: { holdDays: 3, showsTotals: true } })
  await vote.cast(cy, [0, 1])
  await changeMember(club, ada, { name: 'Ada Berg' })
  assert.deepEqual((await vote.desk()).totals, [{ item: 1, tally: [0, 1] }])
  assert.equal((await vote.as(ada, 'desk')).json.totals, null)
  await vote.timeUp()
  await vote.reaches('counted')
  assert.equal((await vote.as(ada, 'desk')).json.code, 'ownElection')
  assert.equal((await club.request('GET', `${await vote.pathOf(ada)}/minutes.json`, {})).status, 403)
})

test('an organiser who stands is still a candidate after changing the address that showed it', async () => {
  const [di] = await club.addMembers([{ name: 'Di', email: 'di@example.org' }])
  const office = await addOrganiser(club, { name: 'Office', role: 'organiser', email: 'di@example.org' })
  const plan = { chair: ada, questions: [election('Treasurer', ['Di', 'Bo'])], terms: { showsTotals: true } }
  const vote = await makeLongVote(club, plan)
  await vote.cast(cy, [0, 1])
  await office.ok('PUT', '/own-address', { email: 'office@example.org' })
  await changeMember(office, di, { email: 'berg@example.org' })
  const { path } = await office.ok('POST', `/meetings/${vote.id}/pass`)
  assert.equal((await vote.at(path, 'desk')).json.totals, null)
  await vote.at(path, 'elector', { member: cy, entitled: false, reason: 'Dues' })
  assert.deepEqual(
    (await vote.desk()).holds.map(({ type }) => type),
    ['candidateActed'],
  )
  // By the next vote the office may be somebody else's.
  const next = await makeLongVote(office, plan)
  assert.deepEqual((await next.desk()).totals, [{ item: 1, tally: [0, 0] }])
})

test('a connected chair who has left cannot reopen the meeting, until that is undone', async () => {
  const desk = await club.join(await club.schedule(bo), bo)
  for (const type of ['open', 'finish']) assert.equal(await ask(desk, { type }), 'done')
  // Finishing again changes nothing, and its refusal shows whether they are still a chair.
  const isDenied = async () => (await ask(desk, { type: 'finish' })) === 'Permission denied'
  assert.equal(await isDenied(), false)
  await changeMember(club, bo, { entitled: false })
  await until('their powers have ended', isDenied)
  assert.equal(await ask(desk, { type: 'open' }), 'Permission denied')
  await changeMember(club, bo, { entitled: true })
  await until('their powers are back', async () => !(await isDenied()))
  assert.equal(await ask(desk, { type: 'open' }), 'done')
})
