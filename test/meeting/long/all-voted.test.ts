import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { resumeVotes } from '../../../src/meeting/long/restored.ts'
import { openAssociation } from '../../support/association.ts'
import { inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after })
const [ada, bo, cy] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }, { name: 'Cy' }])
const terms = { isFinal: true, endsWhenAllVoted: true }
const seenByClock = () =>
  until(
    'the clock has looked',
    async () => (await club.db.sql`select from plenum.long_vote where has_news`).count === 0,
    20_000,
  )

test('it waits for the last answer, though the others have decided it', async () => {
  const questions = [motion('Boat?'), motion('Oars?', { barred: [bo] })]
  const vote = await makeLongVote(club, { chair: ada, terms, questions })
  await vote.cast(ada, 0, 0)
  await vote.cast(bo, 0)
  await vote.cast(cy, null, 0)
  await seenByClock()
  assert.equal(await vote.phase(), 'open')
  await vote.cast(cy, 1)
  await vote.reaches('over')
  assert.match(
    (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' '),
    /as all had voted.*As soon as all have voted/,
  )
})

test('striking off the last voter does not end it', async () => {
  const vote = await makeLongVote(club, { chair: ada, terms })
  await vote.desk('elector', { member: cy, entitled: false, reason: 'Has not paid' })
  for (const member of [ada, bo]) await vote.cast(member, 0)
  await seenByClock()
  assert.equal(await vote.phase(), 'open')
})

test('it ends once a voter who was struck off is put back', async () => {
  const vote = await makeLongVote(club, { chair: ada, terms })
  await vote.cast(cy, 0)
  await vote.desk('elector', { member: cy, entitled: false, reason: 'Has not paid' })
  for (const member of [ada, bo]) await vote.cast(member, 0)
  await seenByClock()
  await vote.desk('elector', { member: cy, entitled: true, reason: 'Has paid' })
  await vote.reaches('over')
})

test('after a restore it is held, and ends once an extension has lifted the hold', async () => {
  const vote = await makeLongVote(club, { chair: ada, terms })
  await club.db.sql.begin((tx) => resumeVotes(tx, new Date(Date.now() - 1000).toISOString()))
  for (const member of [ada, bo, cy]) await vote.cast(member, 0)
  await seenByClock()
  assert.equal(await vote.phase(), 'open')
  await vote.desk('extension', { until: `${inHours(300)}:00Z` })
  await vote.reaches('over')
})

test('votes that can be changed keep the whole period', async () => {
  const vote = await makeLongVote(club, { chair: ada, terms: { ...terms, isFinal: false } })
  assert.equal((await vote.desk()).terms.endsWhenAllVoted, false)
})
