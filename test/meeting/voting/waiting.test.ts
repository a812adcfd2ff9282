import assert from 'node:assert/strict'
import { test } from 'node:test'
import { enroll } from '../../support/assembly.ts'
import { askAll, v1 } from '../../support/desk-page.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { secretRules } from '../../support/secret-vote.ts'
import { openServerFixture } from '../../support/server-fixture.ts'

const poll = (question) => ({ type: 'newpoll', question, answers: ['Yes', 'No'], minutes: 5 })
const end = { type: 'message', message: '/end' }
const waitsFor = (count, names) =>
  `Everybody who is connected has voted. The poll waits for ${count} more, unless an admin sends /end: ${names.join(', ')}`

test("on the site's page a poll says once for whom it waits, and an admin ends it with /end", async (t) => {
  const fixture = await openServerFixture(t, { grace: 0 })
  const { sql } = fixture.db
  const plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, plenum, 14, { allowrejoin: true })
  const members = []
  for (const one of meeting.members.keys()) members.push(await meeting.join(one))
  const [chair, member, ...sleepers] = members
  chair.send({ type: 'open' })
  await chair.line('This meeting is now open')
  for (const [n, sleeper] of sleepers.entries()) {
    await sleeper.reset()
    await chair.line(`Member ${meeting.name(n + 2)} left the meeting`)
  }
  const names = sleepers.map((_, n) => meeting.name(n + 2)).toSorted()
  const waiting = waitsFor(12, [...names.slice(0, 10), '…'])

  chair.send(poll('Move?'))
  await member.next('poll', ({ data }) => data !== null)
  member.send(end)
  await chair.line('/end')
  for (const one of [chair, member]) one.send({ type: 'vote', question: 'Move?', vote: 0 })
  await member.line(waiting)

  await plenum.kill()
  await fixture.restart(plenum)
  const [back] = [await meeting.join(0), await meeting.join(1)]
  back.send(end)
  await back.line('Answer "No": 0 votes')
  const record = await sql`
    select message from membership_meetingmessagelog where message !~ ' (the meeting|voted Yes)$' order by id`
  assert.deepEqual(record.map(({ message }) => message).slice(2), [
    'A new poll has been posted for Move?',
    '/end',
    waiting,
    `${meeting.name(0)} ends the poll without the votes of: ${names.join(', ')}`,
    'Poll has completed',
    'Answer "Yes": 2 votes',
    'Answer "No": 0 votes',
  ])

  // Nobody was marked as gone, so the next poll waits for them too.
  back.send(poll('Stay?'))
  await back.line('A new poll has been posted for Stay?')
  for (const one of [back, await meeting.join(1), await meeting.join(2), await meeting.join(3)])
    one.send({ type: 'vote', question: 'Stay?', vote: 0 })
  const rest = names.filter((name) => name !== meeting.name(2) && name !== meeting.name(3))
  await back.line(waitsFor(10, rest))
})

test('a meeting with rules refuses /end, and from plenum.v1 it is a message', async (t) => {
  const fixture = await openServerFixture(t)
  const { sql } = fixture.db
  const meeting = await createMeetingFixture(
    sql,
    await fixture.start({ flags: ['-publicurl', 'https://club.example'] }),
    2,
    { allowrejoin: true },
  )
  await enroll(sql, meeting, [0, 1])
  const [chair] = [await meeting.join(0, v1), await meeting.join(1)]
  await askAll(chair, { type: 'rules', rules: secretRules }, { type: 'open' }, poll('Move?'), end)
  await chair.line('/end')

  const onSite = await meeting.join(0)
  onSite.send(end)
  const { msg } = await onSite.next('error')
  assert.match(msg, /^This meeting has rules\. End the vote at https:\/\/club\.example\/meeting\/\d+\//)
  assert.equal((await sql`select from plenum.poll where ended_at is null`).length, 1)
})
