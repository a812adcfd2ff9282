import assert from 'node:assert/strict'
import { test } from 'node:test'
import { election, inHours, type LongVote, makeLongVote } from '../../support/long-vote.ts'
import { addOrganiser } from '../../support/organisers.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const [ada, bo, cy] = await club.addMembers(['Ada', 'Bo', 'Cy'].map((name) => ({ name })))

type Nominee = { member: number | null; name: string }
const outsider = (name: string): Nominee => ({ member: null, name })

/** A vote that takes nominations, in which Bo stands against the rival. */
async function withRival(organiser: string, rival: Nominee) {
  const email = `${organiser}@office.example.org`
  const office = await addOrganiser(club, { name: organiser, role: 'organiser', email })
  const vote = await makeLongVote(office, {
    chair: ada,
    phase: 'waiting',
    meeting: { when: inHours(72) },
    questions: [{ ...election('Treasurer'), nominees: [rival, { member: bo, name: 'Bo' }] }],
    plan: { nominationsUntil: `${inHours(5)}:00Z` },
  })
  await vote.stand(bo)
  return vote
}

/** The organiser strikes Bo, and leaves these nominees. */
async function strikeBo(vote: LongVote, ...nominees: Nominee[]) {
  const { plan } = await vote.desk()
  await vote.desk('plan', { ...plan, questions: [{ ...plan.questions[0], nominees, struck: [bo] }] })
}

/** The officers who are on record for acting as candidates. */
async function actorsIn({ id }: LongVote) {
  const rows = await club.db.sql`
    select incident ->> 'by' as by from plenum.long_incident
    where meeting_id = ${id} and incident ->> 'type' = 'candidateActed'`
  return rows.map(({ by }) => by)
}

test('an organiser who is no member is not taken for a non-member who is nominated', async () => {
  const vote = await withRival('Olga', outsider('Zed'))
  await strikeBo(vote, outsider('Zed'))
  await vote.begin()
  assert.deepEqual(await actorsIn(vote), [])
})

test('an organiser who is nominated under a typed name is a candidate before the opening', async () => {
  const vote = await withRival('Pia', outsider('Pia'))
  await strikeBo(vote, outsider('Pia'))
  assert.deepEqual(await actorsIn(vote), ['Pia'])
  await vote.begin()
  assert.deepEqual(await actorsIn(vote), ['Pia'])
})

test('an organiser who is nominated as a member with another address is a candidate too', async () => {
  const vote = await withRival('Cy', { member: cy, name: 'Cy' })
  await strikeBo(vote, { member: cy, name: 'Cy' })
  assert.deepEqual(await actorsIn(vote), ['Cy'])
})

test('the count is held if an organiser strikes a rival first, and only then stands', async () => {
  const vote = await withRival('Uma', outsider('Zed'))
  await strikeBo(vote, outsider('Zed'))
  await strikeBo(vote, outsider('Zed'), outsider('Uma'))
  await vote.begin()
  assert.deepEqual(
    (await vote.desk()).holds.map(({ type, by }) => [type, by]),
    [['candidateActed', 'Uma']],
  )
})

test('the count is held if the person in charge does so', async () => {
  const vote = await withRival('Wim', outsider('Zed'))
  const { plan } = (await vote.as(ada, 'desk')).json
  const questions = [{ ...plan.questions[0], nominees: [outsider('Zed')], struck: [bo] }]
  assert.equal((await vote.as(ada, 'plan', { ...plan, questions })).status, 200)
  await vote.stand(ada)
  await vote.begin()
  assert.deepEqual(await actorsIn(vote), ['Ada'])
})
