import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../../support/advance.ts'
import { openAssociation } from '../../support/association.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { election, inHours, makeLongVote } from '../../support/long-vote.ts'
import { connectProgram } from '../../support/program.ts'

test('of a member who is stored twice, the entry stays on which a vote or a meeting depends', async (t) => {
  const club = await openAssociation(t)
  const others = ['Ada', 'Bo', 'Cy'].map((name) => ({ name }))
  const twice = ['Voter', 'Nominee', 'Principal', 'Holder', 'Teller', 'Chosen'].map((name) => ({
    name,
    email: `${name}@example.org`,
  }))
  const [chair, bo, cy, firstOfVoter] = await club.addMembers([...others, ...twice])
  const second = await club.addMembers(twice)
  const [voter, nominee, principal, holder, teller, chosen] = second

  const secret = await makeElection(club, { chair })
  await secret.vote.reaches('open')
  await club.request('POST', (await secret.vote.pathOf(firstOfVoter)).replace('meeting', 'join'), {})
  await secret.cast(voter, 0)
  const nominating = await makeLongVote(club, {
    chair,
    phase: 'waiting',
    questions: [{ ...election('Chair'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await nominating.nominate(nominee, bo)
  await (await prepareMeeting(club, { chair, items: [] })).give({ type: 'mandate', principal, holder })
  await makeElection(club, { chair, keys: tellersOf([bo, cy, teller]) })
  await club.schedule(chair, { members: [chair, chosen] })

  await (
    await connectProgram(club, 'Register', true)
  ).ok('PUT', '/members', { members: [...others, ...twice] })
  const kept = await club.db.sql`select member_id id from plenum.member where entitled order by 1`
  assert.deepEqual(
    kept.map(({ id }) => id),
    [chair, bo, cy, ...second],
  )
})

test('an open vote that has a member twice says so at its result, unless one entry is struck off', async (t) => {
  const club = await openAssociation(t)
  const kim = { name: 'Kim', email: 'kim@example.org' }
  const members = [{ name: 'Ada' }, { name: 'Bo' }, kim]
  const [chair, bo, first, second] = await club.addMembers([...members, kim])
  const mended = await makeLongVote(club, { chair })
  const ignored = await makeLongVote(club, { chair })
  const single = await makeLongVote(club, { chair, meeting: { members: [chair, bo, second] } })
  for (const entry of [first, second]) await ignored.cast(entry, 0)
  await mended.cast(second, 0)
  await ignored.desk('elector', { member: first, entitled: false, reason: 'For now' })
  await single.cast(second, 0)
  const program = await connectProgram(club, 'Register', true)
  const { warnings } = await program.ok('PUT', '/members', { members })
  await program.ok('PUT', '/members', { members })

  const { holds, incidents } = await mended.desk()
  assert.deepEqual(holds, [])
  assert.deepEqual(
    incidents.flatMap(({ type, member }) => (type === 'listedTwice' ? member : [])),
    [second],
  )
  assert.match(warnings.join(), /Kim.*stored twice/)
  assert.ok((await single.desk()).incidents.every(({ type }) => type !== 'listedTwice'))
  await ignored.desk('elector', { member: first, entitled: true, reason: 'Back' })
  await ignored.end()
  const short = await ignored.minutes('minutes.txt?form=short')
  assert.match(short.text, /One person may have voted twice\..*Kim is on the voting list more than once/)
  await mended.desk('elector', { member: first, entitled: false, reason: 'Twice' })
  await mended.end()
  const { text } = await mended.minutes('minutes.txt')
  assert.match(text, /Kim is on the voting list more than once[^]*Their other entry keeps its vote/)
  assert.doesNotMatch(text, /may have voted twice/)
})
