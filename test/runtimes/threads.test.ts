import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../support/association.ts'
import { makeLongVote } from '../support/long-vote.ts'

test('a thread refuses, opens, counts and renders', async (t) => {
  const club = await openAssociation(t)
  const [chair] = await club.addMembers([{ name: 'Åsa' }])
  const vote = await makeLongVote(club, { chair })
  const refusal = await vote.at(vote.officers, 'elector', {
    member: chair,
    entitled: false,
    reason: 'Has left',
  })
  assert.equal(refusal.json.code, 'lastVoter')
  await vote.cast(chair, 0)
  assert.equal((await vote.end()).turnout.voted, 1)
  assert.deepEqual((await vote.minutes()).json.facts.polls[0].tally, [1, 0, 0])
  assert.match((await vote.minutes('minutes')).text, /Åsa/)
  assert.match((await vote.minutes('minutes.docx')).text, /^PK/)
})
