import assert from 'node:assert/strict'
import type { Association } from './association.ts'
import { answersOf, election, inHours, type LongVote, makeLongVote, motion } from './long-vote.ts'
import { moveTime } from './move-time.ts'

/** Holds a long vote of six members with nominations and every kind of incident. It adds a seventh to the club. */
export async function holdCouncilVote(club: Association, members: number[]): Promise<LongVote> {
  const [ann, bo, cy, di, ed] = members
  const vote = await makeLongVote(club, {
    chair: ann,
    phase: 'waiting',
    meeting: { title: 'Spring vote of the rowing club' },
    terms: { preset: 'board', turnout: { need: [1, 2], by: 'heads' } },
    plan: { text: 'The boat show ends before our next meeting.', nominationsUntil: `${inHours(12)}:00Z` },
    questions: [
      { ...motion('Shall we buy a coxed four?'), text: 'The board may spend up to 18,000 euros on a boat.' },
      { ...election('Council', undefined), nominees: [] },
    ],
  })
  for (const [member, statement] of [
    [bo, 'I row <b>daily</b>.'],
    [cy, ''],
  ] as const)
    assert.equal((await vote.as(member, 'candidacy', { item: 2, stands: true, statement })).status, 200)
  await vote.begin()
  await vote.cast(ann, 0, [1, 0])
  await vote.cast(bo, 0, [1, 0])
  await vote.cast(ed, 2)
  await vote.desk('paper', {
    member: di,
    answers: answersOf([0, [0, 1]]),
    receivedOn: inHours(0).slice(0, 10),
  })
  const [gus] = await club.addMembers([{ name: 'Gus Quinn' }])
  await vote.desk('elector', { member: gus, reason: 'Paid on time' })
  await vote.cast(gus, 1, [0, 0])
  await vote.desk('extension', { until: `${inHours(9 * 24)}:00Z` })
  // One statement, so that the clock cannot leave a sign of life in between.
  await moveTime(club.db.sql, vote.id)`
    with silent as (update plenum.long_clock set seen_at = now() - interval '1 hour')
    update plenum.long_vote set opened_at = now() - interval '9 days', until = now() where meeting_id = ${vote.id}`
  await vote.reaches('interrupted')
  await vote.desk('count', {})
  await vote.reaches('over')
  return vote
}
