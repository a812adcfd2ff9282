import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Association } from '../support/association.ts'
import { decisionsOf } from '../support/decisions.ts'
import { sayAllStayed } from '../support/overnight.ts'
import { RealMeeting } from '../support/real-meeting.ts'
import { releasedDatabase } from '../support/released-database.ts'
import { runPlenum } from '../support/server.ts'
import { voteFlags } from './running-votes.ts'
import { leftBy, upgrade } from './saved-votes.ts'
import { decisionWithoutProse } from './statements.ts'

// Release 0.5.0 gave a clause as resolved even if its motion failed.

for (const [by, terms] of [
  ['a page', { purpose: 'motion' }],
  ['an older program', {}],
] as const)
  test(`clauses that were carried before the upgrade fall with their motion, when ${by} puts it`, async (t) => {
    const club = await upgrade(t, 'clauses-136', voteFlags)
    const meeting = Object.assign(new RealMeeting(club, {}), { id: leftBy('clauses-136').meeting })
    // The organiser's commands are in the dump, and would be taken for repeated ones.
    const { members } = await club.ok('GET', '/members')
    meeting.desk = await club.join(meeting.id, members.find(({ name }) => name === 'Ada Berg').id)
    await meeting.desk.next('agenda')
    await sayAllStayed(meeting.desk)
    assert.deepEqual(meeting.item('Loan').outcome.verdict, 'carried')
    await meeting.hands('Pond', [2, 5, 0], terms)
    const { short, text, decisions, facts, vote } = await meeting.finish()
    assert.deepEqual(
      facts.standings.votes.map(({ whole }) => whole),
      ['failed', 'failed', undefined],
    )
    assert.deepEqual(
      decisions.map((line) => line.split(' | ', 2).join()),
      ['Pond,rejected'],
    )
    assert.doesNotMatch(short + text, /Resolved/)
    assert.match(
      (await vote.minutes('minutes.questions.csv')).text,
      /Loan.*It is not resolved, as the motion/,
    )
    for (const title of ['Loan', 'Fish']) assert.equal(meeting.item(title).outcome.whole, 'failed')
  })

async function named(club: Association): Promise<number[]> {
  await decisionsOf(club)
  return (await club.ok('GET', '/needs')).flatMap(({ kind, meeting }) => (kind === 'reread' ? meeting : []))
}

test('"Needs you" names the finished meeting whose motion failed after its clauses, and no other, until it is dismissed', async (t) => {
  const club = await upgrade(t, 'settled-136', voteFlags)
  const { id } = leftBy('settled-136').meetings.find(({ title }) => title === 'Assembly')
  assert.deepEqual(await named(club), [id])
  await club.ok('DELETE', `/meetings/${id}/rewording`)
  await club.db.sql`update plenum.minutes set is_listed = false`
  assert.deepEqual(await named(club), [])
})

test('"Needs you" names once the minutes of 0.6.0 in which a carried sub-item fell by a guess, and their decisions stay', async (t) => {
  const club = await upgrade(t, 'clauses-fallen-149', voteFlags)
  const { meetings, decisions } = leftBy('clauses-fallen-149')
  assert.deepEqual(await named(club), [meetings.fell, meetings.fellInJointVote])
  assert.deepEqual((await decisionsOf(club)).map(decisionWithoutProse), decisions.map(decisionWithoutProse))
  await club.ok('DELETE', `/meetings/${meetings.fell}/rewording`)
  await club.db.sql`update plenum.minutes set is_listed = false`
  assert.deepEqual(await named(club), [meetings.fellInJointVote])
})

test('a motion without a text stays a heading if it served as one, and not if it had one rival or clauses', async (t) => {
  const db = await releasedDatabase('clauses-fallen-149.sql')
  t.after(() => db.drop())
  const below = [['independent'], ['rival', 'rival'], ['rival'], ['clause', null], []]
  const add = (id, parent, relation) => db.sql`
    insert into plenum.item (meeting_id, id, position, label, kind, parent_id, title, text, mover, relation)
    values (1, ${id}, ${id}, '', 'motion', ${parent}, 'Roof', '', '', ${relation})`
  for (const [n, relations] of below.entries()) {
    const id = 100 * (n + 1)
    await add(id, null, null)
    for (const [place, relation] of relations.entries()) await add(id + place + 1, id, relation)
  }
  const { code, stderr } = await runPlenum(['migrate', '-dburl', db.url])
  assert.equal(code, 0, stderr)
  const headings = await db.sql`select id from plenum.item where meeting_id = 1 and was_heading order by id`
  assert.deepEqual(
    headings.map(({ id }) => id),
    [100, 200],
  )
})
