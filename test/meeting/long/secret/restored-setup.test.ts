import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { Electorate, tellersOf } from '../../../support/election.ts'
import { makeLongVote } from '../../../support/long-vote.ts'
import { backUp, confirmReal, restore } from '../../../support/restore.ts'

test('tellers sign again as soon as a restored server is the real one, and the vote opens on time', async (t) => {
  const flags = ['-rate', '0']
  const club = await openAssociation(t, flags)
  const [ada, ...tellers] = await club.addMembers(['Ada', 'Ben', 'Cem'].map((name) => ({ name })))
  const plan = { keys: tellersOf(tellers, 1) }
  const vote = await makeLongVote(club, { chair: ada, phase: 'waiting', terms: { names: 'secret' }, plan })
  const people = new Electorate(vote, true)
  await people.takeTurns(...tellers)
  await people.reaches('ready')
  await restore(club, await backUp(club), { flags })
  await confirmReal(club)
  await people.reaches('keys')
  for (const teller of tellers) assert.ok((await people.asTeller(teller)).json.turn.statement)
  await people.takeTurns(...tellers)
  await vote.begin()
})
