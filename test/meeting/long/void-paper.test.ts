import assert from 'node:assert/strict'
import { test } from 'node:test'
import { answersOf, election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { verifyBoth } from '../../support/verifiers.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

test('the minutes say whose paper was void only if they show how members voted', async () => {
  const club = await sharedAssociation()
  const [ada, ben, cem] = await club.addMembers(['Ada', 'Ben', 'Cem'].map((name) => ({ name })))
  for (const names of ['shown', 'totals'] as const) {
    const questions = [election('Chair', ['Pia', 'Quin'], 'borda')]
    const vote = await makeLongVote(club, { chair: ada, terms: { names }, questions })
    const receivedOn = inHours(0).slice(0, 10)
    await vote.desk('paper', { member: ben, receivedOn, answers: answersOf([[0, 0]]), voidItems: [1] })
    await vote.cast(ada, [1, 2])
    await vote.end()
    assert.match((await vote.as(ben, 'json')).text, /paperVoid/)
    assert.doesNotMatch((await vote.as(cem, 'json')).text, /paperVoid/)
    const { json, text } = await vote.minutes()
    assert.equal(text.includes('paperVoid'), names === 'shown', names)
    assert.equal((await verifyBoth(json)).status, 0)
  }
})
