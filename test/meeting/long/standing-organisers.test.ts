import assert from 'node:assert/strict'
import { test } from 'node:test'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { addOrganiser } from '../../support/organisers.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const [ada, bo, cy] = await club.addMembers(['Ada', 'Bo', 'Cy'].map((name) => ({ name })))

/** Returns the incidents after an organiser of this name has struck Bo, who stood against the rival. */
async function strikeNominee(name: string, rival: { member: number | null; name: string }) {
  const office = await addOrganiser(club, { name, role: 'organiser', email: `${name}@office.example.org` })
  const question = { ...election('Treasurer'), nominees: [rival, { member: bo, name: 'Bo' }] }
  const vote = await makeLongVote(office, {
    chair: ada,
    phase: 'waiting',
    meeting: { when: inHours(72) },
    questions: [question],
    plan: { nominationsUntil: `${inHours(5)}:00Z` },
  })
  await vote.stand(bo)
  const { plan } = await vote.desk()
  await vote.desk('plan', { ...plan, questions: [{ ...plan.questions[0], nominees: [rival], struck: [bo] }] })
  const rows = await club.db.sql`
    select incident ->> 'type' as type from plenum.long_incident where meeting_id = ${vote.id}`
  return rows.map(({ type }) => type).toSorted()
}

test('an organiser who is no member is not taken for a non-member who is nominated', async () => {
  assert.deepEqual(await strikeNominee('Olga', { member: null, name: 'Zed' }), ['leftOff'])
})

test('an organiser who is nominated under a typed name is a candidate before the opening', async () => {
  assert.deepEqual(await strikeNominee('Pia', { member: null, name: 'Pia' }), ['candidateActed', 'leftOff'])
})

test('an organiser who is nominated as a member with another address is a candidate too', async () => {
  assert.deepEqual(await strikeNominee('Cy', { member: cy, name: 'Cy' }), ['candidateActed', 'leftOff'])
})
