// A query over many members or votes may repeat one of the meeting's rules. These tests hold each equal to its function.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isExpectedVote } from '../../../src/meeting/long/organising.ts'
import { hasQuestion } from '../../../src/meeting/long/put.ts'
import { readVote } from '../../../src/meeting/long/read.ts'
import { houseRules } from '../../support/assembly.ts'
import { election, inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { Random, seed } from '../../support/random.ts'
import { isClosedVote, isOpenVote, requireOpen } from '../../../src/meeting/long/phases.ts'
import { wasSent } from '../../../src/meeting/voting/phase-kinds.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const { sql } = club.db
const members = await club.addMembers(['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name })))
const random = new Random(seed)
const withTie = (tie: string) => ({ base: 'decided', need: [1, 2], atLeast: false, tie })

/** The last member may always vote, as a question without voters does not open. */
function drawQuestion(n: number) {
  const some = (chance: number): number[] => members.slice(0, -1).filter(() => random.chance(chance))
  const who = {
    barred: some(0.25),
    ...(random.chance(0.4) && { class: { name: 'A', members: [...some(0.6), members.at(-1)] } }),
  }
  return random.chance(0.25)
    ? election(`Office ${n}`, ['Pia', 'Quin'], 'single', 1, { ...who, majority: withTie('chair') })
    : motion(`Matter ${n}?`, { ...who, majority: random.pick([null, withTie('chair'), withTie('fails')]) })
}

test('the query for reminders finds the members to whom their ballot offers a question', async () => {
  const seen = new Set<boolean>()
  for (let round = 0; round < 40; round++) {
    const questions = Array.from({ length: random.pick([1, 1, 2]) }, (_, n) => drawQuestion(n))
    const terms = {
      names: random.pick(['shown', 'shown', 'totals']),
      majority: withTie(random.pick(['chair', 'lot'])),
      preset: random.chance(0.15) ? 'de-club' : null,
    }
    const rules = { ...houseRules, castingVoteOnly: random.chance(0.8) }
    const vote = await makeLongVote(club, { chair: members[0], questions, terms, rules })
    for (const member of members.slice(0, -1)) {
      const { barred } = (await vote.as(member, 'json')).json.you
      const [{ found }] = await sql`
        select ${hasQuestion(sql, sql`${member}::bigint`)} found from plenum.long_vote v where meeting_id = ${vote.id}`
      assert.equal(found, barred.length < questions.length, JSON.stringify({ member, terms, questions }))
      seen.add(found)
    }
  }
  assert.equal(seen.size, 2)
})

test('the days for acceptances end at the same hour, also over a change to summer time', async () => {
  const { id } = await makeLongVote(club, { chair: members[0], phase: 'draft' })
  await sql`update plenum.details set timezone = 'Europe/Berlin' where meeting_id = ${id}`
  for (const [nominationsUntil, acceptDays, expected] of [
    ['2030-03-29T19:00:00.000Z', 3, '2030-04-01T18:00:00.000Z'],
    ['2030-10-26T00:30:00.000Z', 1, '2030-10-27T01:30:00.000Z'],
    ['2030-10-27T00:30:00.000Z', 0, '2030-10-27T00:30:00.000Z'],
    [null, 3, null],
  ] as const) {
    await sql`
      update plenum.long_vote set nominations_until = ${nominationsUntil}::text::timestamptz,
        terms = terms || jsonb_build_object('acceptDays', ${acceptDays}::int) where meeting_id = ${id}`
    assert.equal((await readVote(sql, id))?.acceptUntil, expected)
  }
})

test('queries agree with the guards on whether a vote was sent, is open or is closed', async () => {
  const now = new Date().toISOString()
  for (const incidents of [[], [{ type: 'notice' }], [{ type: 'unopened' }]]) {
    const { id } = await makeLongVote(club, { chair: members[0], phase: 'draft' })
    for (const one of incidents)
      await sql`insert into plenum.long_incident (meeting_id, incident) values (${id}, ${JSON.stringify(one)}::text::jsonb)`
    for (const phase of [
      'draft',
      'waiting',
      'open',
      'collecting',
      'interrupted',
      'counting',
      'counted',
      'over',
    ])
      for (const until of [`${inHours(-1)}:00Z`, `${inHours(1)}:00Z`]) {
        const [found] = await sql`
          with vote as (select ${id}::bigint meeting_id, ${phase}::text phase, ${until}::text::timestamptz "until", null::text ending)
          select ${isExpectedVote(sql)} "isSent", ${isOpenVote(sql)} "isOpen", ${isClosedVote(sql)} "isClosed" from vote v, vote l`
        const refusal = await Promise.resolve({ phase, now, until })
          .then(requireOpen)
          .catch(({ rejection }) => rejection.code)
        assert.deepEqual(
          { ...found },
          { isSent: wasSent({ phase, incidents }), isOpen: !refusal, isClosed: refusal === 'voteOver' },
          phase,
        )
      }
  }
})
