import assert from 'node:assert/strict'
import { test } from 'node:test'
import { makeElection } from '../../../support/election.ts'
import { verifyBoth } from '../../../support/verifiers.ts'
import { sharedAssociation } from '../../../support/shared-association.ts'

test('the second proofs of a vote without tellers are named in minutes that verify', async () => {
  const club = await sharedAssociation()
  const members = await club.addMembers(['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name) => ({ name })))
  const people = await makeElection(club, { chair: members[0] })
  for (const member of members) await people.cast(member, 0)
  await people.vote.end()
  const { json } = await people.vote.minutes()
  assert.match(json.facts.long.archive.proofs.hash, /^[0-9a-f]{64}$/)
  assert.equal((await verifyBoth(json)).status, 0)
})
